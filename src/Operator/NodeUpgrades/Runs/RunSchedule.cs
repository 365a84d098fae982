using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.NodeUpgrades.Runs;

/// <summary>When runs begin, and by when they should have succeeded.</summary>
public static class RunSchedule
{
    private static readonly TimeSpan LimitWithoutWindow = TimeSpan.FromDays(7);

    /// <summary>Null unless the upgrade repeats, and its last run is complete.</summary>
    public static DateTimeOffset? NextRunAt(NodeUpgradeSpec spec, NodeUpgradeStatus status) => RunAfter(spec, status.CompletedAt);

    /// <summary>Null unless the upgrade repeats.</summary>
    public static DateTimeOffset? RunAfter(NodeUpgradeSpec spec, DateTimeOffset? end) =>
        spec.Repeat == true ? Opening(spec.Window, end) : null;

    /// <summary>
    /// The end of the first whole window after the last success. Null when machines do not depend on the upgrade for their updates,
    /// and it can miss no window.
    /// </summary>
    public static DateTimeOffset? DueAt(NodeUpgrade upgrade)
    {
        var (spec, status) = (upgrade.Spec, upgrade.Status);
        if (upgrade.IsOver() || !(RunScope.CoversServers(spec) || CanMissWindow(upgrade)))
        {
            return null;
        }

        var since = new[] { status.CompletedAt, status.PreviousCompletedAt, upgrade.Metadata.CreationTimestamp }.Max();
        var soak = spec.Canary?.Soak ?? TimeSpan.Zero;
        if (spec.Window is not { } window || Opening(window, since) is not { } opens)
        {
            return since?.AddSafely(LimitWithoutWindow).AddSafely(soak);
        }

        // After a long soak, the other machines have their turn in a later window.
        var last = soak < window.Duration ? opens : Opening(window, opens.AddSafely(soak));
        return last?.AddSafely(window.Duration);
    }

    /// <summary>An upgrade that gets on may take several windows.</summary>
    private static bool CanMissWindow(NodeUpgrade upgrade)
    {
        var (spec, status) = (upgrade.Spec, upgrade.Status);
        var hasBegun = status.StartedAt is not null || status.Target != spec.Via?[0];
        return spec is { Window: not null, Paused: false } && (!hasBegun || HeldMachines.AreAllThatIsLeft(status));
    }

    private static DateTimeOffset? Opening(MaintenanceWindow? window, DateTimeOffset? after) =>
        window is not null && after is not null && CronSchedule.TryRead("spec.window", window.Schedule, window.TimeZone, out var cron, out _)
            ? cron.Next(after.Value)
            : null;
}
