using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Runtime.Conditions;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Makes the status from the step that was chosen.</summary>
internal static class UpgradeStatus
{
    /// <param name="effect">Of the step and of the machines at work.</param>
    public static NodeUpgradeStatus Of(StageView view, UpgradeProgress progress, MachineEffect? effect, List<Blocker> blockers)
    {
        var (seen, stored, wall) = (view.Seen, view.Status, view.Wall);
        var phase = Phase(view, progress.Phase);
        var isDone = progress.Step is StageStep.Done;
        var onlyLooks = phase is UpgradePhase.Checking or UpgradePhase.Rehearsing || TakesSnapshot(effect);
        var changesControlPlane = phase == UpgradePhase.ControlPlane && progress.Effects is [MachineEffect.Order, ..];
        var startedAt = stored.StartedAt ?? (effect is null || onlyLooks ? null : ApiTime.Of(wall));
        var status = stored with
        {
            ObservedGeneration = seen.Upgrade.Metadata.Generation,
            Phase = phase,
            Hosts = view.Plan.Hosts.Count,
            Upgraded = view.Plan.Upgraded,
            Working = view.Work.Names.Count == 0 ? null : [.. view.Work.Entries.OrderBy(host => host.Name, StringComparer.Ordinal)],
            Failure = view.Work.Failure,
            Retrying = isDone ? null : RetriedFailures.Of(view),
            Blockers = blockers.Count == 0 ? null : [.. blockers.Select(UpgradeBlockers.ToStatus)],
            Held = view.Held.Count == 0 ? null : view.Held,
            Postponed = seen.Postponed,
            OthersDoneAt = OthersDoneAt(seen.Upgrade, progress, wall),
            StandIn = isDone ? null : CanaryStage.StandIn(view),
            BegunFor = changesControlPlane ? BackupGate.Releases(view.Spec) : stored.BegunFor,
            Settings = startedAt is null ? stored.Settings : null,
            Probe = UpgradeReport.Probe(seen, isDone),
            Parts = startedAt is null ? null : UpgradeReport.Parts(stored.Parts ?? [], phase, wall),
            CanaryDoneAt = phase is UpgradePhase.Rehearsing or UpgradePhase.ControlPlane ? null : CanaryStage.DoneAt(view),
            StartedAt = startedAt,
            CompletedAt = isDone ? ApiTime.Of(wall) : null,
        };
        var activity = Activity(seen, status, effect, progress.Hold);
        var conditions = Conditions(seen, status, Obstacle(progress, effect, blockers), activity, wall);
        return status with { Conditions = conditions.StalledIf(NeedsPerson.ToGoOn(view, progress.Step, status)).StalledFirst() };
    }

    /// <summary>No stage is asked while a restore holds all operations.</summary>
    public static NodeUpgradeStatus Restored(UpgradeSeen seen, string hold, DateTimeOffset wall)
    {
        // It is not complete, so a stored phase Complete was reached with another spec.
        var stored = seen.Upgrade.Status;
        var status = stored.Phase == UpgradePhase.Complete ? stored with { Phase = null, Upgraded = 0 } : stored;
        var conditions = Conditions(seen, status, hold, null, wall);
        return status with { Conditions = conditions.StalledIf(NeedsPerson.AfterRestore(status)).StalledFirst() };
    }

    /// <summary>While the control plane is unknown nothing begins, and only the last status says whether it was done.</summary>
    private static UpgradePhase Phase(StageView view, UpgradePhase found)
    {
        var lacksControlPlane = view.Seen.ClusterUnknown is not null && RunScope.CoversControlPlane(view.Spec);
        return lacksControlPlane && IsLate(found) && !IsLate(view.Status.Phase) ? UpgradePhase.ControlPlane : found;

        static bool IsLate(UpgradePhase? phase) => phase is UpgradePhase.Workers or UpgradePhase.Servers;
    }

    /// <summary>The message of the condition Ready; null when that is true.</summary>
    private static string? Obstacle(UpgradeProgress progress, MachineEffect? effect, List<Blocker> blockers)
    {
        // Ready without Reconciling would tell Helm and Flux that the upgrade is done.
        if (TakesSnapshot(effect))
        {
            return "a backup is taken first";
        }

        return progress.Step.OnlyAsks ? blockers.FirstOrDefault()?.ToString() : progress.Hold?.Message;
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
