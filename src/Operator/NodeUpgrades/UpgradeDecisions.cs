using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Operator.Scheduling;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>
/// Decides which machine upgrades what next. Where an upgrade is follows from what machines and nodes report, so that it goes on wherever
/// it was interrupted. After a failure nothing new starts, and cordoned workers that work take pods again.
/// </summary>
public sealed class UpgradeDecisions : IRules<UpgradeSeen, NodeUpgradeStatus, MachineEffect>
{
    /// <summary>No event tells of a failed request, or of the annotation that asks for an undo.</summary>
    private static readonly TimeSpan TrialInterval = TimeSpan.FromSeconds(5);

    /// <summary>Nor does one tell that a pod has found a node.</summary>
    private static readonly TimeSpan PendingInterval = TimeSpan.FromMinutes(1);

    public static Decision<NodeUpgradeStatus, MachineEffect> Decide(UpgradeSeen seen, DateTimeOffset wall)
    {
        var upgrade = seen.Upgrade;
        if (upgrade.Metadata.DeletionTimestamp is not null || upgrade.IsComplete())
        {
            return Rest(seen, wall);
        }

        if (RestoreHold.Of(seen.Hosts) is { } restored)
        {
            // It is not complete, so a stored phase Complete was reached with another spec.
            var held = upgrade.Status.Phase == UpgradePhase.Complete ? upgrade.Status with { Phase = null, Upgraded = 0 } : upgrade.Status;
            var waiting = Conditions(seen, held, restored, null, wall).StalledIf(held.Failure is not null);
            return new Decision<NodeUpgradeStatus, MachineEffect>(held with { Conditions = waiting.StalledFirst() }, null, null, []);
        }

        if (seen.Tasks.Where(task => TaskFollower.Follow(task, seen.Hosts, seen.HasTurn, wall).End is not null).ToArray() is [_, ..] ended)
        {
            return EndedTasks.Record(seen, ended, wall);
        }

        if (upgrade.Status.Trial is { Stage: TrialStage.Undone } && !TrialCourse.IsUndone(upgrade))
        {
            // The next observation looks for blockers again.
            var anew = upgrade.Status with { Trial = null, Phase = null, Probe = null, StartedAt = null, BegunFor = "", Parts = null };
            return new Decision<NodeUpgradeStatus, MachineEffect>(anew, null, wall, []);
        }

        return RunRoster.IsSuperseded(seen, wall)
            ? new Decision<NodeUpgradeStatus, MachineEffect>(RunRoster.NextRun(upgrade.Status), null, wall, [])
            : FollowRoute(seen, wall);
    }

    /// <summary>The phase in which an upgrade goes on once nothing holds it; Complete if it has nothing left to do.</summary>
    public static UpgradePhase Outlook(UpgradeSeen seen, DateTimeOffset wall)
    {
        var current = Refreshed(seen, wall);
        var (spec, status) = (current.Upgrade.Spec, current.Upgrade.Status);
        var phase = UpgradeProgress.PhaseOf(new StageView(current, UpgradePlan.Of(spec, seen.Hosts, status.Run), [], wall));
        var hasNextRelease = phase == UpgradePhase.Complete && UpgradeRoute.Next(seen.Upgrade.Spec, status) is not null;
        return hasNextRelease ? UpgradePhase.ControlPlane : phase;
    }

    /// <summary>With the release whose turn it is, and with the run and the trial as the machines show them.</summary>
    private static UpgradeSeen Refreshed(UpgradeSeen seen, DateTimeOffset wall)
    {
        var current = UpgradeRoute.Current(seen.Upgrade, seen.Hosts);
        seen = seen with { Upgrade = current, LaterReleases = UpgradeRoute.After(seen.Upgrade.Spec, current.Status) };
        seen = seen.With(RunRoster.Refresh(seen, wall));
        seen = seen.With(TrialCourse.Refresh(seen, wall));
        return BackupGate.Postponing(seen.With(BackupGate.Refresh(seen.Upgrade)), wall);
    }

