using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.State;
using Daytwo.Crds;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.Scheduling;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.CertRotations;

/// <summary>Decides which machine does the next part of a plan: one at a time, and after a failure another one first.</summary>
internal sealed class RotationDecisions : IRules<RotationSeen, CertRotationStatus, MachineEffect>
{
    /// <summary>Why a rotation is not Ready that someone paused, or that waits for its window.</summary>
    public const string Waiting = "Waiting";

    private const string NotSupported = "NotSupported";

    /// <summary>After a failure. What is wrong with one machine may be wrong with all.</summary>
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMinutes(15);

    public static Decision<CertRotationStatus, MachineEffect> Decide(RotationSeen seen, DateTimeOffset wall)
    {
        var plan = Plan(seen, wall);
        var status = plan.Status with
        {
            ObservedGeneration = seen.Rotation.Metadata.Generation,
            LastFailure = StandingFailure(seen, plan, wall),
            Authority = WithoutLostReceivers(plan.Status.Authority, seen.Hosts),
        };
        plan = plan with { Status = status };
        if (seen.Task is { } task)
        {
            return Follow(seen, plan, task, wall);
        }

        var step = Next(seen, plan, wall);
        status = status with { Conditions = Conditions(seen, plan, status, step, wall) };
        if (step.Order is { } order)
        {
            return new Decision<CertRotationStatus, MachineEffect>(status, order, null, []);
        }

        var wakeAt = Moments.Earliest((step.Hold ?? RetryHold(status, wall))?.WakeAt, plan.WakeAt);
        return new Decision<CertRotationStatus, MachineEffect>(status, plan.IsOldTrusted ? new ForgetTrust() : null, wakeAt, []);
    }

    private static RotationPlan Plan(RotationSeen seen, DateTimeOffset wall)
    {
        var spec = seen.Rotation.Spec;
        if (spec is { Authority: null, Key: null })
        {
            // Each machine renews its own certificates, which must not expire while the control plane is unknown.
            return LeafPlan.Of(seen, wall);
        }

        if (RepeatedRotation.Refusal(seen) is { } repeated)
        {
            return new RotationPlan(seen.Rotation.Status, [], null) { Fault = (RepeatedRotation.Reason, repeated) };
        }

        if (seen.ClusterUnknown is { } unknown)
        {
            return Postponed(seen.Rotation.Status, unknown, wall);
        }

        if (seen.Hosts.ObjectionTo(JobOf(spec)) is { } unbuilt)
        {
            return new RotationPlan(seen.Rotation.Status, [], null) { Fault = (NotSupported, unbuilt) };
        }

        return spec.Authority is { } authority ? AuthorityPlan.Of(seen, authority) : KeyPlan.Of(seen, spec.Key!.Value, wall);
    }

    private static string JobOf(CertRotationSpec spec) => spec.Authority is { } authority
        ? Jobs.Of(Enum.Parse<Authority>(authority.ToString()))
        : Jobs.Of(Enum.Parse<SharedKey>(spec.Key!.Value.ToString()));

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

    /// <summary>A failure holds the rotation only while it is about the same spec and the same machine.</summary>
    private static RenewalOutcome? StandingFailure(RotationSeen seen, RotationPlan plan, DateTimeOffset wall)
    {
        var status = seen.Rotation.Status;
        if (status.LastFailure is not { } failure
            || status.ObservedGeneration < seen.Rotation.Metadata.Generation
            || TaskFollower.IsReplaced(failure.Host, failure.CompletedAt, seen.Hosts))
        {
            return null;
        }

        // No later task will end the failure of a machine that has nothing to do any more, as after a repair by hand.
        var isDone = plan.Fault is null && plan.Orders.All(order => order.Host.Metadata.Name != failure.Host);
        return isDone && RetryHold(status, wall) is null && Works(failure.Host, seen.Hosts, wall) ? null : failure;
    }

    private static bool Works(string machine, IReadOnlyList<Host> hosts, DateTimeOffset wall) =>
        hosts.Any(host => host.Metadata.Name == machine && host.Health(wall).State == PartState.Working);

    /// <summary>What was sealed for a machine that has left is sealed anew: its successor could not open it.</summary>
    private static AuthorityProgress? WithoutLostReceivers(AuthorityProgress? progress, IReadOnlyList<Host> hosts) =>
        progress?.Sealed?.Keys.Any(name => TaskFollower.IsReplaced(name, then: null, hosts)) == true
            ? progress with { Sealed = null }
            : progress;

