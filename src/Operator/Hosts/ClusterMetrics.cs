using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.CertRotations;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Operator.Hosts;

/// <summary>What <c>daytwo status</c> finds by comparing objects, so that no single controller could show it.</summary>
internal sealed class ClusterMetrics(MetricsRegistry registry)
{
    private readonly ObjectGauge _nodes = new(registry, "daytwo_node_ready", "Whether the Node is Ready: 1 or 0.");

    private readonly ObjectGauge _described = new(
        registry, "daytwo_host_etcd_members_described", "How many members of etcd the cluster is described with; absent as the members are.");

    private readonly ObjectGauge _unfinished = new(
        registry, "daytwo_rotation_unfinished", "A key or CA that machines hold twice although no CertRotation is at work on it; always 1.");

    private readonly Dictionary<ObjectGauge, string[]> _shown = [];

    /// <param name="rotations">Null when the operator does not look after that kind.</param>
    public void Show(FilteredHosts hosts, IReadOnlyList<Node> nodes, IReadOnlyList<CertRotation>? rotations)
    {
        Replace(_nodes, nodes.Select(node => (node.Metadata.Name, node.Status?.Ready == true ? 1 : (int?)0)));
        var members = hosts.All.Where(host => host.Status.Health?.EtcdMembers is not null);
        Replace(_described, members.Select(host => (host.Metadata.Name, hosts.DescribedEtcdMembers)));
        var abandoned = AbandonedRotations.Of(rotations is null ? [] : hosts.All, rotations ?? []);
        string[] names = [.. abandoned.Keys.Select(key => $"key {key}"), .. abandoned.Authorities.Select(authority => $"CA {authority}")];
        Replace(_unfinished, names.Select(name => (name, (int?)1)));
    }

    private void Replace(ObjectGauge gauge, IEnumerable<(string Name, int? Value)> series)
    {
        var values = series.ToDictionary(one => one.Name, one => one.Value, StringComparer.Ordinal);
        foreach (var gone in _shown.GetValueOrDefault(gauge, []).Except(values.Keys))
        {
            gauge.Remove(gone);
        }

        foreach (var (name, value) in values)
        {
            gauge.Set(name, value);
        }

        _shown[gauge] = [.. values.Keys];
    }
}