    private static Decision<NodeUpgradeStatus, MachineEffect> FollowRoute(UpgradeSeen seen, DateTimeOffset wall)
    {
        var upgrade = seen.Upgrade;
        seen = Refreshed(seen, wall);
        var status = seen.Upgrade.Status;
        var decision = Advance(seen.With(status with { Rehearsal = seen.Unsealed ?? status.Rehearsal }), wall);
        if (decision.Status.Phase == UpgradePhase.Complete && UpgradeRoute.Next(upgrade.Spec, status) is { } next)
        {
            var reached = Notice.Normal("ReleaseReached", "Upgrade", $"All machines run {status.Target}; {next.Target} follows");
            return new Decision<NodeUpgradeStatus, MachineEffect>(next with { Probe = decision.Status.Probe }, null, wall, [reached]);
        }

        return decision with
        {
            WakeAt = TrialCourse.IsOpen(status.Trial) ? Moments.Earliest(decision.WakeAt, wall + TrialInterval) : decision.WakeAt,
            Events = TrialText.Event(upgrade.Status.Trial, status.Trial) is { } news ? [news, .. decision.Events] : decision.Events,
        };
    }

    private static Decision<NodeUpgradeStatus, MachineEffect> Advance(UpgradeSeen seen, DateTimeOffset wall)
    {
        var upgrade = seen.Upgrade;
        var plan = UpgradePlan.Of(upgrade.Spec, seen.Hosts, upgrade.Status.Run);
        var blockers = Blockers(seen, plan, wall);
        var started = StartedMachines.Continue(seen, plan, wall);
        var (working, failure) = (started.Working, started.Stop);
        var view = new StageView(seen, plan, working.Keys, wall) { Failure = failure };
        var progress = UpgradeProgress.Of(view, blockers);
        var (phase, hold) = (progress.Phase, progress.Hold);
        MachineEffect[] steps =
            [.. started.Effects.Concat(progress.Effects).Select(step => SameReleases.Demand(step, upgrade.Status.Digests))];
        var effect = UpgradeEffect.Together(steps);
        var isDone = phase == UpgradePhase.Complete;
        var isPreparing = phase is UpgradePhase.Checking or UpgradePhase.Rehearsing;
        var isBeforeWorkers = phase is UpgradePhase.Rehearsing or UpgradePhase.ControlPlane;
        var changesMachines = effect is not null && !TakesSnapshot(effect) && !isPreparing;
        var changesControlPlane = phase == UpgradePhase.ControlPlane && progress.Effects is [MachineEffect.Order, ..];
        var startedAt = upgrade.Status.StartedAt ?? (changesMachines ? ApiTime.Of(wall) : null);
        var status = upgrade.Status with
        {
            ObservedGeneration = upgrade.Metadata.Generation,
            Phase = phase,
            Hosts = plan.Hosts.Count,
            Upgraded = plan.Upgraded,
            Working = working.Count == 0 ? null : [.. working.Values.OrderBy(host => host.Name, StringComparer.Ordinal)],
            Failure = failure,
            Retrying = isDone ? null : RetriedFailures.Of(view),
            Blockers = blockers.Count == 0 ? null : blockers,
            Held = view.Held.Count == 0 ? null : view.Held,
            Postponed = seen.Postponed,
            OthersDoneAt = OthersDoneAt(upgrade, progress, wall),
            StandIn = isDone ? null : CanaryStage.StandIn(view),
            BegunFor = changesControlPlane ? BackupGate.Releases(upgrade.Spec) : upgrade.Status.BegunFor,
            Settings = startedAt is null ? upgrade.Status.Settings : null,
            Probe = UpgradeReport.Probe(seen, isDone),
            Parts = startedAt is null ? null : UpgradeReport.Parts(upgrade.Status.Parts ?? [], phase, wall),
            CanaryDoneAt = isBeforeWorkers ? null : CanaryStage.DoneAt(view),
            StartedAt = startedAt,
            CompletedAt = isDone ? ApiTime.Of(wall) : null,
        };
        // Ready without Reconciling would tell Helm and Flux that the upgrade is done.
        var obstacle = TakesSnapshot(effect) ? "a backup is taken first" : hold?.Message;
        if (progress.Step.OnlyAsks)
        {
            obstacle ??= blockers.FirstOrDefault()?.Message;
        }

        var conditions = Conditions(seen, status, obstacle, Activity(seen, status, effect, hold), wall);
        var wakeAt = Moments.Earliest(started.WakeAt, hold?.WakeAt);
        if (seen.PendingPods.Count > 0)
        {
            wakeAt = Moments.Earliest(wakeAt, wall + PendingInterval);
        }

        var complete = Notice.Normal("UpgradeComplete", "Upgrade", $"All {plan.Hosts.Count} machines {RunScope.Goal(upgrade.Spec)}");
        Notice[] held = [.. HeldMachines.Events(upgrade.Status.Held, view.Held)];
        var needsPerson = NeedsPerson(seen, plan, status, wall) || (progress.Step.AreOthersDone && !upgrade.Spec.Paused);
        return new Decision<NodeUpgradeStatus, MachineEffect>(
            status with { Conditions = conditions.StalledIf(needsPerson).StalledFirst() },
            UpgradeEffect.Together([.. steps, .. NetworkTest.Marks(seen)]),
            isDone ? RunSchedule.NextRunAt(upgrade.Spec, status) : wakeAt,
            isDone ? [complete] : held);
    }

