using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades.Runs;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>What an upgrade costs its cluster: time, and requests that fail.</summary>
internal static class UpgradeReport
{
    /// <summary>The status is not written for every few requests.</summary>
    private const long ProbeStep = 250;

    /// <summary>Not during a downtime that the owner has accepted, nor during the days that a repeating upgrade may wait.</summary>
    public static bool IsProbed(UpgradeSeen seen)
    {
        var (spec, status) = (seen.Upgrade.Spec, seen.Upgrade.Status);
        var atWork = seen.Tasks.Select(task => task.Metadata.Name).Concat(status.Working?.Select(host => host.Name) ?? []);
        return (status.StartedAt ?? status.Trial?.StartedAt) is not null
            && status.Trial?.Stage != TrialStage.Undone
            // Requests that a restore has cost say nothing about the release.
            && RestoreHold.Of(seen.Hosts) is null
            && !atWork.Any(host => Servers.MayBeDown(spec, host))
            && (spec.Repeat != true || Operations.IsReconciling(status.Conditions));
    }

    public static UpgradeProbe? Probe(UpgradeSeen seen, bool isDone)
    {
        var (before, now) = (seen.Upgrade.Status.Probe, seen.Probe);
        if (now is null || before is not { Requests: > 0 } || isDone)
        {
            return now ?? before;
        }

        var hasNews = (now.Failed, now.Message, now.Restarts) != (before.Failed, before.Message, before.Restarts);
        return hasNews || now.Requests >= before.Requests + ProbeStep ? now : before;
    }

    /// <returns>Null as long as no more requests have failed than the owner accepts.</returns>
    public static UpgradeFailure? TooManyFaults(UpgradeSeen seen) =>
        seen.Probe is { } probe && probe.Failed > seen.Upgrade.Spec.MaxFailedRequests
            ? seen.Failure(
                (seen.Hosts.FirstOrDefault(host => host.Status.Role == HostRole.Balancer) ?? seen.Hosts[0]).Metadata.Name,
                $"{probe.Failed} of {probe.Requests} requests failed ({probe.LastFault}), and spec.maxFailedRequests allows {seen.Upgrade.Spec.MaxFailedRequests}")
            : null;

    /// <summary>The parts so far: one ends when the next begins.</summary>
    public static IReadOnlyList<UpgradePart> Parts(IReadOnlyList<UpgradePart> before, UpgradePhase phase, DateTimeOffset wall)
    {
        var parts = before.Select(part => part.Name == phase || part.Seconds is not null
            ? part
            : part with { Seconds = (long)(wall - part.StartedAt).TotalSeconds });
        return phase is UpgradePhase.Complete or UpgradePhase.Undone || before.Any(part => part.Name == phase)
            ? [.. parts]
            : [.. parts, new UpgradePart { Name = phase, StartedAt = ApiTime.Of(wall) }];
    }
}
