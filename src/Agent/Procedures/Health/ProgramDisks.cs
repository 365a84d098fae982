using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi.Health;

namespace Daytwo.Agent.Procedures.Health;

/// <summary>The disks that programs really write to, which are often not that of the root file system.</summary>
internal static partial class ProgramDisks
{
    /// <summary>etcd allocates the files of its log in this size, and ends when it cannot.</summary>
    private const long LeastBytes = 64L << 20;

    /// <summary>With this much left, a disk is not nearly full, however large it is.</summary>
    private const long PlentyBytes = 2L << 30;

    /// <returns>Empty for a program without data, and when its flags do not say where they are.</returns>
    public static string[] FoldersOf(string program, MachineFiles files)
    {
        if (program is not ("etcd" or "kubelet" or "containerd") || ClusterProcesses.FlagsOf(program, files) is not { } flags)
        {
            return [];
        }

        string[] folders = program switch
        {
            "etcd" => [flags.GetValueOrDefault("data-dir", ""), flags.GetValueOrDefault("wal-dir", "")],
            "kubelet" => [flags.GetValueOrDefault("root-dir", "/var/lib/kubelet")],
            _ => [ContainerdRoot(flags, files)],
        };
        return [.. folders.Where(folder => folder.StartsWith('/'))];
    }

    /// <returns>Null when the disk takes writes, and has room.</returns>
    public static PartFault? Check(string program, string unit, string folder, MachineFiles files)
    {
        var existing = folder;
        while (existing != "/" && !files.HasFolder(existing))
        {
            existing = Path.GetDirectoryName(existing)!;
        }

        // Some systems keep their root file system so on purpose.
        if (program != PartFault.System && MountTable.IsReadOnly(files, existing))
        {
            return new PartFault(program, unit, Trouble.DiskReadOnly) { Folder = folder };
        }

        var (free, size, inodes) = files.SpaceAt(existing);
        if (inodes is not null && Verdict(inodes.Value) is { } lack && free >= LeastBytes)
        {
            return new PartFault(program, unit, lack, "few inodes are free, as 'df -i' shows") { Folder = folder };
        }

        if (Verdict(free, size) is not { } trouble)
        {
            return null;
        }

        // In steps, so that the report does not change with every write.
        var left = free < LeastBytes ? free >> 20 : free / LeastBytes * (LeastBytes >> 20);
        return new PartFault(program, unit, trouble, $"{left} of {size >> 20} MiB are free") { Folder = folder };
    }

    /// <summary>Nearly full begins at a tenth, where a kubelet evicts pods, but never with plenty left.</summary>
    public static Trouble? Verdict(long freeBytes, long sizeBytes)
    {
        if (freeBytes < LeastBytes)
        {
            return Trouble.DiskFull;
        }

        return freeBytes < Math.Min(sizeBytes / 10, PlentyBytes) ? Trouble.DiskNearlyFull : null;
    }

    /// <summary>Nearly full begins at a twentieth, where a kubelet evicts pods.</summary>
    public static Trouble? Verdict(Inodes inodes)
    {
        if (inodes.Free == 0)
        {
            return Trouble.DiskFull;
        }

        return inodes.Free < inodes.Total / 20 ? Trouble.DiskNearlyFull : null;
    }

    private static string ContainerdRoot(IReadOnlyDictionary<string, string> flags, MachineFiles files)
    {
        if (flags.GetValueOrDefault("root") is { } given)
        {
            return given;
        }

        var configuration = files.Read(flags.GetValueOrDefault("config", "/etc/containerd/config.toml")) ?? "";
        // Tables of plugins have keys of the same name.
        var topLevel = TableStart().Split(configuration, 2)[0];
        return RootKey().Match(topLevel) is { Success: true } root ? root.Groups["folder"].Value : "/var/lib/containerd";
    }

    [GeneratedRegex(@"^\s*\[", RegexOptions.Multiline)]
    private static partial Regex TableStart();

    [GeneratedRegex("""^\s*root\s*=\s*["'](?<folder>[^"']+)["']""", RegexOptions.Multiline)]
    private static partial Regex RootKey();
}