    /// <summary>Waits for a task, and records how it ended.</summary>
    private static Decision<CertRotationStatus, MachineEffect> Follow(
        RotationSeen seen, RotationPlan plan, HostTask task, DateTimeOffset wall)
    {
        var (host, status, notices) = (task.Metadata.Name, plan.Status, new List<Notice>());
        var followed = TaskFollower.Follow(task, seen.Hosts, seen.HasTurn, wall);
        if (followed.End is { } end)
        {
            status = Record(status, task, end, notices);
        }

        // Between two machines it stays under way, so that no other operation begins.
        var isUnderWay = followed.End is null or { Kind: TaskEnding.Succeeded };
        var step = new Step { Activity = isUnderWay ? Activity(seen, host) : null, Hold = isUnderWay ? null : RetryHold(status, wall) };
        status = status with { Conditions = Conditions(seen, plan, status, step, wall) };
        return new Decision<CertRotationStatus, MachineEffect>(status, followed.Effect, followed.WakeAt, notices);
    }

    private static CertRotationStatus Record(CertRotationStatus status, HostTask task, TaskEnd end, List<Notice> notices)
    {
        var host = task.Metadata.Name;
        // An agent that does not answer says nothing about the other machines, which go on at once.
        var outcome = new RenewalOutcome
        {
            Host = host,
            CompletedAt = end.Kind == TaskEnding.Unanswered ? null : end.At,
            Message = end.Message,
        };
        // Keys that one machine sealed are for the next tasks, one for each. When one cannot be opened, they are sealed anew.
        IReadOnlyDictionary<string, string>? keys = null;
        if (end.Kind == TaskEnding.Succeeded)
        {
            notices.AddRange(outcome == status.LastRenewal ? [] : [Notice.Normal("MachineDone", "Renew", $"{host}: {end.Message}")]);
            status = status with { LastRenewal = outcome, LastFailure = status.LastFailure?.Host == host ? null : status.LastFailure };
            keys = task.Status.Sealed ?? status.Authority?.Sealed?.Where(parcel => parcel.Key != host).ToDictionary();
            // Not in the plan, which records nothing while the report from the middle of the restart looks like a fault.
            if (task.Spec.Defragment is not null && status.Key is { } key)
            {
                status = status with { Key = key with { Defragmented = [.. (key.Defragmented ?? []).Union([host])] } };
            }
        }
        else if (end.Kind != TaskEnding.Obsolete)
        {
            notices.AddRange(outcome == status.LastFailure ? [] : [Notice.Warning("MachineFailed", "Renew", $"{host}: {end.Message}")]);
            status = status with { LastFailure = outcome };
        }

        return status with { Authority = status.Authority is { } progress ? progress with { Sealed = keys } : null };
    }

    private static Step Next(RotationSeen seen, RotationPlan plan, DateTimeOffset wall)
    {
        var kept = Operations.IsReconciling(seen.Rotation.Status.Conditions) ? "between two machines" : null;
        var awaited = ReportHold(seen, wall);
        if (plan.Orders.Count == 0)
        {
            // The report from the middle of a restart looks like a fault.
            return awaited is not null && plan.Fault is not null ? new Step { Hold = awaited, Activity = kept } : new Step();
        }

        var orders = plan.Orders
            .OrderBy(order => order.Host.Metadata.Name == plan.Status.LastFailure?.Host)
            .ThenBy(order => order.Host.Status.Role)
            .ThenBy(order => order.Host.Metadata.Name, StringComparer.Ordinal)
            .ToArray();
        var request = new GateRequest(Operations.KindOf(seen.Rotation, seen.Hosts, wall), Operations.NameOf(seen.Rotation))
        {
            IsPaused = seen.Rotation.Spec.Paused,
            Window = seen.Rotation.Spec.Window,
        };
        if (seen.Gate.Decide(request, seen.Hosts, wall) is { } hold)
        {
            return new Step { Hold = hold, Activity = hold.KeepsPlace ? kept : null };
        }

        if (RetryHold(plan.Status, wall) is { } retry)
        {
            return new Step { Hold = retry };
        }

        if (awaited is not null)
        {
            return new Step { Hold = awaited, Activity = kept };
        }

        var answering = orders.Where(order => !order.Host.Health(wall).IsSilent).ToArray();
        if (answering.FirstOrDefault(order => MachineHold(order) is null) is { } next)
        {
            return new Step { Order = next, Activity = Activity(seen, next.Host.Metadata.Name) };
        }

        var names = string.Join(", ", orders.Select(order => order.Host.Metadata.Name));
        var silence = new GateHold($"the agent of {names} does not report", wall + HostOrders.ReportTimeout);
        return new Step { Hold = answering.Length > 0 ? MachineHold(answering[0]) : silence };

        GateHold? MachineHold(MachineEffect.Order order)
        {
            // A renewal stops nothing. The way back from a new CA may be what the machines need.
            var stops = seen.Rotation.Spec is { Key: not null } or { Authority: not null, Undo: false } && HostOrders.NeedsTurn(order.Host);
            return seen.Gate.Decide(request with { Machine = order.Host, NeedsControlPlane = stops, MayCure = true }, seen.Hosts, wall);
        }
    }

