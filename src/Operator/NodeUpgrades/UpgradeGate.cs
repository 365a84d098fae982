using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Lets further machines begin, if they may.</summary>
internal static class UpgradeGate
{
    /// <summary>What runs in the cluster is looked at again so often before an upgrade begins.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(30);

    /// <param name="blockers">What a person has to see to before the upgrade begins.</param>
    /// <param name="isWorking">Whether some machine has begun.</param>
    /// <returns>What they do first; or what keeps them, and when that may change.</returns>
    public static (IReadOnlyList<UpgradeEffect> Effects, string? Obstacle, DateTimeOffset? WakeAt) Next(
        UpgradeSeen seen, UpgradePlan plan, IReadOnlyList<UpgradeBlocker> blockers, bool isWorking, DateTimeOffset wall)
    {
        var (upgrade, spec) = (seen.Upgrade, seen.Upgrade.Spec);
        if (seen.ClusterUnknown is { } why)
        {
            return ([], why, wall + HostReader.MaxAge);
        }

        if (plan.Refusal is { } refusal)
        {
            return ([], refusal, null);
        }

        // What it runs is unknown, and may be older than everything else.
        if (seen.Hosts.FirstOrDefault(host => host.Status.ReportedAt is null) is { } unknown)
        {
            return ([], HostOrders.Trouble(unknown, wall), null);
        }

        if (plan.ControlPlane.Count + plan.Workers.Count == 0)
        {
            return ([], plan.Stopped, null);
        }

        if (seen.Others.FirstOrDefault(other => !UpgradeDecisions.IsComplete(other) && IsBefore(other, upgrade)) is { } earlier)
        {
            return ([], $"NodeUpgrade {earlier.Metadata.Name} comes first: wait for it, or delete it", null);
        }

        if (spec.Paused)
        {
            return ([], "spec.paused is true", null);
        }

        if (blockers is [var blocker, ..])
        {
            var more = blockers.Count == 1 ? "" : $" (and {blockers.Count - 1} more in status.blockers)";
            return ([], $"{blocker.Message}{more}. To start anyway, add '{blocker.Name}' to spec.acknowledge", wall + PollInterval);
        }

        if (WindowState.Of(spec.Window, wall) is { IsOpen: false } closed)
        {
            return ([], closed.Problem ?? $"the window opens at {closed.ChangesAt:yyyy-MM-dd'T'HH:mm:ss'Z'}", closed.ChangesAt);
        }

        var controllers = seen.Hosts.Where(host => host.Status.Role == HostRole.Controller);
        if (controllers.Select(host => HostOrders.Trouble(host, wall)).FirstOrDefault(trouble => trouble is not null) is { } unfit)
        {
            return ([], unfit, wall + HostOrders.ReportTimeout);
        }

        var backup = upgrade.Status.StartedAt is null ? BackupGate.Of(seen, wall) : default;
        if (backup != default)
        {
            return (backup.Effect is null ? [] : [backup.Effect], backup.Obstacle, null);
        }

        if (plan.ControlPlane is [var next, ..])
        {
            return (isWorking ? [] : [new UpgradeEffect.Order(next.Host, next.Order)], null, null);
        }

        return NextWorkers.Of(seen, plan, wall);
    }

    private static bool IsBefore(NodeUpgrade one, NodeUpgrade other) =>
        (one.Metadata.CreationTimestamp, one.Metadata.Name).CompareTo((other.Metadata.CreationTimestamp, other.Metadata.Name)) < 0;
}
