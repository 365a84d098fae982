using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodePools.Joining;

/// <summary>
/// Chooses the releases that new workers get. Machines report their own releases, so the control plane's reports come first: anyone who has
/// one of them has the cluster anyway.
/// </summary>
internal sealed class WorkerReleases(RecordedCluster cluster, IReadOnlyCollection<Host> hosts)
{
    /// <summary>Such as <c>v1.36.3</c>; null when no machine reports one.</summary>
    public string? Kubernetes { get; } =
        OfControlPlane(cluster, hosts, "kubelet") ?? OfControlPlane(cluster, hosts, "kube-apiserver") ?? OfMost(hosts, "kubelet");

    /// <summary>Null when no machine reports one.</summary>
    public string? Containerd { get; } = OfControlPlane(cluster, hosts, "containerd") ?? OfMost(hosts, "containerd");

    /// <summary>
    /// The lowest, because no kubelet may be newer than an apiserver. An upgrade that is under way finishes new workers, too.
    /// </summary>
    private static string? OfControlPlane(RecordedCluster cluster, IEnumerable<Host> hosts, string program)
    {
        var names = cluster.Controllers.Select(machine => machine.Name).ToHashSet(StringComparer.Ordinal);
        return Text(Releases(hosts.Where(host => names.Contains(host.Metadata.Name)), program).Min());
    }

    /// <summary>What most machines run; the lower of two.</summary>
    private static string? OfMost(IEnumerable<Host> hosts, string program) => Text(Releases(hosts, program)
        .GroupBy(release => release)
        .OrderByDescending(release => release.Count())
        .ThenBy(release => release.Key)
        .FirstOrDefault()?.Key);

    /// <summary>A program on trial counts as the release that it emulates.</summary>
    private static IEnumerable<Version> Releases(IEnumerable<Host> hosts, string program) => hosts
        .Select(host => Plain(host.IsOnTrial(program) ? host.Status.Trial!.From?.TrimStart('v') : host.Program(program)?.Version))
        .OfType<Version>();

    /// <summary>The text becomes a part of addresses that programs come from: three numbers and nothing else.</summary>
    private static Version? Plain(string? text) =>
        Version.TryParse(text, out var version) && version is { Build: >= 0, Revision: < 0 } && version.ToString() == text ? version : null;

    private static string? Text(Version? version) => version is null ? null : "v" + version;
}
