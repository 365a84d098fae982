namespace Daytwo.Lab.Machines;

/// <summary>
/// Each machine runs in cgroups of its own, so that its kubelet takes them for the whole, and machines do not end each other's pods.
/// </summary>
internal static class Cgroups
{
    public const string Root = "/sys/fs/cgroup";

    /// <summary>Whether the host has only the second version.</summary>
    public static bool AreUnified => File.Exists(Root + "/cgroup.controllers");

    /// <summary>The folders of a machine's cgroups. <see cref="BootLoop"/> makes them.</summary>
    public static IEnumerable<string> FoldersOf(string name) => Parents().Select(parent => $"{parent}/{name}");

    /// <summary>
    /// Removes the machine's cgroups, the innermost first, wherever they are: another login may have made them in its own.
    /// </summary>
    public static void Remove(string name)
    {
        foreach (var folder in Find(new DirectoryInfo(Root), name).ToArray())
        {
            Remove(folder);
        }
    }

    private static IEnumerable<DirectoryInfo> Find(DirectoryInfo parent, string name)
    {
        DirectoryInfo[] inner;
        try
        {
            inner = parent.GetDirectories();
        }
        catch (DirectoryNotFoundException)
        {
            // It was someone else's, and has just ended.
            return [];
        }

        return inner.SelectMany(folder => folder.Name == name ? [folder] : Find(folder, name));
    }

    private static void Remove(DirectoryInfo folder)
    {
        foreach (var inner in folder.GetDirectories())
        {
            Remove(inner);
        }

        // Its files are the kernel's and go with it, which Directory.Delete does not know.
        folder.Delete();
    }

    /// <summary>
    /// Where this process is in each hierarchy of the first version; the root of the second, whose other groups with processes cannot have
    /// inner ones.
    /// </summary>
    private static IEnumerable<string> Parents()
    {
        if (AreUnified)
        {
            return [Root];
        }

        return File.ReadLines("/proc/self/cgroup")
            .Select(line => line.Split(':', 3))
            .Select(fields => fields[1].Length == 0 ? Root + "/unified" : $"{Root}/{fields[1].Replace("name=", "", StringComparison.Ordinal)}{fields[2].TrimEnd('/')}")
            .Where(Directory.Exists);
    }
}
