using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Kubernetes.Credentials.Exec;
using Daytwo.Lab.Machines;

namespace Daytwo.Lab.Requirements;

/// <summary>Looks at this computer. It loads the kernel modules of a lab, which its machines cannot do, and changes nothing else.</summary>
internal static class LabHostReader
{
    private static readonly (string Program, string Package)[] Programs =
    [
        ("systemd-nspawn", "systemd-container"), ("debootstrap", "debootstrap"), ("ip", "iproute2"), ("ssh", "openssh-client"),
        ("ssh-keygen", "openssh-client"), ("setsid", "util-linux"), ("mount", "mount"), ("find", "findutils"),
    ];

    /// <summary>Each with one of its functions. A module that is built into the kernel may show in no other way.</summary>
    private static readonly (string Name, string Function)[] Modules =
    [
        ("overlay", "ovl_fill_super"), ("veth", "veth_setup"), ("bridge", "br_dev_setup"), ("br_netfilter", "br_nf_pre_routing"),
        ("nf_tables", "nft_register_expr"), ("nf_nat", "nf_nat_setup_info"),
    ];

    public static async Task<LabHost> Read(LabPlace place, CancellationToken ct) => new()
    {
        MissingPrograms = [.. Programs.Where(needed => SearchPath.Find(needed.Program) is null)],
        MissingModules = await LoadModules(ct),
        CgroupControllers = Cgroups.AreUnified ? Words(Cgroups.Root + "/cgroup.controllers") : null,
        // Only the kernel's own root has no type.
        IsCgroupRootBusy = File.Exists(Cgroups.Root + "/cgroup.type") && Words(Cgroups.Root + "/cgroup.procs").Length > 0,
        InotifyLimit = int.Parse(Words("/proc/sys/fs/inotify/max_user_instances")[0], CultureInfo.InvariantCulture),
        InotifyInUse = ProcessTable.Read().Sum(process => InotifyInstancesOfRoot(process.Id)),
        AvailableMemory = 1024 * long.Parse(WordAfter("MemAvailable:", "/proc/meminfo")!, CultureInfo.InvariantCulture),
        Labs = DiskOf(Path.GetDirectoryName(place.Folder)!),
        Cache = DiskOf(LabPlace.Cache),
    };

    /// <returns>Those that the kernel still lacks.</returns>
    private static async Task<IReadOnlyList<string>> LoadModules(CancellationToken ct)
    {
        var missing = new List<string>();
        string? functions = null;
        foreach (var (name, function) in Modules)
        {
            if (Directory.Exists("/sys/module/" + name) || await Load(name, ct))
            {
                continue;
            }

            // A kernel that lists no functions leaves the question open, and may well work.
            functions ??= ProcessTable.Text("/proc/kallsyms");
            if (functions.Length > 0 && !functions.Contains(" " + function, StringComparison.Ordinal))
            {
                missing.Add(name);
            }
        }

        return missing;
    }

    private static async Task<bool> Load(string module, CancellationToken ct) =>
        SearchPath.Find("modprobe") is not null && await Command.Complaint("modprobe", [module], ct) is null;

    private static int InotifyInstancesOfRoot(int process)
    {
        if (WordAfter("Uid:", $"/proc/{process}/status") != "0")
        {
            return 0;
        }

        try
        {
            return new DirectoryInfo($"/proc/{process}/fd").EnumerateFileSystemInfos().Count(file => file.LinkTarget == "anon_inode:inotify");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The process has just ended.
            return 0;
        }
    }

    /// <remarks>In a chroot, no mount may be listed for the root.</remarks>
    private static LabDisk DiskOf(string folder)
    {
        var mount = File.ReadLines("/proc/mounts").Select(line => line.Split(' '))
            .Where(fields => (folder + "/").StartsWith(fields[1].TrimEnd('/') + "/", StringComparison.Ordinal))
            .OrderBy(fields => fields[1].Length)
            .LastOrDefault(["", "/", "unknown"]);
        var existing = folder;
        while (!Directory.Exists(existing))
        {
            existing = Path.GetDirectoryName(existing)!;
        }

        return new LabDisk(folder, mount[1], mount[2], new DriveInfo(existing).AvailableFreeSpace);
    }

    private static string? WordAfter(string label, string path) => Words(path).SkipWhile(word => word != label).ElementAtOrDefault(1);

    private static string[] Words(string path) => ProcessTable.Text(path).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
}