    private static bool TakesSnapshot(MachineEffect? effect) => effect is UpgradeEffect.BackUp or UpgradeEffect.RequestRun;

    /// <summary>An upgrade that repeats keeps the time until its next run, also when a held machine has become free.</summary>
    private static DateTimeOffset? OthersDoneAt(NodeUpgrade upgrade, UpgradeProgress progress, DateTimeOffset wall)
    {
        if (progress.Step.AreOthersDone)
        {
            return upgrade.Status.OthersDoneAt ?? ApiTime.Of(wall);
        }

        return upgrade.Spec.Repeat == true && progress.Phase != UpgradePhase.Complete ? upgrade.Status.OthersDoneAt : null;
    }

    private static List<UpgradeBlocker> Blockers(UpgradeSeen seen, UpgradePlan plan, DateTimeOffset wall)
    {
        var spec = seen.Upgrade.Spec;
        if (plan.Refusal is not null || TrialCourse.IsUndone(seen.Upgrade))
        {
            return [];
        }

        // Also after the start, because the spec may ask for reboots only since then.
        List<UpgradeBlocker> blockers = [.. Servers.Blockers(spec, seen.Hosts)];
        if (seen.Load is { } load)
        {
            blockers.AddRange(UpgradeBlockers.Of(spec, plan, seen.Hosts, load, wall));
            blockers.AddRange(UpgradeBlockers.Etcd(spec, seen.UnlistedEtcd));
        }

        if (TrialSteps.IsCommitDue(seen.Upgrade, wall))
        {
            // People had the whole trial for edits, and the commit may come at night.
            var servers = seen.Hosts.Where(host => host.Status.Role == HostRole.Controller);
            blockers.AddRange(UpgradeBlockers.Edits(spec, servers));
        }

        var found = SettingsGate.Blockers(seen, plan).Concat(RehearsalGate.Blockers(seen, plan, wall))
            .Concat(BackupGate.Blockers(seen, plan, wall));
        return [.. blockers.UnionBy(found, blocker => blocker.Name)];
    }

    /// <summary>What keeps an upgrade from starting may go by itself while an earlier one is unfinished, or agents are new.</summary>
    private static bool NeedsPerson(UpgradeSeen seen, UpgradePlan plan, NodeUpgradeStatus status, DateTimeOffset wall)
    {
        if (status is { CompletedAt: null, Working: null } && WindowState.Of(seen.Upgrade.Spec.Window, wall).Problem is not null)
        {
            return true;
        }

        if (status.Phase is UpgradePhase.Undoing or UpgradePhase.Undone)
        {
            return status.Failure is not null || status.Phase == UpgradePhase.Undone;
        }

        var cannotStart = (TrialCourse.Refusal(seen, plan) ?? plan.Refusal) is not null || status.Blockers is not null;
        var isKnown = seen.ClusterUnknown is null && seen.Hosts.All(host => host.Status.ReportedAt is not null);
        return status.Failure is not null || (cannotStart && isKnown && !seen.Upgrade.Spec.Paused && UpgradeGate.Earlier(seen) is null);
    }

