using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Hosts;
using Daytwo.Status;

namespace Daytwo.Cli.Restoring;

/// <summary>Where the restored data may be wrong about the cluster, and what the operator would do for its sake.</summary>
internal static class RestoreDifferences
{
    /// <param name="restored">The moment of the restore.</param>
    /// <returns>A sentence for each.</returns>
    public static IReadOnlyList<string> Of(
        DescribedHosts described, IReadOnlyList<Node> nodes, HeldWork held, DateTimeOffset restored, DateTimeOffset now)
    {
        var (hosts, advice) = (described.All, new MachineAdvice(described.Cluster?.IsAdopted == true));
        var names = nodes.Select(node => node.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        var replacing = held.Rotations.Where(HeldWork.IsReplacing).Select(rotation => rotation.Spec).ToArray();
        return
        [
            .. Silent(hosts, restored).Select(name =>
                $"{name} has not reported since the restore: only if the machine is gone, {advice.Remove(name)}"),
            .. hosts.Where(host => host.Status.Role == HostRole.Worker && !names.Contains(host.Metadata.Name)).Select(host =>
                $"{host.Metadata.Name} has no Node: 'systemctl restart kubelet' there registers it"),
            .. names.Except(hosts.Select(host => host.Metadata.Name)).Order(StringComparer.Ordinal).Select(name =>
                $"Node {name} has no machine with an agent: if it is gone, 'kubectl delete node {name}'"),
            .. KubeletSkew.Of(nodes, hosts).Select(skew => $"{skew.Node} {skew.Problem}"),
            .. held.Describe(hosts, nodes, now),
            .. BegunAuthorities(hosts).Where(name => replacing.All(rotation => rotation.Authority != name)).Select(name =>
                $"the replacement of the {name} CA began after the snapshot, and the old one is still trusted: "
                + $"a CertRotation with spec.authority: {name} continues it"),
            .. BegunKeys(hosts).Where(name => replacing.All(rotation => rotation.Key != name)).Select(name =>
                $"the rotation of the {name} key began after the snapshot, and is not finished: "
                + $"a CertRotation with spec.key: {name} continues it"),
        ];
    }

    /// <summary>The machines that have not reported since the restore.</summary>
    public static string[] Silent(IEnumerable<Host> hosts, DateTimeOffset restored) =>
        [.. hosts.Where(host => !(host.Status.ReportedAt >= restored)).Select(host => host.Metadata.Name)];

    private static IEnumerable<AuthorityName> BegunAuthorities(IReadOnlyList<Host> hosts) => hosts
        .SelectMany(host => host.Status.Authorities ?? [])
        .Where(authority => authority is { Successor: not null, Certificates.Count: > 1 })
        .Select(authority => authority.Name)
        .Distinct();

    private static IEnumerable<KeyName> BegunKeys(IReadOnlyList<Host> hosts) =>
        hosts.SelectMany(host => host.Status.Keys ?? []).Where(key => key.Next is not null).Select(key => key.Name).Distinct();
}
