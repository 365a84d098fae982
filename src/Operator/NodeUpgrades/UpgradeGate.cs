using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Operator.RestoreDrills;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Lets further machines begin, if they may.</summary>
internal static class UpgradeGate
{
    /// <summary>What runs in the cluster is looked at again so often before an upgrade begins.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(30);

    /// <param name="blockers">What a person has to see to before the upgrade begins.</param>
    /// <param name="working">The machines that have begun.</param>
    /// <returns>What they do first; or what keeps them.</returns>
    public static (IReadOnlyList<MachineEffect> Effects, GateHold? Hold) Next(
        UpgradeSeen seen, UpgradePlan plan, IReadOnlyList<UpgradeBlocker> blockers, string[] working, DateTimeOffset wall)
    {
        var (upgrade, spec) = (seen.Upgrade, seen.Upgrade.Spec);
        var (trial, trialStep) = (upgrade.Status.Trial, TrialSteps.Next(seen, wall));
        if (trial is { Stage: TrialStage.Undoing or TrialStage.Undone })
        {
            return working.Length > 0 ? ([], null) : Undo(trial, trialStep, wall);
        }

        var request = new GateRequest(OperationKind.Upgrade, Operations.NameOf(upgrade))
        {
            IsPaused = spec.Paused,
            Window = spec.Window,
            NeedsControlPlane = true,
            Machine = trialStep is null && plan.ControlPlane is [var first, ..] ? first.Host : trialStep?.Host,
        };
        if (request.Machine is null && seen.Hosts.FirstOrDefault(host => MayCure(host, upgrade.Status.Run)) is { } failed)
        {
            request = request with { Machine = failed, MayCure = true };
        }

        var hold = PlanHold(seen, plan, wall);
        if (hold is not null || IsNothingLeft(seen, plan))
        {
            return ([], hold);
        }

        if (TrialCourse.IsOpen(trial) && trialStep is null)
        {
            return ([], new GateHold(TrialText.Of(trial!)));
        }

        if (!spec.Paused && blockers is [var blocker, ..])
        {
            var more = blockers.Count == 1 ? "" : $" (and {blockers.Count - 1} more in status.blockers)";
            if (upgrade.Status.Rehearsal is { Result.Findings: { } found } rehearsal && found.Any(finding => finding.Name == blocker.Name))
            {
                more += $". That is in the snapshot {rehearsal.Snapshot}, so run 'daytwo backup now' after a repair";
            }

            var message = $"{blocker.Message}{more}. To start anyway, add '{blocker.Name}' to spec.acknowledge";
            return ([], new GateHold(message, wall + PollInterval));
        }

        if (seen.Gate.Decide(request, seen.Hosts, wall) is { } closed)
        {
            return ([], closed);
        }

        if (!RunChecks.AreDone(upgrade))
        {
            return RunChecks.Next(seen, wall);
        }

        var backup = upgrade.Status.StartedAt is null ? BackupGate.Of(seen, wall) : default;
        if (backup != default)
        {
            return (backup.Effect is null ? [] : [backup.Effect], Hold(backup.Obstacle));
        }

        if (OnControlPlane(seen, plan, trialStep, wall) is { } alone)
        {
            return working.Length > 0 ? ([], null) : alone;
        }

        var workers = NextWorkers.Of(seen, plan, working, wall);
        return (workers.Effects, Hold(workers.Obstacle, workers.WakeAt));
    }

    /// <summary>An unfinished upgrade that comes before this one; null when there is none.</summary>
    /// <remarks>One that repeats may wait a week for its window, so it holds up others only while it runs.</remarks>
    public static NodeUpgrade? Earlier(UpgradeSeen seen) => seen.Others
        // An older one that was edited waits for the trial of this one.
        .Where(_ => seen.Hosts.OpenTrial() is not { } open || open.Id != seen.Upgrade.Status.Trial?.Id)
        .Where(other => other.Spec.Repeat != true && !UpgradeDecisions.IsComplete(other) && !TrialCourse.IsUndone(other))
        .FirstOrDefault(other => seen.Upgrade.Spec.Repeat == true
            ? other.Status.StartedAt is not null && !seen.Cordoned.Any()
            : IsBefore(other, seen.Upgrade));

