using Daytwo.Agent.Procedures.Facts;
using Daytwo.AgentApi.Facts;
using Daytwo.Blockers;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Building;

/// <summary>The room that a new machine needs, on the disk of each folder that it writes to.</summary>
internal static class DiskNeeds
{
    /// <summary>For the folder that grows most. It includes the others, which usually share its disk.</summary>
    private const long DataMiB = 3072;

    private const long ProgramsMiB = 1024;
    private const long PodsMiB = 512;
    private const long FilesMiB = 32;

    /// <returns>One for each disk that is too full.</returns>
    public static IEnumerable<Blocker> Unmet(ClusterSpec spec, MachineSpec machine, HostFacts facts) =>
        from need in Of(spec, machine)
        let free = facts.FreeBytesIn(need.Folder) >> 20
        where free < need.MiB
        group need by free into disk
        select Blocker.That(
            machine.Name,
            $"has {disk.Key} MiB left on its disk for {string.Join(", ", disk.Select(need => need.Folder))}; "
                + $"{disk.Max(need => need.MiB)} are needed",
            "free some, or enlarge the disk");

    private static IEnumerable<(string Folder, long MiB)> Of(ClusterSpec spec, MachineSpec machine)
    {
        yield return (FreeSpace.Programs, ProgramsMiB);
        yield return (FreeSpace.Configuration, FilesMiB);
        yield return (FreeSpace.Logs, FilesMiB);
        if (spec.Controllers.Contains(machine))
        {
            yield return (Flag("etcd", "data-dir") ?? FreeSpace.Etcd, DataMiB);
        }

        if (spec.Workers.Contains(machine))
        {
            yield return (FreeSpace.Images, DataMiB);
            yield return (Flag("kubelet", "root-dir") ?? FreeSpace.Pods, PodsMiB);
        }

        string? Flag(string program, string name) => spec.Flags.GetValueOrDefault(program)?.GetValueOrDefault(name);
    }
}
