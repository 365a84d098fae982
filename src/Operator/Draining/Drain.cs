using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.Draining;

/// <summary>How far a node is whose pods move elsewhere.</summary>
/// <param name="Pods">All that are there, except successors that have come back.</param>
/// <param name="AskedAt">When they were last asked to; null when they were not.</param>
/// <param name="Refusals">What kept pods from leaving then.</param>
public sealed record Drain(IReadOnlyList<PlacedPod> Pods, DateTimeOffset? AskedAt, IReadOnlyList<string> Refusals)
{
    /// <summary>When the pods were listed; null for just now.</summary>
    public DateTimeOffset? ReadAt { get; init; }
}

/// <summary>What comes next for the pods that leave a node.</summary>
/// <param name="Message">How many are left, and what keeps them.</param>
internal abstract record DrainStep(string Message)
{
    public static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>For pods that were deleted to end, before a person has to look.</summary>
    public static readonly TimeSpan DeletionLimit = TimeSpan.FromMinutes(15);

    /// <summary>As kubectl waits after a budget refused.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

    /// <param name="plan">The pods that are left.</param>
    /// <param name="limit">How long they may take.</param>
    /// <param name="startedAt">Since when they leave.</param>
    public static DrainStep Of(
        Drain drain, DrainPlan plan, TimeSpan limit, DrainDeadline onTimeout, DateTimeOffset startedAt, DateTimeOffset wall)
    {
        var names = string.Join(", ", drain.Refusals.DefaultIfEmpty(DrainedPods.Waiting(plan.Leaving)));
        var left = $"{plan.Leaving.Count} {(plan.Leaving.Count == 1 ? "pod is" : "pods are")} left: {names}";
        var wait = new Wait((drain.ReadAt ?? wall) + PollInterval, left);
        var overtime = wall - startedAt - limit;
        if (overtime >= TimeSpan.Zero)
        {
            if (onTimeout != DrainDeadline.Delete || overtime >= DeletionLimit)
            {
                return new Late(left);
            }

            var deleting = $"{left}; deleting them, because the drain timeout has passed";
            return plan.Deletable.Count > 0 ? new Delete(plan.Deletable, deleting) : wait;
        }

        return plan.Next.Count > 0 && !(drain.AskedAt + RetryDelay > wall) ? new Evict(plan.Next, left) : wait;
    }

    /// <summary>Asks pods to leave, as far as their budgets allow.</summary>
    public sealed record Evict(IReadOnlyList<PlacedPod> Pods, string Message) : DrainStep(Message);

    /// <summary>Lets pods go, whatever their budgets say.</summary>
    public sealed record Delete(IReadOnlyList<PlacedPod> Pods, string Message) : DrainStep(Message);

    /// <summary>Looks again then.</summary>
    public sealed record Wait(DateTimeOffset Until, string Message) : DrainStep(Message);

    /// <summary>The time is over, and pods are left.</summary>
    public sealed record Late(string Message) : DrainStep(Message);
}
