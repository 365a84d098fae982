using Daytwo.Agent.Machines.State;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Renewal;
using Daytwo.AgentApi.Tasks;
using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Releases;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Rules;

namespace Daytwo.Agent.Tasks;

/// <summary>Everything that a decision about a task depends on.</summary>
/// <param name="Profile">What the machine runs.</param>
/// <param name="Allowed">What the Host says that the agent may do.</param>
/// <param name="RestoreEpoch">The machine's own.</param>
/// <param name="Turn">The Lease of the control plane; null when there is none.</param>
/// <param name="Result">The task's result on this machine; null until it has finished.</param>
internal sealed record TaskSeen(
    HostTask Task, HostProfile Profile, HostSpec Allowed, long RestoreEpoch, LeaseSpec? Turn, TaskResult? Result)
{
    /// <summary>Whether the task has not changed the machine yet. It is also Running while it downloads, or waits for the lock.</summary>
    public bool HasChangedNothing { get; init; }

    /// <summary>Of a certificate. A control plane machine signs its own, so nothing else would refuse less.</summary>
    public TimeSpan MinValidity { get; init; } = ShortestValidity.Default;
}

/// <summary>Something to do now.</summary>
/// <param name="Rotation">Its <see cref="RotationEntry"/>, if it has one.</param>
internal sealed record TaskOrder(string Uid, HostTaskSpec Spec, string? Rotation = null);

/// <summary>Decides whether a task may start, and reports its result.</summary>
internal sealed class TaskDecisions : IRules<TaskSeen, HostTaskStatus, TaskOrder>
{
    /// <summary>Of these, one in the cluster stops at a time.</summary>
    private static readonly string[] ControlPlane =
        [.. ComponentPrograms.OfControlPlane, .. ComponentPrograms.OfBalancers];

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(10);

    /// <summary>From the start of a task, or from its creation while it has not started.</summary>
    private static readonly TimeSpan MaxLeaseWait = TimeSpan.FromMinutes(10);

    public static Decision<HostTaskStatus, TaskOrder> Decide(TaskSeen seen, DateTimeOffset wall)
    {
        var task = seen.Task;
        if (task.Status.State is HostTaskState.Succeeded or HostTaskState.Failed)
        {
            return new Decision<HostTaskStatus, TaskOrder>(task.Status, null, null, []);
        }

        if (seen.Result is { } result)
        {
            return Ended(task, result);
        }

        // What has begun is finished whatever has changed since: half done is worse than done.
        if (task.Status.State != HostTaskState.Running || seen.HasChangedNothing)
        {
            if (WaitsForLease(seen, wall))
            {
                var message = $"waiting until {task.Spec.Holder} has the Lease {Kinds.ControlPlaneLease} again";
                var status = task.Status with { State = task.Status.State ?? HostTaskState.Waiting, Message = message };
                return new Decision<HostTaskStatus, TaskOrder>(status, null, wall + RetryDelay, []);
            }

            if (Refusal(seen, wall) is { } refusal)
            {
                return Ended(task, new TaskResult(task.Metadata.Uid, false, refusal.Message, wall) { Reason = refusal.Reason });
            }

            if (Obstacle(seen) is { } obstacle)
            {
                var waiting = new HostTaskStatus { State = HostTaskState.Waiting, Message = obstacle };
                return new Decision<HostTaskStatus, TaskOrder>(waiting, null, wall + RetryDelay, []);
            }
        }

        var running = new HostTaskStatus
        {
            State = HostTaskState.Running,
            Message = TaskKind.Of(task.Spec)?.Description,
            StartedAt = task.Status.StartedAt ?? ApiTime.Of(wall),
        };
        var order = new TaskOrder(task.Metadata.Uid, task.Spec, RotationEntry.Of(task));
        return new Decision<HostTaskStatus, TaskOrder>(running, order, null, []);
    }

    /// <summary>
    /// The operator takes the Lease again for its tasks after it has restarted, or the API was away. That is no reason to fail them.
    /// </summary>
    private static bool WaitsForLease(TaskSeen seen, DateTimeOffset wall)
    {
        var task = seen.Task;
        if (task.Spec.Holder is not { Length: > 0 } holder
            || !NeedsTurn(UnitOf(task.Spec), seen.Profile)
            || HolderOf(seen.Turn, wall) is { Length: > 0 })
        {
            return false;
        }

        if (task.Status.State == HostTaskState.Running)
        {
            return wall < task.Status.StartedAt + MaxLeaseWait;
        }

        // Only an expired Lease that still names the holder shows that it has had the turn. A restore brings back old Leases, too.
        return seen.Turn?.HolderIdentity == holder
            && task.Spec.RestoreEpoch == seen.RestoreEpoch
            && wall < task.Metadata.CreationTimestamp + MaxLeaseWait;
    }

