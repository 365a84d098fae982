using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Building;

/// <summary>
/// The versions that new machines get: those that the others run, which upgrades may have changed since the spec was written, and the
/// spec's where nothing runs.
/// </summary>
/// <remarks>
/// In the middle of an upgrade a new machine gets the oldest release of each program, which works with all others. The upgrade then does
/// the rest in its order.
/// </remarks>
internal sealed record RunningVersions(VersionsSpec Releases)
{
    private Dictionary<string, string?> Later { get; init; } = [];

    public static async Task<RunningVersions> Read(ClusterSpec spec, ClusterMachines machines, CancellationToken ct)
    {
        var controllers = await Describe(spec.Controllers.Where(IsRunning));
        // One says enough: any containerd works with any kubelet.
        var workers = await Describe(spec.Workers.Where(IsRunning).Take(1));
        var releases = new VersionsSpec
        {
            Kubernetes = Oldest(controllers, "kube-apiserver") ?? Oldest(workers, "kubelet") ?? spec.Versions.Kubernetes,
            Etcd = Oldest(controllers, "etcd") ?? spec.Versions.Etcd,
            Containerd = Oldest(workers, "containerd") ?? spec.Versions.Containerd,
        };
        var later = ComponentPrograms.Managers.ToDictionary(name => name, name => Oldest(controllers, name));
        return new RunningVersions(releases) { Later = later };

        bool IsRunning(MachineSpec machine) => machines.Facts.GetValueOrDefault(machine.Name) is { Profile: not null, Services.Count: > 0 };

        Task<HostDescription[]> Describe(IEnumerable<MachineSpec> running) =>
            Task.WhenAll(running.Select(machine => machines[machine.Name].Ask(Verbs.Describe, Nothing.Value, ct)));
    }

    /// <summary>The release of a program that a new machine gets.</summary>
    public string Of(string program) => Later.GetValueOrDefault(program) ?? ClusterPrograms.VersionOf(program, Releases);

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

    /// <summary>A program on trial counts as the release that it emulates. The new machine needs that one for an undo.</summary>
    private static string? Oldest(HostDescription[] machines, string program) => machines
        .SelectMany(machine => machine.Programs)
        .Where(found => found.Name == program && found.Version is { Length: > 0 })
        .Select(found => "v" + found.Version)
        .Concat(machines.Where(machine => machine.Trial?.Find(program) is not null).Select(machine => machine.Trial!.From))
        .MinBy(Number);
}
