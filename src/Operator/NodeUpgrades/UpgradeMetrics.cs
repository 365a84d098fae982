using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Metrics;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>How far upgrades are, and whether they need a person to go on.</summary>
internal sealed class UpgradeMetrics(MetricsRegistry registry)
{
    private readonly ObjectGauge _stopped = new(
        registry, "daytwo_nodeupgrade_stopped", "Whether the upgrade has stopped because a machine failed: 1 or 0.");

    private readonly ObjectGauge _blocked = new(
        registry, "daytwo_nodeupgrade_blocked", "Whether the upgrade is blocked by something that may need a person: 1 or 0.");

    private readonly ObjectGauge _due = new(
        registry, "daytwo_nodeupgrade_due_timestamp_seconds", "By when a run with spec.system or a window should have succeeded.");

    private readonly ObjectGauge _trialEnd = new(
        registry, "daytwo_nodeupgrade_trial_end_timestamp_seconds", "When the running trial is committed by itself.");

    private readonly ObjectGauge _undone = new(
        registry, "daytwo_nodeupgrade_trial_failed", "Whether Daytwo undoes the trial by itself, or has done so: 1 or 0.");

    private readonly ObjectGauge _hosts = new(registry, "daytwo_nodeupgrade_hosts", "Machines that the upgrade is for.");
    private readonly ObjectGauge _upgraded = new(registry, "daytwo_nodeupgrade_hosts_upgraded", "Those of them that run the release.");

    /// <summary>Call it with every status that was read or written, so that metrics and conditions agree.</summary>
    public void Show(UpgradeSeen seen, NodeUpgradeStatus status)
    {
        var (name, spec) = (seen.Upgrade.Metadata.Name, seen.Upgrade.Spec);
        // A pause is deliberate, and waiting for a window or another upgrade needs no attention.
        var opens = spec.Window is not null
            || UpgradeGate.Earlier(seen) is not null
            || seen.Others.Any(other => other.Status.Working is [_, ..]);
        var waits = status is { Failure: null, StartedAt: null, Phase: not (UpgradePhase.Trial or UpgradePhase.Undone) } && !spec.Paused
            && status.Conditions?.Any(condition => condition is { Type: ConditionTypes.Ready, Status: ConditionStatus.False }) == true;
        _stopped.Set(name, status.Failure is not null);
        var isBlocked = waits && (status.Blockers is [_, ..] || status.Run?.Obstacle is not null || !opens);
        var isStuck = status is { StartedAt: not null, Blockers: not null, Failure: null } || HeldMachines.AreAllThatIsLeft(status);
        _blocked.Set(name, isBlocked || (!spec.Paused && (isStuck || RehearsalGate.HasFailed(spec, status))));
        _due.Set(name, RunSchedule.DueAt(seen.Upgrade with { Status = status })?.ToUnixTimeSeconds());
        _trialEnd.Set(name, status.Trial?.EndsAt?.ToUnixTimeSeconds());
        _undone.Set(name, status.Trial?.Fault is not null);
        _hosts.Set(name, status.Hosts);
        _upgraded.Set(name, status.Upgraded);
    }

    /// <summary>The upgrade is gone.</summary>
    public void Forget(string name)
    {
        foreach (var gauge in (ObjectGauge[])[_stopped, _blocked, _due, _trialEnd, _undone, _hosts, _upgraded])
        {
            gauge.Remove(name);
        }
    }
}
