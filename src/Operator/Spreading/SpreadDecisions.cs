using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodePools.Pools;

namespace Daytwo.Operator.Spreading;

/// <summary>Whether one of the replicas of a program should leave the node that they all share.</summary>
internal static class SpreadDecisions
{
    /// <summary>
    /// Whether a node is a reason to move pods. One of a pool is not: a pod that was moved there would keep the pool from giving it back.
    /// </summary>
    public static bool IsOpen(Node? node) =>
        node is { Status.Ready: true, Metadata.DeletionTimestamp: null }
        && node.Spec?.Unschedulable != true
        && node.Metadata.Labels?.ContainsKey(PoolOfferings.PoolLabel) != true;

    /// <param name="pods">All replicas of the program.</param>
    /// <param name="identity">Of this operator. It begins with the name of its pod, which stays and goes on leading.</param>
    public static SpreadStep Decide(IReadOnlyList<PlacedPod> pods, IEnumerable<Node> nodes, string identity)
    {
        PlacedPod[] running = [.. pods.Where(pod => pod.Status?.Phase is not ("Succeeded" or "Failed"))];
        if (running.Any(pod => pod.Status?.Ready != true || pod.Metadata.DeletionTimestamp is not null))
        {
            return SpreadStep.Wait;
        }

        if (running.Length < 2 || running.DistinctBy(pod => pod.Spec?.NodeName).Count() > 1)
        {
            return SpreadStep.Nothing;
        }

        var movable = running
            .Where(pod => !identity.StartsWith(pod.Metadata.Name + "-", StringComparison.Ordinal))
            .Where(pod => DrainedPods.Starter(pod) is not null && WantsToBeApart(pod) && !DrainedPods.HasLocalData(pod))
            .Where(pod => nodes.Any(node => IsOpen(node) && node.Metadata.Name != pod.Spec?.NodeName && Admits(node, pod)));
        return new SpreadStep(IsFinal: true, movable.MinBy(pod => pod.Metadata.Name, StringComparer.Ordinal));
    }

    /// <summary>Otherwise its owner does not mind, and its successor may well come to the same node.</summary>
    private static bool WantsToBeApart(PlacedPod pod) =>
        pod.Spec is { TopologySpreadConstraints: [_, ..] } or { Affinity.PodAntiAffinity: not null };

    private static bool Admits(Node node, PlacedPod pod) =>
        pod.Spec?.NodeSelector?.All(wanted => node.Metadata.Labels?.GetValueOrDefault(wanted.Key) == wanted.Value) != false
        && (node.Spec?.Taints ?? []).All(taint => pod.Spec?.Tolerations?.Any(toleration => toleration.Covers(taint)) == true);
}

/// <param name="IsFinal">False while pods come or go, and it is too early to say.</param>
/// <param name="Evict">Null for none.</param>
internal sealed record SpreadStep(bool IsFinal, PlacedPod? Evict)
{
    public static SpreadStep Wait { get; } = new(IsFinal: false, null);

    public static SpreadStep Nothing { get; } = new(IsFinal: true, null);
}
