using Daytwo.Embedded.Store;

namespace Daytwo.Simulation.Kubernetes;

/// <summary>PodDisruptionBudgets, with whole numbers.</summary>
internal static class Budgets
{
    private const string Collection = "poddisruptionbudgets.policy";

    public static void Report(ApiObjects cluster)
    {
        foreach (var budget in cluster.All(Collection))
        {
            var (expected, healthy, desired) = Count(cluster, budget);
            cluster.Change(budget, changed => changed["status"] = new JsonObject
            {
                ["observedGeneration"] = budget.Value.Number("metadata.generation"),
                ["expectedPods"] = expected,
                ["currentHealthy"] = healthy,
                ["desiredHealthy"] = desired,
                ["disruptionsAllowed"] = Math.Max(0, healthy - desired),
            });
        }
    }

    /// <returns>The name of the budget that forbids to evict a pod; null if none does.</returns>
    public static string? Forbidding(ApiObjects cluster, StoredObject pod)
    {
        var budget = cluster.All(Collection).FirstOrDefault(one => Selects(one, pod));
        if (budget is null || pod.Value.IsDeleted() || pod.Value.Text("status.phase") != "Running")
        {
            return null;
        }

        var (_, healthy, desired) = Count(cluster, budget);
        if (pod.Value.Has("Ready"))
        {
            return healthy > desired ? null : budget.Name;
        }

        return healthy >= desired || budget.Value.Text("spec.unhealthyPodEvictionPolicy") == "AlwaysAllow" ? null : budget.Name;
    }

    private static bool Selects(StoredObject budget, StoredObject pod) =>
        pod.Namespace == budget.Namespace && pod.Value.HasLabels(budget.Value.At("spec.selector.matchLabels"));

    private static (long Expected, long Healthy, long Desired) Count(ApiObjects cluster, StoredObject budget)
    {
        var pods = cluster.All("pods").Where(pod => Selects(budget, pod) && !pod.Value.IsDeleted()).ToArray();
        var scale = cluster.All("deployments.apps")
            .FirstOrDefault(one => one.Namespace == budget.Namespace
                && one.Value.At("spec.template")!.HasLabels(budget.Value.At("spec.selector.matchLabels")));
        var expected = scale?.Value.Number("spec.replicas") ?? pods.Length;
        var desired = budget.Value.Number("spec.minAvailable") ?? expected - (budget.Value.Number("spec.maxUnavailable") ?? 0);
        return (expected, pods.Count(pod => pod.Value.Has("Ready")), desired);
    }
}
