using System.Numerics;
using Daytwo.Display;

namespace Daytwo.Lab.Requirements;

/// <summary>What a host must have to run a lab. The amounts are those that a lab was seen to use, rounded up.</summary>
public static class LabRequirements
{
    private const long MiB = 1 << 20;
    private const long MachineMemory = 50 * MiB;
    private const long ControllerMemory = 450 * MiB;
    private const long WorkerMemory = 200 * MiB;

    /// <summary>Each new machine of a cluster must see this much, and all see the same disk.</summary>
    private const long LabBytes = 3072 * MiB;

    private const long CacheBytes = 2048 * MiB;
    private const int InotifyPerMachine = 20;

    private static readonly string[] Controllers = ["cpu", "cpuset", "memory", "pids"];

    /// <exception cref="LabException">This process is not root's.</exception>
    public static void CheckRoot()
    {
        if (!Environment.IsPrivilegedProcess)
        {
            throw new LabException("a lab needs root: run it with sudo");
        }
    }

    /// <exception cref="LabException">Something is missing. The message has a line for each, with the command that mends it.</exception>
    public static void Check(LabHost host, LabDemand demand)
    {
        string[] unmet = [.. Software(host), .. Cgroups(host), .. Amounts(host, demand)];
        if (unmet.Length > 0)
        {
            throw new LabException(string.Join('\n', unmet));
        }
    }

    private static IEnumerable<string> Software(LabHost host)
    {
        if (host.MissingPrograms.Count > 0)
        {
            yield return $"a lab needs {string.Join(", ", host.MissingPrograms.Select(missing => missing.Program))}: "
                + $"run apt-get install {string.Join(' ', host.MissingPrograms.Select(missing => missing.Package).Distinct())}";
        }

        if (host.MissingModules.Count > 0)
        {
            yield return $"a lab needs the kernel modules {string.Join(", ", host.MissingModules)}: run 'modprobe -a "
                + $"{string.Join(' ', host.MissingModules)}' on the host, outside any container. If its kernel was just updated, reboot it";
        }

        if (host.Labs.Format == "overlay")
        {
            yield return $"{host.Labs.Folder} is on an overlay file system, which cannot hold the disks of machines: start this container "
                + $"with a volume there, as with 'docker run --volume {host.Labs.Folder}'";
        }
    }

    private static IEnumerable<string> Cgroups(LabHost host)
    {
        if (host.CgroupControllers is { } present && Controllers.Except(present).ToArray() is { Length: > 0 } missing)
        {
            yield return $"pods need the cgroup controllers {string.Join(", ", missing)}, which /sys/fs/cgroup/cgroup.controllers lacks: boot "
                + $"with '{string.Join(' ', missing.Select(name => "cgroup_enable=" + name))}' on the kernel's command line, or, in a "
                + "container, start it with 'docker run --privileged'";
        }

        if (host.IsCgroupRootBusy)
        {
            yield return "the root cgroup of this container has processes, so machines would get no controllers: run "
                + "'mkdir -p /sys/fs/cgroup/init; xargs -rn1 < /sys/fs/cgroup/cgroup.procs > /sys/fs/cgroup/init/cgroup.procs'";
        }
    }

    private static IEnumerable<string> Amounts(LabHost host, LabDemand demand)
    {
        var inotify = host.InotifyInUse + (demand.Machines * InotifyPerMachine);
        if (demand.Machines > 0 && inotify > host.InotifyLimit)
        {
            yield return $"the lab needs {demand.Machines * InotifyPerMachine} inotify instances, and {host.InotifyInUse} of {host.InotifyLimit} "
                + $"are in use: run 'sysctl fs.inotify.max_user_instances={Math.Max(1024, BitOperations.RoundUpToPowerOf2((uint)inotify))}'";
        }

        var memory = (demand.Machines * MachineMemory) + (demand.Controllers * ControllerMemory) + (demand.Workers * WorkerMemory);
        if (memory > host.AvailableMemory)
        {
            yield return $"the lab needs {Human.Bytes(memory)} of memory, and {Human.Bytes(host.AvailableMemory)} are available: end other "
                + "programs, or make a smaller lab with 'daytwo lab up --name small --controllers 1 --workers 1'";
        }

        // The cache is filled first, and is usually on the same disk.
        var cacheBytes = demand.IsCached ? 0 : CacheBytes;
        var labBytes = demand.IsNew ? LabBytes : 0;
        (LabDisk Disk, long Bytes)[] needs = host.Labs.Mount == host.Cache.Mount
            ? [(host.Labs, labBytes + cacheBytes)]
            : [(host.Labs, labBytes), (host.Cache, cacheBytes)];
        foreach (var (disk, bytes) in needs.Where(need => need.Bytes > need.Disk.FreeBytes))
        {
            yield return $"the lab needs {Human.Bytes(bytes)} in {disk.Folder}, and {Human.Bytes(disk.FreeBytes)} are free: make room in "
                + $"{disk.Mount} ('du -xhd2 {disk.Mount} | sort -h' shows what takes it), or remove another lab with 'daytwo lab down --name NAME'";
        }
    }
}