    private static string? UnitOf(HostTaskSpec spec) => TaskKind.OfAny(spec).Lock.Unit;

    /// <returns>Null or empty when the Lease is free or has expired.</returns>
    private static string? HolderOf(LeaseSpec? turn, DateTimeOffset wall) =>
        turn?.RenewTime + TimeSpan.FromSeconds(turn?.LeaseDurationSeconds ?? 0) > wall ? turn!.HolderIdentity : null;

    private static string? Obstacle(TaskSeen seen) =>
        seen.Allowed.Paused ? $"spec.paused of Host {seen.Task.Metadata.Name} is true"
        : seen.RestoreEpoch > seen.Allowed.RestoreEpoch
            ? "the cluster was restored from a backup; run 'daytwo resume' to check it and let its machines work again"
        : null;

    private static Blocker? Refusal(TaskSeen seen, DateTimeOffset wall)
    {
        var spec = seen.Task.Spec;
        var unit = UnitOf(spec);
        return unit switch
        {
            _ when TaskKind.Of(spec) is null => new(
                "this agent does not support this task, because it is older than the operator; upgrade it with 'daytwo install --spec'"),
            HostAgent.Unit => new("an agent does not stop itself; 'daytwo install --spec' upgrades and restarts agents"),
            _ when spec.RestoreEpoch != seen.RestoreEpoch =>
                RestoreEpoch.Refusal($"spec.restoreEpoch {spec.RestoreEpoch}, now {seen.RestoreEpoch}"),
            _ when spec.Renew?.Validity is { } validity && validity < seen.MinValidity =>
                new(ShortestValidity.Refusal("spec.renew.validity", validity, seen.Profile.Name, seen.MinValidity)),
            _ when NeedsTurn(unit, seen.Profile) => TurnRefusal(spec.Holder, seen.Turn, wall),
            _ => null,
        };
    }

    /// <summary>A certificate that is not right could stop any program of the machine.</summary>
    private static bool NeedsTurn(string? unit, HostProfile profile)
    {
        if (unit is not null)
        {
            return ControlPlane.Contains(profile.ProgramOf(unit));
        }

        // The operator takes no Lease for a worker, and many have an HAProxy of their own.
        string[] programs = [.. profile.Components.Select(component => component.Program)];
        return programs.Intersect(ControlPlane).Any(program => program != "haproxy" || !programs.Contains("kubelet"));
    }

    private static Blocker? TurnRefusal(string? holder, LeaseSpec? turn, DateTimeOffset wall)
    {
        var present = HolderOf(turn, wall);
        return holder is { Length: > 0 } && holder == present
            ? null
            : new Blocker(
                "one part of the control plane stops at a time",
                $"spec.holder must hold the Lease {Kinds.ControlPlaneLease}"
                    + (present is { Length: > 0 } ? $", which {present} holds" : "") + "; 'daytwo restart' takes care of it");
    }

    private static Decision<HostTaskStatus, TaskOrder> Ended(HostTask task, TaskResult result)
    {
        var failure = result.IsInterrupted ? HostTaskReasons.Interrupted : result.Reason ?? "NotDone";
        var (type, reason) = result.Succeeded ? (ConditionTypes.Complete, "Done") : (ConditionTypes.Failed, failure);
        var conditions = new ConditionList([], task.Metadata.Generation, result.At).Set(type, ConditionStatus.True, reason, result.Message);
        if (!result.Succeeded)
        {
            conditions.True(ConditionTypes.Stalled, reason, result.Message);
        }

        var status = new HostTaskStatus
        {
            // Only now, because kstatus takes a task for done once it has this.
            ObservedGeneration = task.Metadata.Generation,
            State = result.Succeeded ? HostTaskState.Succeeded : HostTaskState.Failed,
            Message = result.Message,
            Sealed = result.Sealed,
            Rewrite = result.Rewrite,
            Digests = result.Digests,
            System = result.System,
            Release = result.Release,
            Rehearsal = result.Rehearsal,
            Settings = result.Settings,
            StartedAt = task.Status.StartedAt,
            CompletedAt = ApiTime.Of(result.At),
            Conditions = conditions.ToList(),
        };
        return new Decision<HostTaskStatus, TaskOrder>(status, null, null, []);
    }
}
