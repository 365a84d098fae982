using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Keeps the failures that no longer stop an upgrade, until their machines are done. An edit is no cure.</summary>
internal static class RetriedFailures
{
    /// <returns>Null when there are none.</returns>
    public static IReadOnlyList<UpgradeFailure>? Of(StageView view)
    {
        if (TrialCourse.GoesBack(view.Status.Trial))
        {
            return null;
        }

        var failures = (view.Status.Retrying ?? []).Prepend(view.Status.Failure).OfType<UpgradeFailure>()
            .DistinctBy(failure => failure.Host)
            .Where(failure => failure.Host != view.Work.Failure?.Host && HasWorkLeft(view, failure.Host))
            .OrderBy(failure => failure.Host, StringComparer.Ordinal)
            .ToArray();
        return failures.Length > 0 ? failures : null;
    }

    private static bool HasWorkLeft(StageView view, string name)
    {
        if (view.Seen.HostNamed(name) is not { } machine)
        {
            return false;
        }

        // Without a plan, nothing shows that the machine is done.
        if (view.Plan.Refusal is not null || view.Seen.ClusterUnknown is not null || view.Work.Has(name))
        {
            return true;
        }

        if (view.Spec.Hosts?.Contains(name) == false)
        {
            var own = UpgradePlan.Of(view.Spec with { Hosts = [name] }, view.Seen.Hosts, view.Status.Run);
            if (own.ControlPlane.Count + own.WorkerParts.Count > 0)
            {
                return true;
            }
        }

        var outdated = view.Plan.ControlPlane.Select(part => part.Host).Concat(view.Plan.Visits)
            .Select(host => host.Metadata.Name).ToArray();
        var isCoreDnsNext = outdated.Length == 0 && view.IsCoreDnsDue;
        return outdated.Contains(name) || (isCoreDnsNext && machine.Status.Role == HostRole.Controller);
    }
}
