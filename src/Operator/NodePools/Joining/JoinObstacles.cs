using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Routes;
using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Pools;
using Daytwo.Operator.Hosts;
using Daytwo.Releases;

namespace Daytwo.Operator.NodePools.Joining;

/// <summary>Finds what keeps any new worker from joining a cluster, before an instance is paid for.</summary>
public static class JoinObstacles
{
    private const string Then = "in cluster.yaml, then run 'daytwo install --spec cluster.yaml'";

    /// <param name="wanted">Null for a pool without a script and flags of its own.</param>
    public static IEnumerable<Blocker> Of(RecordedCluster cluster, IReadOnlyCollection<Host> hosts, NodeClaimSpec? wanted)
    {
        if (hosts.ObjectionTo(Jobs.Pools) is { } unbuilt)
        {
            yield return new Blocker(unbuilt);
            yield break;
        }

        if (!ApiAddress.IsValid(cluster.Server))
        {
            yield return new Blocker(
                $"'{cluster.Server}' is not where an API can be", $"correct 'api' or the load balancer's address {Then}");
        }
        else if (wanted?.Ec2.Setup is null && Uri.TryCreate(cluster.Server, UriKind.Absolute, out var server) && server.IsLoopback)
        {
            yield return new Blocker(
                $"nothing listens at {cluster.Server} on a new worker",
                $"start a proxy there with the pool's ec2.setup, or set 'api' to an address that other machines reach {Then}");
        }

        var release = new WorkerReleases(cluster, hosts).Kubernetes;
        if (release is null)
        {
            yield return new Blocker("no Host reports a version of Kubernetes", "'kubectl get hosts' shows why");
        }

        var getsNftables = hosts.Any(host => host.Program("kube-proxy") is not null)
            && cluster.Flags?.GetValueOrDefault("kube-proxy")?.ContainsKey("proxy-mode") != true;
        if (getsNftables && KubernetesReleases.ObjectionToNftables(release) is { } tooOld)
        {
            yield return new Blocker(tooOld, $"write 'flags: {{kube-proxy: {{proxy-mode: iptables}}}}' {Then}");
        }

        Blocker?[] ofBridge = cluster.Network.Plugin == "bridge" ? [OfPodNetwork(cluster.Network.Pods), OfPodRanges(hosts)] : [];
        foreach (var obstacle in ofBridge.Concat(OfDns(cluster, hosts, wanted)).OfType<Blocker>())
        {
            yield return obstacle;
        }
    }

    /// <returns>Why workers with a bridge cannot get a part of this range; null when they can.</returns>
    public static Blocker? OfPodNetwork(string pods) => Ipv4Text.Range(pods) is { PrefixLength: <= 24 }
        ? null
        : new Blocker(
            $"network.pods '{pods}' is not one IPv4 range with a /24 for each new worker", $"write one like 10.200.0.0/16 {Then}");

    /// <summary>The range of a Node cannot be changed, so the operator could not write the one that the worker's bridge has.</summary>
    private static Blocker? OfPodRanges(IEnumerable<Host> hosts)
    {
        var allocating = hosts
            .Where(host => Flag(host, "kube-controller-manager", "allocate-node-cidrs") == "true")
            .Select(host => host.Metadata.Name)
            .ToArray();
        return allocating.Length == 0
            ? null
            : new Blocker(
                $"kube-controller-manager on {string.Join(", ", allocating)} may give a new Node another pod range than its bridge has",
                "start it with --allocate-node-cidrs=false. Existing Nodes keep their ranges");
    }

    /// <summary>One kubelet with the usual setting is enough, so that no single worker stops pools with what it reports.</summary>
    private static Blocker?[] OfDns(RecordedCluster cluster, IEnumerable<Host> hosts, NodeClaimSpec? wanted)
    {
        var services = cluster.Network.Services;
        if (Ipv4Text.Range(services) is null)
        {
            var problem = $"network.services '{services}' is not one IPv4 range, in which new workers find DNS";
            return [new Blocker(problem, $"write only that range {Then}")];
        }

        return
        [
            Difference("cluster-dns", "clusterDNS", AddressRange.Nth(services, 10)),
            Difference("cluster-domain", "clusterDomain", "cluster.local"),
        ];

        Blocker? Difference(string flag, string field, string usual)
        {
            var present = (
                from host in hosts
                where cluster.Machine(host.Metadata.Name) is not null
                let value = Flag(host, "kubelet", flag) ?? Flag(host, "kubelet", "config." + field)
                where !string.IsNullOrEmpty(value)
                select (host.Metadata.Name, Value: value.TrimEnd('.'))).ToArray();
            var isChosen = wanted?.Kubelet?.ContainsKey(flag) == true
                || cluster.Flags?.GetValueOrDefault("kubelet")?.ContainsKey(flag) == true;
            if (isChosen || present.Length == 0 || present.Any(kubelet => kubelet.Value.Split(',').Contains(usual)))
            {
                return null;
            }

            var (name, other) = present[0];
            return Blocker.That(
                name,
                $"gives its pods the {field} {other}, and new workers would give theirs {usual}",
                $"write 'flags: {{kubelet: {{{flag}: \"{other}\"}}}}' {Then}");
        }
    }

    private static string? Flag(Host host, string program, string flag) =>
        host.Program(program)?.Flags?.GetValueOrDefault(flag);
}
