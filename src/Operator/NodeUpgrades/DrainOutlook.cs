using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>What becomes of a pod when its node is drained.</summary>
/// <param name="Stranded">Why its successor would wait until the node is back, such as "fits on no node: …"; null when it would not.</param>
public sealed record PodOutlook(DrainForecast Eviction, string? Stranded);

/// <summary>Forecasts the drain of a whole node. Its pods share budgets, which recover only when successors find a place.</summary>
public sealed class DrainOutlook(ClusterLoad load, DateTimeOffset wall)
{
    private readonly ILookup<string?, PlacedPod> _byNamespace = load.Pods.ToLookup(pod => pod.Metadata.Namespace, StringComparer.Ordinal);

    private SpareCapacity Room => field ??= new SpareCapacity(load);

    /// <returns>One for each pod that must leave, in the order in which they would.</returns>
    public IReadOnlyList<PodOutlook> Of(string node, DrainPlan plan)
    {
        if (plan.Leaving.Count == 0)
        {
            return [];
        }

        var alone = DrainForecast.Of(plan, load.Budgets, wall).Select(WithUnexpectedPods);
        DrainForecast[] evictions = [.. ShareBudgets(alone).OrderBy(one => one.Outlook)];
        var stranded = Room.Stranded(node, [.. evictions.Select(one => one.Pod).Where(GetsSuccessor)]);
        var reserves = new Dictionary<PodDisruptionBudget, int>(ReferenceEqualityComparer.Instance);
        var outlooks = new List<PodOutlook>();
        foreach (var eviction in evictions)
        {
            var isOutOfReserve = eviction is { Outlook: EvictionOutlook.Delayed, Budget: { } needed } && ReserveOf(needed) <= 0;
            var outlook = new PodOutlook(
                isOutOfReserve ? WaitsForEver(eviction, node) : eviction, stranded.GetValueOrDefault(DrainedPods.Name(eviction.Pod)));
            outlooks.Add(outlook);
            if (IsLost(outlook) && load.Budgets.FirstOrDefault(one => one.Covers(eviction.Pod)) is { } budget)
            {
                reserves[budget] = ReserveOf(budget) - 1;
            }
        }

        return outlooks;

        int ReserveOf(PodDisruptionBudget budget) => reserves.TryGetValue(budget, out var left) ? left : reserves[budget] = Reserve(budget);
    }

    /// <summary>A budget lets as many pods go at once as it has to spare. The others wait for their successors.</summary>
    private static IEnumerable<DrainForecast> ShareBudgets(IEnumerable<DrainForecast> evictions)
    {
        var used = new Dictionary<PodDisruptionBudget, int>(ReferenceEqualityComparer.Instance);
        foreach (var eviction in evictions)
        {
            if (eviction is not { Outlook: EvictionOutlook.Allowed, Budget: { Status.DisruptionsAllowed: var allowed } budget })
            {
                yield return eviction;
                continue;
            }

            used[budget] = used.GetValueOrDefault(budget) + 1;
            var reason = $"PodDisruptionBudget {NameOf(budget)} lets {allowed} go at a time, and others of this node come first";
            yield return used[budget] <= allowed
                ? eviction
                : eviction with { Outlook = EvictionOutlook.Delayed, Reason = reason, Cause = "PodDisruptionBudget/" + NameOf(budget) };
        }
    }

    private static DrainForecast WaitsForEver(DrainForecast eviction, string node) => eviction with
    {
        Outlook = EvictionOutlook.Blocked,
        Reason = $"PodDisruptionBudget {NameOf(eviction.Budget!)} never allows its eviction: {eviction.Budget!.Status!.DesiredHealthy} pods must be "
            + $"available, and no more than these can run while {node} is drained. Loosen it, add replicas, or make a place for them",
    };

    private static string NameOf(PodDisruptionBudget budget) => $"{budget.Metadata.Namespace}/{budget.Metadata.Name}";

    private static bool GetsSuccessor(PlacedPod pod) => pod.Metadata.DeletionTimestamp is null && !DrainedPods.IsAlone(pod);

    /// <summary>Whether the pod leaves, and none runs in its place.</summary>
    private static bool IsLost(PodOutlook pod) =>
        pod.Eviction is { Outlook: not EvictionOutlook.Blocked, Pod: { Metadata.DeletionTimestamp: null } leaving }
        && (pod.Stranded is not null || DrainedPods.IsAlone(leaving));

    /// <summary>Only a StatefulSet waits for the end of a deleted pod before it makes the next.</summary>
    private static bool HasSuccessor(PlacedPod pod) =>
        pod.Metadata.DeletionTimestamp is not null && pod.Metadata.OwnerReferences?.Any(owner => owner.Kind == "StatefulSet") != true;

    /// <summary>A budget that demands all pods that it expects can still spare others, such as those without a controller.</summary>
    private DrainForecast WithUnexpectedPods(DrainForecast eviction)
    {
        if (eviction is not { Outlook: EvictionOutlook.Blocked, Budget: { Status.ExpectedPods: > 0 } budget } || Reserve(budget) <= 0)
        {
            return eviction;
        }

        return eviction with { Outlook = EvictionOutlook.Delayed, Reason = $"PodDisruptionBudget {NameOf(budget)} waits for pods to become ready" };
    }

    /// <summary>
    /// How many pods a budget could spare if all that can run were ready. Its own numbers include pods that have ended or fit nowhere.
    /// </summary>
    private int Reserve(PodDisruptionBudget budget)
    {
        if (budget.Status is not { ExpectedPods: > 0 } status)
        {
            // It has not counted yet.
            return int.MaxValue;
        }

        var able = _byNamespace[budget.Metadata.Namespace].Where(budget.Covers)
            .Count(pod => !SpareCapacity.HasEnded(pod) && !HasSuccessor(pod) && !Room.Unschedulable.Contains(DrainedPods.Name(pod)));
        return Math.Max(able, status.CurrentHealthy) - status.DesiredHealthy;
    }
}
