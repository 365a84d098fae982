using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Scheduling;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.CertRotations;

/// <summary>Decides which machine does the next part of a plan: one at a time, and after a failure another one first.</summary>
internal sealed class RotationDecisions : IRules<RotationSeen, CertRotationStatus, RotationEffect>
{
    /// <summary>Why a rotation is not Ready that someone paused, or that waits for its window.</summary>
    public const string Waiting = "Waiting";

    /// <summary>After a failure. What is wrong with one machine may be wrong with all.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(15);

    public static Decision<CertRotationStatus, RotationEffect> Decide(RotationSeen seen, DateTimeOffset wall)
    {
        var plan = Plan(seen, wall);
        plan = plan with { Status = plan.Status with { ObservedGeneration = seen.Rotation.Metadata.Generation } };
        if (seen.Task is { } task)
        {
            return Follow(seen, plan, task, wall);
        }

        var (next, obstacle, wakeAt) = Next(seen, plan, wall);
        var status = plan.Status with { Conditions = Conditions(seen, plan, plan.Status, obstacle, next?.Host.Metadata.Name, wall) };
        wakeAt = next is null ? Moments.Earliest(wakeAt, plan.WakeAt) : null;
        RotationEffect? effect = next is null && plan.IsOldTrusted ? new RotationEffect.ForgetTrust() : next;
        return new Decision<CertRotationStatus, RotationEffect>(status, effect, wakeAt, []);
    }

    private static RotationPlan Plan(RotationSeen seen, DateTimeOffset wall)
    {
        var spec = seen.Rotation.Spec;
        if (spec is { Authority: null, Key: null })
        {
            // Each machine renews its own certificates, which must not expire while the control plane is unknown.
            return LeafPlan.Of(seen, wall);
        }

        if (seen.ClusterUnknown is { } unknown)
        {
            return Postponed(seen.Rotation.Status, unknown, wall);
        }

        return spec.Authority is { } authority ? AuthorityPlan.Of(seen, authority) : KeyPlan.Of(seen, spec.Key!.Value, wall);
    }

