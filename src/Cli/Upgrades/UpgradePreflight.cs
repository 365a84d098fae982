using Daytwo.Blockers;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Hosts;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Cli.Upgrades;

/// <summary>The checks of a NodeUpgrade, for machines that need no agent yet.</summary>
internal static class UpgradePreflight
{
    /// <returns>What blocks an upgrade to any release, each with its remedy.</returns>
    public static IReadOnlyList<Blocker> Obstacles(ClusterSpec spec, IReadOnlyList<AdoptedMachine> machines)
    {
        // By the earliest clock, no report is overdue.
        var now = machines.Select(machine => machine.Facts.Time).DefaultIfEmpty().Min();
        // Without their names for spec.acknowledge, equal findings of several checks are reported once.
        var obstacles = UpgradeObstacles.Of(ExpectedHosts.Of(spec, machines).All, now).Select(blocker => blocker with { Reason = null });
        return SpecChecks.MirrorFault(spec) is { } fault ? [.. obstacles, new Blocker(fault)] : [.. obstacles];
    }
}