    private static GateHold? RetryHold(CertRotationStatus status, DateTimeOffset wall) =>
        status.LastFailure?.CompletedAt + RetryDelay is { } again && again > wall
            ? new GateHold($"the next try is at {again:yyyy-MM-dd'T'HH:mm:ss'Z'}, or as soon as the spec changes", again)
            : null;

    /// <summary>What a machine did is in its report a moment later; until then it would do it again.</summary>
    private static GateHold? ReportHold(RotationSeen seen, DateTimeOffset wall) =>
        seen.Rotation.Status.LastRenewal is { CompletedAt: { } completed } last
        && seen.Hosts.FirstOrDefault(host => host.Metadata.Name == last.Host) is { } done
        && done.Status.ReportedAt < completed && completed + HostOrders.ReportTimeout > wall
            ? new GateHold($"{last.Host} has not reported since its task", completed + HostOrders.ReportTimeout)
            : null;

    private static string Activity(RotationSeen seen, string host) =>
        $"{(seen.Rotation.Spec.Key is null ? "renewing certificates" : "replacing the key")} on {host}";

    private static IReadOnlyList<Kubernetes.Objects.Condition> Conditions(
        RotationSeen seen, RotationPlan plan, CertRotationStatus status, Step step, DateTimeOffset wall)
    {
        var conditions = new ConditionList(seen.Rotation.Status.Conditions, seen.Rotation.Metadata.Generation, wall);
        if (step.Activity is null)
        {
            conditions.Remove(ConditionTypes.Reconciling);
        }
        else
        {
            conditions.True(ConditionTypes.Reconciling, "Working", step.Activity);
        }

        if (status.Authority?.Phase == AuthorityPhase.Complete)
        {
            conditions.True(ConditionTypes.Complete, "Replaced", plan.Settled);
        }

        var waiting = step.Hold is null || plan.Orders.Count == 0 ? "" : $"; waiting: {step.Hold.Message}";
        var badWindow = WindowState.Of(seen.Rotation.Spec.Window, wall).Problem;
        // The next task would show that an agent answers again, but a window may keep that task off for days.
        var isPast = waiting.Length > 0 && status.LastFailure is { CompletedAt: null } last && Works(last.Host, seen.Hosts, wall);
        var failure = isPast ? null : status.LastFailure;
        if (plan.Fault is { } fault)
        {
            conditions.False(ConditionTypes.Ready, fault.Reason, fault.Message + waiting);
        }
        else if (failure is not null)
        {
            conditions.False(ConditionTypes.Ready, "MachineFailed", $"{failure.Host}: {failure.Message}{waiting}");
        }
        else if (badWindow is not null)
        {
            conditions.False(ConditionTypes.Ready, WindowState.NeverOpens, badWindow);
        }
        else if (waiting.Length > 0)
        {
            conditions.False(ConditionTypes.Ready, Waiting, plan.Pending + waiting);
        }
        else
        {
            conditions.True(ConditionTypes.Ready, "Current", plan.Orders.Count == 0 ? plan.Settled : plan.Pending);
        }

        var isStuck = badWindow is not null
            || plan.Fault?.Reason is "NotOurs" or "SameKey" or "OtherKey" or "NotRenewable" or NotSupported or LeafPlan.ValidityTooShort
                or RepeatedRotation.Reason;
        return conditions.StalledIf(step.Activity is null && (isStuck || failure is not null)).ToList();
    }

    /// <summary>What a rotation does now, or waits for.</summary>
    private sealed record Step
    {
        public MachineEffect.Order? Order { get; init; }

        public GateHold? Hold { get; init; }

        /// <summary>The message of the condition Reconciling; null when the rotation lets other operations begin.</summary>
        public string? Activity { get; init; }
    }
}