    /// <returns>Null when it is the turn of the workers.</returns>
    private static (IReadOnlyList<MachineEffect>, GateHold?)? OnControlPlane(
        UpgradeSeen seen, UpgradePlan plan, MachineEffect? trialStep, DateTimeOffset wall)
    {
        var spec = seen.Upgrade.Spec;
        if (UpgradeRoute.NeedsMigration(seen))
        {
            return OnAnyController(new HostTaskSpec { MigrateFor = spec.Version });
        }

        if (RehearsalGate.IsClosed(seen, plan, wall))
        {
            return RehearsalGate.Next(seen, plan, wall);
        }

        if (trialStep is not null)
        {
            return ([trialStep], null);
        }

        if (plan.ControlPlane is [var next, ..])
        {
            return ([new MachineEffect.Order(next.Host, next.Order)], null);
        }

        return plan.Visits.Count == 0 && LacksCoreDns(seen.Upgrade) ? OnAnyController(new HostTaskSpec { CoreDNS = spec.CoreDNS }) : null;

        (IReadOnlyList<MachineEffect>, GateHold?) OnAnyController(HostTaskSpec task) =>
            DrillDecisions.Fittest(seen.Hosts.Where(host => host.Status.Role == HostRole.Controller), wall) is { } host
                ? ([new MachineEffect.Order(host, task)], null)
                : ([], new GateHold("all control plane machines are paused or not Ready"));
    }

    /// <summary>It waits for no window, pause or other operation, and least of all for a healthy control plane.</summary>
    private static (IReadOnlyList<MachineEffect>, GateHold?) Undo(UpgradeTrial trial, MachineEffect.Order? step, DateTimeOffset wall)
    {
        if (step is null)
        {
            return ([], new GateHold(TrialText.Of(trial)));
        }

        return step.Host.Spec.Paused || HostOrders.IsSilent(step.Host, wall)
            ? ([], new GateHold($"the undo waits: {MachineVisit.Obstacle(step.Host, null, wall)}"))
            : ([step], null);
    }

    private static bool LacksCoreDns(NodeUpgrade upgrade) => upgrade.Spec.CoreDNS is { } wanted && wanted != upgrade.Status.CoreDNS;

    /// <summary>A fixed package may be what a server needs that the last one has broken. No other machine begins before it.</summary>
    private static bool MayCure(Host host, UpgradeRun? run) =>
        HostOrders.NeedsTurn(host) && run.Machine(host.Metadata.Name)?.Untested == true;

    private static bool IsNothingLeft(UpgradeSeen seen, UpgradePlan plan) =>
        plan.ControlPlane.Count + plan.Visits.Count == 0 && RunChecks.AreDone(seen.Upgrade)
        && !TrialCourse.IsOpen(seen.Upgrade.Status.Trial) && !LacksCoreDns(seen.Upgrade);

    /// <summary>Why the plan cannot be followed, or cannot be taken for finished; null when it can.</summary>
    private static GateHold? PlanHold(UpgradeSeen seen, UpgradePlan plan, DateTimeOffset wall)
    {
        if (seen.ClusterUnknown is { } why)
        {
            return new GateHold(why, wall + HostReader.MaxAge);
        }

        if ((TrialCourse.Refusal(seen, plan) ?? plan.Refusal) is { } refusal)
        {
            return new GateHold(refusal);
        }

        // What it runs is unknown, and may be older than everything else.
        if (seen.Hosts.FirstOrDefault(host => host.Status.ReportedAt is null) is { } unknown)
        {
            return Hold(HostOrders.Trouble(unknown, wall));
        }

        if (IsNothingLeft(seen, plan))
        {
            return Hold(plan.Stopped);
        }

        // This one would uncordon it, whether it works or not.
        if (seen.Others.FirstOrDefault(other => other.Spec.Repeat == true && !seen.Cordoned.Any() && Keeps(other, seen)) is { } keeper)
        {
            return new GateHold($"NodeUpgrade {keeper.Metadata.Name} keeps a worker cordoned: let it finish, or delete it");
        }

        return Earlier(seen) is { } earlier
            ? new GateHold($"NodeUpgrade {earlier.Metadata.Name} comes first: wait for it, or delete it")
            : null;
    }

    private static bool Keeps(NodeUpgrade other, UpgradeSeen seen) => (seen with { Upgrade = other }).Cordoned.Any();

    private static GateHold? Hold(string? obstacle, DateTimeOffset? wakeAt = null) =>
        obstacle is null ? null : new GateHold(obstacle, wakeAt);

    private static bool IsBefore(NodeUpgrade one, NodeUpgrade other) =>
        (one.Metadata.CreationTimestamp, one.Metadata.Name).CompareTo((other.Metadata.CreationTimestamp, other.Metadata.Name)) < 0;
}
