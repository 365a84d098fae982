using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>
/// What keeps a worker from being ended without need: budgets, local data, and the annotations of cluster-autoscaler and Karpenter.
/// </summary>
internal static class Protection
{
    private const string DoNotDisrupt = "karpenter.sh/do-not-disrupt";
    private const string ScaleDownDisabled = "cluster-autoscaler.kubernetes.io/scale-down-disabled";

    /// <returns>Who keeps it, and why; null when it may end.</returns>
    public static string? Of(PoolSeen seen, string worker)
    {
        if (seen.Nodes.FirstOrDefault(node => node.Metadata.Name == worker) is { } node && IsKept(node))
        {
            return $"{worker} has the annotation {DoNotDisrupt} or {ScaleDownDisabled}";
        }

        var plan = PlanOf(seen, worker);
        if (plan.Leaving.FirstOrDefault(IsKept) is { } kept)
        {
            return $"{DrainedPods.Name(kept)} has the annotation {DoNotDisrupt} or {DrainedPods.SafeToEvict}";
        }

        if (plan.LosesData)
        {
            return plan.DataObjection(LocalData.Consent);
        }

        var slow = DrainForecast.Of(plan, seen.Load.Budgets).FirstOrDefault(pod => pod.Outlook != EvictionOutlook.Allowed);
        return slow is null ? null : $"{DrainedPods.Name(slow.Pod)}: {slow.Reason}";
    }

    public static bool HasLocalData(PoolSeen seen, string worker) => PlanOf(seen, worker).LosesData;

    public static bool IsKept(Node node) => Has(node.Metadata.Annotations, DoNotDisrupt, "true") || Has(node.Metadata.Annotations, ScaleDownDisabled, "true");

    public static bool IsKept(PlacedPod pod) =>
        Has(pod.Metadata.Annotations, DoNotDisrupt, "true") || Has(pod.Metadata.Annotations, DrainedPods.SafeToEvict, "false");

    private static DrainPlan PlanOf(PoolSeen seen, string worker) => DrainPlan.Of(
        seen.Load.Running.Where(pod => pod.Spec?.NodeName == worker),
        new DrainPolicy
        {
            DeleteLocalData = seen.Pool.Spec.Drain?.DeleteLocalData == true,
            LostDisk = new LostDisk(worker, seen.Load.Storage?.Volumes ?? []),
        });

    private static bool Has(IReadOnlyDictionary<string, string>? annotations, string name, string value) =>
        annotations?.GetValueOrDefault(name) == value;
}
