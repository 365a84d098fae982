using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Kubernetes.Draining;

/// <summary>What the eviction of a pod would meet now, if it were the only one.</summary>
/// <param name="Reason">Who keeps it, and what to do; null when it can go.</param>
/// <param name="Cause">The object that keeps it, such as <c>PodDisruptionBudget/default/db</c>; null when it can go.</param>
public sealed record DrainForecast(PlacedPod Pod, EvictionOutlook Outlook, string? Reason, string? Cause)
{
    /// <summary>For a pod that was asked to end, before a person has to look.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    /// <summary>The budget that must have an eviction to spare for this pod; null when none must.</summary>
    public PodDisruptionBudget? Budget { get; private init; }

    /// <param name="plan">Of a node.</param>
    /// <param name="budgets">All of them.</param>
    /// <returns>One for each pod that must leave. Those that were deleted are taken to end.</returns>
    public static IReadOnlyList<DrainForecast> Of(DrainPlan plan, IReadOnlyList<PodDisruptionBudget> budgets) =>
        Of(plan, budgets, pod => new DrainForecast(pod, EvictionOutlook.Allowed, null, null));

    /// <param name="plan">Of a node.</param>
    /// <param name="budgets">All of them.</param>
    /// <param name="now">Shows which pods should have ended long ago.</param>
    /// <returns>One for each pod that must leave, also for those that were deleted and do not end.</returns>
    public static IReadOnlyList<DrainForecast> Of(DrainPlan plan, IReadOnlyList<PodDisruptionBudget> budgets, DateTimeOffset now) =>
        Of(plan, budgets, pod => OfDeleted(pod, now));

    private static IReadOnlyList<DrainForecast> Of(
        DrainPlan plan, IReadOnlyList<PodDisruptionBudget> budgets, Func<PlacedPod, DrainForecast> deleted) =>
    [
        .. plan.Leaving.Select(pod => pod.Metadata.DeletionTimestamp is null
            ? Of(pod, plan, [.. budgets.Where(budget => budget.Covers(pod))])
            : deleted(pod)),
    ];

    /// <summary>Budgets no longer matter.</summary>
    private static DrainForecast OfDeleted(PlacedPod pod, DateTimeOffset now)
    {
        var deleted = pod.Metadata.DeletionTimestamp!.Value;
        var outlook = now > deleted + Timeout ? EvictionOutlook.Blocked : EvictionOutlook.Delayed;
        var reason = DrainedPods.Finalizers(pod) is { } finalizers
            ? $"it was deleted, was due to terminate at {deleted:u}, and is blocked by {finalizers}: check the program that removes it, or remove it with 'kubectl edit pod'"
            : outlook == EvictionOutlook.Blocked
                ? $"it was deleted, was due to terminate at {deleted:u}, and its kubelet has not confirmed that: check the node; if the machine is gone for good, 'kubectl delete pod --force'"
                : null;
        return reason is null
            ? new DrainForecast(pod, EvictionOutlook.Allowed, null, null)
            : new DrainForecast(pod, outlook, reason, "Pod/" + DrainedPods.Name(pod));
    }

    private static DrainForecast Of(PlacedPod pod, DrainPlan plan, PodDisruptionBudget[] budgets)
    {
        if (plan.Alone.Contains(pod))
        {
            return Never("no controller would start it again elsewhere: delete it, or force the drain", "Pod/" + DrainedPods.Name(pod));
        }

        if (plan.WithData.Contains(pod))
        {
            return Never("the data in its emptyDir volumes would be lost", "Pod/" + DrainedPods.Name(pod));
        }

        // Kubernetes does not ask the budgets of pods that have not started.
        if (budgets.Length == 0 || pod.Status?.Phase == "Pending")
        {
            return new DrainForecast(pod, EvictionOutlook.Allowed, null, null);
        }

        var (budget, name) = (budgets[0], $"{budgets[0].Metadata.Namespace}/{budgets[0].Metadata.Name}");
        if (budgets.Length > 1)
        {
            return Never(
                $"PodDisruptionBudgets {name} and {budgets[1].Metadata.Name} both select it, so Kubernetes refuses every eviction: delete one of them",
                "PodDisruptionBudget/" + name);
        }

        if (IsExempt(pod, budget))
        {
            return new DrainForecast(pod, EvictionOutlook.Allowed, null, null);
        }

        if (budget.Status?.Conditions?.FirstOrDefault(condition => condition is { Type: "DisruptionAllowed", Reason: "SyncFailed" }) is { } failed)
        {
            return Never(
                $"PodDisruptionBudget {name} cannot be computed, so Kubernetes refuses every eviction: {failed.Message.TrimEnd('.')}. Correct or delete it",
                "PodDisruptionBudget/" + name);
        }

        var (outlook, reason) = Allowance(pod, budget.Status ?? new PodDisruptionBudgetStatus());
        return outlook == EvictionOutlook.Allowed
            ? new DrainForecast(pod, outlook, null, null) { Budget = budget }
            : new DrainForecast(pod, outlook, $"PodDisruptionBudget {name} {reason}", "PodDisruptionBudget/" + name) { Budget = budget };

        DrainForecast Never(string reason, string cause) => new(pod, EvictionOutlook.Blocked, reason, cause);
    }

    /// <summary>A pod that is not ready takes nothing from its budget, if the others are enough.</summary>
    private static bool IsExempt(PlacedPod pod, PodDisruptionBudget budget)
    {
        if (pod.Status is not { Ready: false })
        {
            return false;
        }

        return budget.Spec?.UnhealthyPodEvictionPolicy == "AlwaysAllow"
            || (budget.Status is { DesiredHealthy: > 0 } status && status.CurrentHealthy >= status.DesiredHealthy);
    }

    /// <returns>With the rest of a sentence about the budget.</returns>
    private static (EvictionOutlook Outlook, string? Reason) Allowance(PlacedPod pod, PodDisruptionBudgetStatus status)
    {
        if (status.DisruptionsAllowed > 0)
        {
            return (EvictionOutlook.Allowed, null);
        }

        if (status is { ExpectedPods: 0, ObservedGeneration: 0 })
        {
            return (EvictionOutlook.Delayed, "allows no eviction before kube-controller-manager has counted its pods");
        }

        if (status.ExpectedPods == 0)
        {
            return (EvictionOutlook.Blocked,
                "never allows its eviction: with maxUnavailable or a percentage it expects only pods whose controller has replicas, "
                + "and there are none. Give it minAvailable as a number, or delete it");
        }

        // Whether it lets a pod go later depends on the pods; whether it ever does, on its numbers.
        if (status.DesiredHealthy >= status.ExpectedPods)
        {
            var remedy = DrainedPods.Starter(pod) is { } starter ? $"Loosen it, or give {starter} more replicas" : "Loosen it";
            return (EvictionOutlook.Blocked,
                $"never allows its eviction: {status.DesiredHealthy} of {status.ExpectedPods} pods must be available. {remedy}");
        }

        return (EvictionOutlook.Delayed, $"allows no eviction now: {status.CurrentHealthy} pods are healthy, and {status.DesiredHealthy} must be");
    }
}

/// <summary>Whether a pod can be evicted.</summary>
public enum EvictionOutlook
{
    /// <summary>At once.</summary>
    Allowed,

    /// <summary>Later, when its budget allows it.</summary>
    Delayed,

    /// <summary>Never, until someone changes something.</summary>
    Blocked,
}
