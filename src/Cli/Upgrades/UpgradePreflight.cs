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
        var messages = UpgradeObstacles.Of(ExpectedHosts.Of(spec, machines).All, now).Append(SpecChecks.MirrorFault(spec));
        return [.. messages.OfType<string>().Select(message => FromStatus(message, spec))];
    }

    /// <summary>The blockers in the status of a NodeUpgrade have no subject. One about a machine begins with its name.</summary>
    private static Blocker FromStatus(string message, ClusterSpec spec)
    {
        var first = message.Split(' ')[0];
        var name = first.TrimEnd(':');
        var isMachine = spec.Machines.Any(machine => machine.Name == name);
        return isMachine ? Blocker.On(name, message[first.Length..].TrimStart()) : new Blocker(message);
    }
}
