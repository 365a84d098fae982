using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Members;

namespace Daytwo.Agent.Procedures.Facts;

/// <summary>How much room there is where a cluster writes. Each of these folders may be on a disk of its own.</summary>
public static class FreeSpace
{
    public const string Programs = "/var/lib/daytwo";
    public const string Images = "/var/lib/containerd";
    public const string Pods = "/var/lib/kubelet";
    public const string Etcd = "/var/lib/etcd";
    public const string Logs = "/var/log";
    public const string Configuration = "/etc";

    private static readonly string[] Folders = [Programs, Images, Pods, Etcd, Logs, Configuration];

    /// <summary>A file system on the network may never answer.</summary>
    private static readonly string[] LocalTypes = ["ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "tmpfs"];

    /// <summary>What is mounted below these comes and goes.</summary>
    private static readonly string[] Transient = ["/dev/", "/proc/", "/run/", "/sys/", Images + "/", Pods + "/"];

    /// <param name="isSetUp">Then only new programs need room. Before, the spec may name folders on any disk.</param>
    /// <returns>Free bytes by folder.</returns>
    public static Dictionary<string, long> Read(MachineFiles files, bool isSetUp)
    {
        var free = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (var folder in isSetUp ? [Programs] : Folders.Union(Mounts(files)))
        {
            try
            {
                free[folder] = MemberSpace.FreeBytes(files, folder);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException && !Folders.Contains(folder))
            {
                // It was unmounted meanwhile, or is another user's.
            }
        }

        return free;
    }

    private static IEnumerable<string> Mounts(MachineFiles files) =>
        from line in (files.Read("/proc/mounts") ?? "").Split('\n')
        let fields = line.Split(' ')
        where fields is [_, ['/', _, ..], _, ..] && LocalTypes.Contains(fields[2])
        where !Transient.Any(folder => fields[1].StartsWith(folder, StringComparison.Ordinal)) && Directory.Exists(files.Locate(fields[1]))
        select fields[1];
}
