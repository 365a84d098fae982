using System.Globalization;
using System.Net;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodeUpgrades.Runs;

/// <summary>Lets the DaemonSet of config/manager/network_test.yaml have a pod on a Node for as long as its agent tests it.</summary>
public static class NetworkTest
{
    public const string DaemonSet = "daytwo-network-test";

    /// <summary>As a label it selects the Node. As an annotation it names the upgrade that takes the label away.</summary>
    private const string Mark = "daytwo.dev/network-test";

    public static ResourceType DaemonSets { get; } = new("apps", "v1", "daemonsets", "DaemonSet", Namespaced: true);

    public static string? OwnerOf(Node node) => node.Metadata.Annotations?.GetValueOrDefault(Mark);

    public static MachineTest Of(Host host, UpgradeSeen seen)
    {
        var skipped = seen.Upgrade.Spec.Acknowledge ?? [];
        var node = seen.Nodes.FirstOrDefault(node => node.Metadata.Name == host.Metadata.Name);
        return skipped.Contains("PodNetwork") || node is null || IsFull(node, seen.Load)
            ? new MachineTest()
            : new MachineTest { ApiService = ApiService(seen.Hosts), Dns = !skipped.Contains("PodNetwork/DNS") };
    }

    /// <summary>The first address of the range for Services.</summary>
    public static string ApiService(IReadOnlyList<Host> hosts)
    {
        var ranges = hosts.Select(host => host.Program("kube-apiserver")?.Flags?.GetValueOrDefault("service-cluster-ip-range"));
        if (!IPNetwork.TryParse(ranges.OfType<string>().FirstOrDefault()?.Split(',')[0], out var range))
        {
            // That of an apiserver without the flag.
            return "10.0.0.1";
        }

        var address = range.BaseAddress.GetAddressBytes();
        address[^1]++;
        return new IPAddress(address).ToString();
    }

    public static IEnumerable<MachineEffect> Marks(UpgradeSeen seen)
    {
        var tested = seen.Tasks.Where(task => task.Spec.System?.Test?.ApiService is not null).Select(task => task.Metadata.Name).ToArray();
        return from node in seen.Nodes
               let isWanted = tested.Contains(node.Metadata.Name)
               where isWanted != (OwnerOf(node) == seen.Upgrade.Metadata.Name)
               select new UpgradeEffect.MarkForTest(node, isWanted);
    }

    /// <param name="owner">Null for a command.</param>
    public static ValueTask<ApiResult<Node>> Apply(KubernetesClient client, Node node, bool isWanted, string? owner, CancellationToken ct)
    {
        var meta = new ObjectMetaWrite
        {
            Name = node.Metadata.Name,
            Uid = node.Metadata.Uid,
            Labels = isWanted ? new Dictionary<string, string> { [Mark] = "true" } : null,
            Annotations = isWanted && owner is not null ? new Dictionary<string, string> { [Mark] = owner } : null,
        };
        var request = new ApplyRequest(DaemonSet, Force: true);
        return client.Apply(Node.Resource, null, meta.Name, new NodeWrite(meta, null), KubernetesJson.Default.NodeWrite, request, ct);
    }

    /// <summary>The first test comes before the drain, and no pod shall have to make room for it.</summary>
    private static bool IsFull(Node node, ClusterLoad? load) =>
        int.TryParse(node.Status?.Allocatable?.GetValueOrDefault("pods"), CultureInfo.InvariantCulture, out var most)
        && load?.Pods.Count(pod => pod.Spec?.NodeName == node.Metadata.Name && pod.Status?.Phase is not ("Succeeded" or "Failed")) >= most;
}