    /// <summary>A replacement stays where it is. One that is complete has nothing to wait for.</summary>
    private static RotationPlan Postponed(CertRotationStatus status, string unknown, DateTimeOffset wall)
    {
        if (status.Authority?.Phase != AuthorityPhase.Complete)
        {
            return new RotationPlan(status, [], wall + HostReader.MaxAge) { Fault = ("ClusterUnknown", unknown) };
        }

        var complete = status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Complete);
        return new RotationPlan(status, [], null) { Settled = complete?.Message ?? "" };
    }

    /// <summary>Waits for a task, and records how it ended.</summary>
    private static Decision<CertRotationStatus, RotationEffect> Follow(
        RotationSeen seen, RotationPlan plan, HostTask task, DateTimeOffset wall)
    {
        var (host, status) = (task.Metadata.Name, plan.Status);
        if (!HostOrders.HasEnded(task, wall))
        {
            status = status with { Conditions = Conditions(seen, plan, status, null, host, wall) };
            var effect = task.Spec.Holder is not null && !seen.HasTurn ? new RotationEffect.AcquireLock() : null;
            return new Decision<CertRotationStatus, RotationEffect>(status, effect, wall + HostOrders.ReportTimeout, []);
        }

        var outcome = new RenewalOutcome
        {
            Host = host,
            // An agent that does not answer says nothing about the other machines, which go on at once.
            CompletedAt = HostOrders.IsUnanswered(task, wall) ? null : HostOrders.CompletedAt(task, wall),
            Message = HostOrders.Outcome(task, wall),
        };
        var succeeded = task.Status.State == HostTaskState.Succeeded;
        var (before, notice) = succeeded
            ? (seen.Rotation.Status.LastRenewal, Notice.Normal("MachineDone", "Renew", $"{host}: {outcome.Message}"))
            : (seen.Rotation.Status.LastFailure, Notice.Warning("MachineFailed", "Renew", $"{host}: {outcome.Message}"));
        status = succeeded
            ? status with { LastRenewal = outcome, LastFailure = status.LastFailure?.Host == host ? null : status.LastFailure }
            : status with { LastFailure = outcome };
        // Keys that one machine sealed are for the next tasks, one for each. When one cannot be opened, they are sealed anew.
        var keys = succeeded ? task.Status.Sealed ?? status.Authority?.Sealed?.Where(key => key.Key != host).ToDictionary() : null;
        status = status with { Authority = status.Authority is { } progress ? progress with { Sealed = keys } : null };
        status = status with { Conditions = Conditions(seen, plan, status, null, null, wall) };
        return new Decision<CertRotationStatus, RotationEffect>(
            status, new RotationEffect.Clear(task), null, outcome == before ? [] : [notice]);
    }

    /// <returns>The next order; or what blocks it, and when that may change.</returns>
    private static (RotationEffect.Order? Order, string? Obstacle, DateTimeOffset? WakeAt) Next(
        RotationSeen seen, RotationPlan plan, DateTimeOffset wall)
    {
        if (plan.Orders.Count == 0)
        {
            return (null, null, null);
        }

        if (RestoreHold.Of(seen.Hosts) is { } hold)
        {
            return (null, hold, null);
        }

        var status = seen.Rotation.Status;
        if (seen.Rotation.Spec.Paused)
        {
            return (null, "spec.paused is true", null);
        }

        if (WindowState.Of(seen.Rotation.Spec.Window, wall) is { IsOpen: false } closed)
        {
            return (null, closed.Problem ?? $"the window opens at {closed.ChangesAt:yyyy-MM-dd'T'HH:mm:ss'Z'}", closed.ChangesAt);
        }

        if (status.LastFailure?.CompletedAt + RetryDelay is { } again && again > wall)
        {
            return (null, $"{status.LastFailure!.Host}: {status.LastFailure.Message}", again);
        }

        // What it did is in its report a moment later; until then it would do it again.
        if (status.LastRenewal is { CompletedAt: { } completed } last
            && seen.Hosts.FirstOrDefault(host => host.Metadata.Name == last.Host) is { } done
            && done.Status.ReportedAt < completed && completed + HostOrders.ReportTimeout > wall)
        {
            return (null, $"{last.Host} has not reported since its task", completed + HostOrders.ReportTimeout);
        }

        var answering = plan.Orders.Where(order => order.Host.Status.ReportedAt + HostOrders.ReportTimeout > wall).ToArray();
        return answering.Length > 0
            ? (answering
                .OrderBy(order => order.Host.Metadata.Name == status.LastFailure?.Host)
                .ThenBy(order => order.Host.Status.Role)
                .ThenBy(order => order.Host.Metadata.Name, StringComparer.Ordinal)
                .First(), null, null)
            : (null, $"the agent of {string.Join(", ", plan.Orders.Select(order => order.Host.Metadata.Name))} does not report", wall + HostOrders.ReportTimeout);
    }

    private static IReadOnlyList<Kubernetes.Objects.Condition> Conditions(
        RotationSeen seen, RotationPlan plan, CertRotationStatus status, string? obstacle, string? working, DateTimeOffset wall)
    {
        var conditions = new ConditionList(seen.Rotation.Status.Conditions, seen.Rotation.Metadata.Generation, wall);
        _ = working is null
            ? conditions.Remove(ConditionTypes.Reconciling)
            : conditions.True(ConditionTypes.Reconciling, "Working", $"{(seen.Rotation.Spec.Key is null ? "renewing certificates" : "replacing the key")} on {working}");
        if (status.Authority?.Phase == AuthorityPhase.Complete)
        {
            conditions.True(ConditionTypes.Complete, "Replaced", plan.Settled);
        }

        return (plan.Fault is { } fault ? conditions.False(ConditionTypes.Ready, fault.Reason, fault.Message)
            : status.LastFailure is { } failure ? conditions.False(ConditionTypes.Ready, "MachineFailed", $"{failure.Host}: {failure.Message}")
            : obstacle is not null ? conditions.False(ConditionTypes.Ready, Waiting, $"{plan.Pending}; waiting: {obstacle}")
            : conditions.True(ConditionTypes.Ready, "Current", plan.Orders.Count == 0 ? plan.Settled : plan.Pending)).ToList();
    }
}
