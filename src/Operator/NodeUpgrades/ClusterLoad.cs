using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.NodePools.Pools;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>What runs in a cluster before an upgrade begins.</summary>
/// <param name="Nodes">All of them, as are the others.</param>
public sealed record ClusterLoad(IReadOnlyList<Node> Nodes, IReadOnlyList<PlacedPod> Pods, IReadOnlyList<PodDisruptionBudget> Budgets)
{
    internal ClusterStorage Storage { get; init; } = new([], [], [], []);

    /// <summary>For affinity terms that select namespaces by their labels.</summary>
    internal IReadOnlyList<Namespace> Namespaces { get; init; } = [];

    /// <exception cref="ApiErrorException">The API refuses a list.</exception>
    public static async Task<ClusterLoad> Read(KubernetesClient client, IReadOnlyList<Node> nodes, CancellationToken ct)
    {
        var pods = (await client.List(PlacedPod.Resource, new ListRequest(), ct)).Required().All;
        var budgets = (await client.List(PodDisruptionBudget.Resource, new ListRequest(), ct)).Required().RequireAll();
        return new ClusterLoad(nodes, pods, budgets)
        {
            Storage = await ClusterStorage.Read(client, ct),
            Namespaces = (await client.List(Namespace.Resource, new ListRequest(), ct)).Required().All,
        };
    }
}
