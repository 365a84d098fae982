using System.Text.RegularExpressions;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Machines.Files;

/// <summary>What is mounted on a machine. The kernel names each place by its real path, without the links that lead there.</summary>
internal static partial class MountTable
{
    /// <summary>The real path of a folder; null when there is no such folder.</summary>
    public static string? RealPath(MachineFiles files, string folder)
    {
        if (!files.HasFolder(folder))
        {
            return null;
        }

        var root = files.Locate("");
        return FileTrail.Follow(root, files.Locate(folder)) is [.., var last]
            ? last.Path[root.Length..]
            : throw new HostException($"it is unknown where {folder} leads, and so what is mounted below it");
    }

    /// <summary>The real paths of the mounts below a folder, the oldest first. Its own mount is not among them.</summary>
    public static string[] Below(MachineFiles files, string folder)
    {
        if (RealPath(files, folder) is not { } real)
        {
            return [];
        }

        return [.. Mounts(files).Where(mount => mount.StartsWith(real + "/", StringComparison.Ordinal))];
    }

    /// <summary>The real path of the mount that a folder is on.</summary>
    public static string Of(MachineFiles files, string folder)
    {
        var real = (folder == "/" ? "" : RealPath(files, folder) ?? folder) + "/";
        return Mounts(files).Where(mount => real.StartsWith(mount + "/", StringComparison.Ordinal)).MaxBy(mount => mount.Length) ?? "/";
    }

    /// <summary>Whether the mount of a folder takes no writes. After an error, newer kernels say emergency_ro.</summary>
    public static bool IsReadOnly(MachineFiles files, string folder)
    {
        var options = LineOf(files, folder)?.ElementAtOrDefault(3) ?? "";
        return options.Split(',').Any(option => option is "ro" or "emergency_ro");
    }

    /// <summary>The device that a folder is on; null when that is unknown.</summary>
    public static string? SourceOf(MachineFiles files, string folder) => LineOf(files, folder)?[0];

    private static string[]? LineOf(MachineFiles files, string folder)
    {
        var mount = Of(files, folder);
        return Lines(files).LastOrDefault(fields => Unescape(fields[1]) == mount);
    }

    private static IEnumerable<string> Mounts(MachineFiles files) => Lines(files).Select(fields => Unescape(fields[1]));

    private static IEnumerable<string[]> Lines(MachineFiles files) =>
        (files.Read("/proc/mounts") ?? "").Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(' '));

    /// <summary>Spaces, tabs, line ends and backslashes are written in octal, such as <c>\040</c>.</summary>
    private static string Unescape(string path) =>
        Octal().Replace(path, escape => ((char)Convert.ToInt32(escape.Value[1..], 8)).ToString());

    [GeneratedRegex(@"\\[0-7]{3}")]
    private static partial Regex Octal();
}
