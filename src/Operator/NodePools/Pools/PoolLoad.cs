using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>What is in a cluster, as far as it decides where waiting pods can run.</summary>
/// <param name="Running">Pods on nodes.</param>
/// <param name="Volumes">Which nodes can use the volumes of claims, by <c>NAMESPACE/CLAIM</c>.</param>
public sealed record PoolLoad(
    IReadOnlyList<PlacedPod> Running,
    IReadOnlyList<DaemonSet> DaemonSets,
    IReadOnlyDictionary<string, NodeSelector> Volumes,
    IReadOnlyList<Namespace> Namespaces)
{
    /// <summary>Null when it was not read.</summary>
    public ClusterStorage? Storage { get; init; }

    /// <summary>They decide which pods may be moved.</summary>
    public IReadOnlyList<PodDisruptionBudget> Budgets { get; init; } = [];

    public static PoolLoad None { get; } = new([], [], new Dictionary<string, NodeSelector>(), []);

    /// <summary>All but the pods.</summary>
    /// <exception cref="ApiErrorException">The API refuses a list. Without it, pods might get machines that they cannot use.</exception>
    public static async Task<PoolLoad> Read(KubernetesClient client, CancellationToken ct)
    {
        var (storage, daemons) = (await ClusterStorage.Read(client, ct), await All(DaemonSet.Resource));
        var admitted = new AdmittedPods(await All(LimitRange.Resource), await All(RuntimeClass.Resource));
        return new PoolLoad([], [.. daemons.Select(admitted.Of)], storage.Nodes, await All(Namespace.Resource))
        {
            Storage = storage,
            Budgets = await All(PodDisruptionBudget.Resource),
        };

        // 404 means that this API has no such kind.
        async Task<IReadOnlyList<T>> All<T>(Resource<T> resource) where T : class, IObject =>
            (await client.List(resource, new ListRequest(), ct)).OrNull()?.RequireAll() ?? [];
    }
}