    /// <summary>The message of the condition Reconciling; null when the upgrade lets other operations begin.</summary>
    private static string? Activity(UpgradeSeen seen, NodeUpgradeStatus status, MachineEffect? effect, GateHold? hold)
    {
        if (status.Working is { } working)
        {
            return string.Join("; ", working.Select(host => $"{host.Name}: {host.Message}"));
        }

        if (effect is not null && !TakesSnapshot(effect))
        {
            return effect is UpgradeEffect.Rehearse ? "the rehearsal begins" : "the next machine begins";
        }

        return hold is { KeepsPlace: true } && Operations.IsReconciling(seen.Upgrade.Status.Conditions) ? hold.Message : null;
    }

    /// <summary>An upgrade that is deleted or complete clears up. One that repeats then waits for its next window.</summary>
    private static Decision<NodeUpgradeStatus, MachineEffect> Rest(UpgradeSeen seen, DateTimeOffset wall)
    {
        var (upgrade, effect) = (seen.Upgrade, Leave(seen, wall));
        var next = upgrade.Metadata.DeletionTimestamp is null ? RunSchedule.NextRunAt(upgrade.Spec, upgrade.Status) : null;
        return effect is null && next <= wall
            ? new Decision<NodeUpgradeStatus, MachineEffect>(RunRoster.NextRun(upgrade.Status), null, wall, [])
            : new Decision<NodeUpgradeStatus, MachineEffect>(upgrade.Status, effect, next, []);
    }

    /// <summary>Tasks end, and nodes take pods again.</summary>
    private static MachineEffect? Leave(UpgradeSeen seen, DateTimeOffset wall)
    {
        if (seen.Tasks.FirstOrDefault(task => TaskFollower.EndOf(task, wall) is not null) is { } ended)
        {
            return new MachineEffect.Clear(ended);
        }

        var free = seen.Cordoned.FirstOrDefault(node => seen.Tasks.All(task => task.Metadata.Name != node.Metadata.Name));
        return free is null ? NetworkTest.Marks(seen).FirstOrDefault() : new UpgradeEffect.Uncordon(free);
    }

    private static ConditionList Conditions(
        UpgradeSeen seen, NodeUpgradeStatus status, string? obstacle, string? activity, DateTimeOffset wall)
    {
        var (upgrade, goal) = (seen.Upgrade, RunScope.Goal(seen.Upgrade.Spec));
        var conditions = new ConditionList(upgrade.Status.Conditions, upgrade.Metadata.Generation, wall);
        if (activity is null)
        {
            conditions.Remove(ConditionTypes.Reconciling);
        }
        else
        {
            conditions.True(ConditionTypes.Reconciling, "Working", activity);
        }

        if (status.Phase == UpgradePhase.Complete)
        {
            conditions.True(ConditionTypes.Complete, "Upgraded", $"All machines {goal}");
        }
        else
        {
            conditions.Remove(ConditionTypes.Complete);
        }

        if (status.Failure is { } failure)
        {
            string[] held = [.. seen.Cordoned.Select(node => node.Metadata.Name).Where(name => status.Run.Machine(name)?.Untested == true)];
            var cordons = held.Length == 0 ? "" : $", and keeps {UpgradeBlockers.List(held)} cordoned";
            if (held.Length > 0 && seen.PendingPods.Count > 0)
            {
                cordons += $" (pods without a node: {DrainedPods.Names(seen.PendingPods)})";
            }

            var retry = status.Trial?.Stage switch
            {
                TrialStage.Undoing => "run 'daytwo upgrade undo'",
                TrialStage.Committing when UpgradeReport.TooManyFaults(seen) is null => "run 'daytwo upgrade commit'",
                _ when upgrade.Spec.Paused => "set spec.paused to false",
                _ => "change the spec",
            };
            var message = $"{failure.Host}: {failure.Message}. The upgrade has stopped{cordons}; {retry} to retry";
            return conditions.False(ConditionTypes.Ready, "MachineFailed", message);
        }

        var again =
            RunSchedule.NextRunAt(upgrade.Spec, status) is { } next ? $"; the next run begins at {next:yyyy-MM-dd'T'HH:mm:ss'Z'}" : "";
        return obstacle is null
            ? conditions.True(ConditionTypes.Ready, "Upgrading", $"{status.Upgraded} of {status.Hosts} machines {goal}{again}")
            : conditions.False(ConditionTypes.Ready, "Waiting", obstacle);
    }
}
