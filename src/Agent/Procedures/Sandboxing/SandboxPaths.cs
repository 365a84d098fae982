using Daytwo.Agent.Machines.Files;

namespace Daytwo.Agent.Procedures.Sandboxing;

/// <summary>Where things are for a job.</summary>
internal static class SandboxPaths
{
    /// <summary>The files that the real machine does not have.</summary>
    public const string Own = "/sandbox/";

    /// <summary>The job may write here. The next job does not see it.</summary>
    public const string Work = Own + "work";

    /// <summary>The job may write here, and the next job gets it.</summary>
    public const string Shared = Own + "snapshot";

    public const string Snapshot = Shared + "/snapshot.db";

    public const string Programs = Own + "bin/";
}

/// <summary>The files of one job on the machine. Only <see cref="Root"/> and <see cref="Shared"/> are inside its sandbox.</summary>
/// <param name="Place">As this process finds it.</param>
public sealed record JobFolder(string Place)
{
    public string Plan => Place + "/plan.json";

    /// <summary>The job's standard input.</summary>
    public string Order => Place + "/order.json";

    /// <summary>The job's standard output.</summary>
    public string Answer => Place + "/answer.json";

    public string Root => Place + "/root";

    public string Shared => Path.GetDirectoryName(Place) + "/snapshot";

    /// <summary>Gives the job a file that it can only read.</summary>
    public void Write(string path, string text) => File.WriteAllText(Prepare(path), text);

    /// <summary>Gives the job a program. It is a copy, because the original may be for root alone.</summary>
    public void CopyProgram(string from, string path)
    {
        File.Copy(from, Prepare(path), overwrite: true);
        File.SetUnixFileMode(Prepare(path), MachineFiles.Executable);
    }

    private string Prepare(string path)
    {
        var file = Root + Path.GetFullPath(path, "/");
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        return file;
    }
}
