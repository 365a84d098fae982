using Daytwo.AgentApi.Upgrades;
using Daytwo.Blockers;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Operator.Scheduling;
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
            return new Decision<NodeUpgradeStatus, MachineEffect>(UpgradeStatus.Restored(seen, restored, wall), null, null, []);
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
        var view = new StageView(Refreshed(seen, wall), null, wall);
        var phase = UpgradeStages.Of(view.Seen.Upgrade)
            .FirstOrDefault(stage => stage.Phase is not null && stage.Next(view) is not StageStep.Done)?.Phase ?? UpgradePhase.Complete;
        var hasNextRelease = phase == UpgradePhase.Complete && UpgradeRoute.Next(seen.Upgrade.Spec, view.Status) is not null;
        return hasNextRelease ? UpgradePhase.ControlPlane : phase;
    }

    /// <summary>With the release whose turn it is, and with the run and the trial as the machines show them.</summary>
    private static UpgradeSeen Refreshed(UpgradeSeen seen, DateTimeOffset wall)
    {
        var current = UpgradeRoute.Current(seen.Upgrade, seen.Hosts);
        seen = seen with { Upgrade = current, LaterReleases = UpgradeRoute.After(seen.Upgrade.Spec, current.Status) };
        seen = seen.With(RunRoster.Refresh(seen, wall));
        seen = seen.With(TrialCourse.Refresh(seen, wall));
        return BackupGate.Postponing(seen.With(UpgradeEdits.Refresh(seen.Upgrade)), wall);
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
        var standing = UpgradeEdits.StandingFailure(seen);
        var faults = TrialCourse.GoesBack(upgrade.Status.Trial) ? null : UpgradeReport.TooManyFaults(seen);
        var view = new StageView(seen, standing ?? faults, wall);
        var blockers = Blockers(seen, view.Plan, wall);

        var progress = UpgradeProgress.Of(view, blockers);
        MachineEffect[] effects =
            [.. view.Work.Effects.Concat(progress.Effects).Select(step => SameReleases.Demand(step, upgrade.Status.Digests))];
        var status = UpgradeStatus.Of(view, progress, UpgradeEffect.Together(effects), blockers);

        var effect = UpgradeEffect.Together([.. effects, .. NetworkTest.Marks(seen)]);
        if (progress.Step is StageStep.Done)
        {
            var complete = Notice.Normal("UpgradeComplete", "Upgrade", $"All {status.Hosts} machines {RunScope.Goal(upgrade.Spec)}");
            return new Decision<NodeUpgradeStatus, MachineEffect>(status, effect, RunSchedule.NextRunAt(upgrade.Spec, status), [complete]);
        }

        // Machines that had their step before a new failure learn of it at once.
        var wakeAt = Moments.Earliest(status.Failure == standing ? view.Work.WakeAt : wall, progress.Hold?.WakeAt);
        if (seen.PendingPods.Count > 0)
        {
            wakeAt = Moments.Earliest(wakeAt, wall + PendingInterval);
        }

        Notice[] held = [.. HeldMachines.Events(upgrade.Status.Held, view.Held)];
        return new Decision<NodeUpgradeStatus, MachineEffect>(status, effect, wakeAt, held);
    }

    private static List<Blocker> Blockers(UpgradeSeen seen, UpgradePlan plan, DateTimeOffset wall)
    {
        var spec = seen.Upgrade.Spec;
        if (plan.Refusal is not null || TrialCourse.IsUndone(seen.Upgrade))
        {
            return [];
        }

        // Also after the start, because the spec may ask for reboots only since then.
        List<Blocker> blockers = [.. Servers.Blockers(spec, seen.Hosts)];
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
        return [.. blockers.UnionBy(found, blocker => blocker.Reason)];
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
}
