using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Says what of the stored status still holds after an edit of the spec.</summary>
internal static class UpgradeEdits
{
    /// <summary>The status to decide from. An edit begins another upgrade, unless the control plane is still half way.</summary>
    public static NodeUpgradeStatus Refresh(NodeUpgrade upgrade)
    {
        var (status, releases) = (upgrade.Status, BackupGate.Releases(upgrade.Spec));
        if (status.BegunFor is null)
        {
            // An earlier release of Daytwo did not note it.
            return status with { BegunFor = status is { StartedAt: not null, CompletedAt: null } ? releases : "" };
        }

        if (status.BegunFor.Length == 0 || status.BegunFor == releases)
        {
            return status;
        }

        // The machines cannot say it: the edit has replaced the releases and the hosts that they would be compared with.
        var wasDone = status.CompletedAt is not null || status.Phase is UpgradePhase.Workers or UpgradePhase.Servers;
        return status with { BegunFor = wasDone ? "" : releases };
    }

    /// <summary>A failure stands until its machine is replaced, or a new spec asks for another try. A paused spec asks for none.</summary>
    public static UpgradeFailure? StandingFailure(UpgradeSeen seen)
    {
        var status = seen.Upgrade.Status;
        var isRetry = status.Failure?.Generation != seen.Upgrade.Metadata.Generation && !seen.Upgrade.Spec.Paused;
        if (status.Failure is not { } failure || isRetry)
        {
            return null;
        }

        // The package that has cost this machine would cost the next one, too.
        if (seen.Upgrade.Spec.System is not null)
        {
            return failure;
        }

        var ready = status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.Ready, Reason: "MachineFailed" });
        return TaskFollower.IsReplaced(failure.Host, ready?.LastTransitionTime, seen.Hosts) ? null : failure;
    }
}
