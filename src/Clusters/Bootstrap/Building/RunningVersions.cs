using Daytwo.Bootstrap.Spec;
using Daytwo.Hosts.Description;
using Daytwo.Hosts.Protocol;

namespace Daytwo.Bootstrap.Building;

/// <summary>
/// The versions that new machines get: those that the others run, which upgrades may have changed since the spec was written, and the
/// spec's where nothing runs.
/// </summary>
internal static class RunningVersions
{
    public static async Task<VersionsSpec> Read(ClusterSpec spec, ClusterMachines machines, CancellationToken ct)
    {
        // One machine of each kind says enough: an upgrade that is under way finishes them all.
        var (controller, worker) = (await Describe(spec.Controllers), await Describe(spec.Workers));
        return new VersionsSpec
        {
            Kubernetes = Of(controller, "kube-apiserver") ?? Of(worker, "kubelet") ?? spec.Versions.Kubernetes,
            Etcd = Of(controller, "etcd") ?? spec.Versions.Etcd,
            Containerd = Of(worker, "containerd") ?? spec.Versions.Containerd,
        };

        async Task<HostDescription?> Describe(IReadOnlyList<MachineSpec> kind) =>
            kind.FirstOrDefault(machine => IsRunning(machines, machine)) is { } running
                ? await machines[running.Name].Ask(Verbs.Describe, Nothing.Value, ct)
                : null;
    }

    /// <returns>A warning with the line to write into the spec; null when no machine runs a newer release than it says.</returns>
    public static string? Behind(VersionsSpec written, VersionsSpec running)
    {
        (string Field, string Written, string Running)[] versions =
        [
            ("kubernetes", written.Kubernetes, running.Kubernetes),
            ("etcd", written.Etcd, running.Etcd),
            ("containerd", written.Containerd, running.Containerd),
        ];
        var behind = versions.Where(version => IsNewer(version.Running, version.Written)).ToArray();
        if (behind.Length == 0)
        {
            return null;
        }

        var differences = behind.Select(version => $"{version.Field} {version.Running}, not {version.Written}");
        var line = versions.Select(version => $"{version.Field}: {(behind.Contains(version) ? version.Running : version.Written)}");
        return $"'versions' in the spec is behind: the machines run {string.Join("; ", differences)}. If all machines were lost, "
            + $"new ones would get the older releases. Write this into the spec:\nversions: {{{string.Join(", ", line)}}}";
    }

    private static bool IsNewer(string version, string than) =>
        Number(version) is { } first && Number(than) is { } second && first > second;

    private static Version? Number(string version) =>
        Version.TryParse(version.TrimStart('v').Split('-', '+', '~')[0], out var number) ? number : null;

    private static bool IsRunning(ClusterMachines machines, MachineSpec machine) =>
        machines.Facts.GetValueOrDefault(machine.Name) is { Profile: not null, Services.Count: > 0 };

    private static string? Of(HostDescription? machine, string program) =>
        machine?.Programs.FirstOrDefault(found => found.Name == program)?.Version is { Length: > 0 } version ? "v" + version : null;
}
