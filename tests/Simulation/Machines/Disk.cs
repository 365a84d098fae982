namespace Daytwo.Simulation.Machines;

/// <summary>The files of a machine, as its simulated programs see them.</summary>
internal sealed class Disk(string root)
{
    public string Root => root;

    /// <summary>Programs see no free space. Writes still succeed, as root's do.</summary>
    public bool IsFull { get; set; }

    public string? Read(string? path) => path is not null && File.Exists(root + path) ? File.ReadAllText(root + path) : null;

    public bool Has(string path) => Path.Exists(root + path);

    public void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(root + path)!);
        File.WriteAllText(root + path, text);
    }

    public void Link(string path, string target)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(root + path)!);
        File.Delete(root + path);
        File.CreateSymbolicLink(root + path, Path.GetRelativePath(Path.GetDirectoryName(path)!, target));
    }

    public void Install(string path, string binary)
    {
        if (Has(path))
        {
            return;
        }

        Write(path, binary);
        File.SetUnixFileMode(root + path, Daytwo.Agent.Machines.Files.MachineFiles.Executable);
    }

    /// <summary>Gives a file, if it exists, the same date in every run.</summary>
    public void Backdate(string? path)
    {
        if (path is not null && Has(path))
        {
            File.SetLastWriteTimeUtc(root + path, new DateTime(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc));
        }
    }

    public IEnumerable<string> List(string folder) =>
        Has(folder) ? Directory.GetFileSystemEntries(root + folder).Select(path => path[root.Length..]).Order(StringComparer.Ordinal) : [];

    public void Delete(string path)
    {
        if (Has(path))
        {
            File.Delete(root + path);
        }
    }

    public void DeleteFolder(string path)
    {
        if (Has(path))
        {
            Directory.Delete(root + path, recursive: true);
        }
    }
}
