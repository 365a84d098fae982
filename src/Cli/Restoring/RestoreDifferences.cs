using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cli.Restoring;

/// <summary>Where the restored data may be wrong about the cluster, and what the operator would do for its sake.</summary>
internal static class RestoreDifferences
{
    /// <param name="restored">The moment of the restore.</param>
    /// <returns>A sentence for each.</returns>
    public static IReadOnlyList<string> Of(
        IReadOnlyList<Host> hosts,
        IReadOnlyList<Node> nodes,
        IReadOnlyList<NodeUpgrade> upgrades,
        IReadOnlyList<CertRotation> rotations,
        DateTimeOffset restored)
    {
        var names = nodes.Select(node => node.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. hosts.Where(host => !(host.Status.ReportedAt >= restored)).Select(host => host.Metadata.Name).Select(name =>
                $"{name} has not reported since the restore, which can take some minutes: "
                + $"only if the machine is gone, take it out with 'daytwo cluster remove {name} --gone'"),
            .. hosts.Where(host => host.Status.Role == HostRole.Worker && !names.Contains(host.Metadata.Name)).Select(host =>
                $"{host.Metadata.Name} has no Node: 'systemctl restart kubelet' there registers it"),
            .. names.Except(hosts.Select(host => host.Metadata.Name)).Order(StringComparer.Ordinal).Select(name =>
                $"Node {name} has no machine with an agent: if it is gone, 'kubectl delete node {name}'"),
            .. upgrades.Where(upgrade => upgrade.Status.CompletedAt is null).Select(upgrade =>
                $"NodeUpgrade {upgrade.Metadata.Name} will continue to {upgrade.Spec.Version}: delete it if you no longer want that"),
            .. rotations.Where(rotation => rotation.Status.Due > 0).Select(rotation =>
                $"CertRotation {rotation.Metadata.Name} will continue: {rotation.Status.Due} certificates are due"),
            .. BegunReplacements(hosts).Where(name => rotations.All(rotation => rotation.Spec.Authority != name)).Select(name =>
                $"the replacement of the {name} CA began after the snapshot, and the old one is still trusted: "
                + $"a CertRotation with spec.authority: {name} continues it"),
        ];
    }

    private static IEnumerable<AuthorityName> BegunReplacements(IReadOnlyList<Host> hosts) => hosts
        .SelectMany(host => host.Status.Authorities ?? [])
        .Where(authority => authority is { Successor: not null, Certificates.Count: > 1 })
        .Select(authority => authority.Name)
        .Distinct();
}
