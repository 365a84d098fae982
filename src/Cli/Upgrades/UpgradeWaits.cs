using Daytwo.Crds;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Status;

namespace Daytwo.Cli.Upgrades;

/// <summary>Why a new NodeUpgrade would not begin now, although its plan is sound.</summary>
internal static class UpgradeWaits
{
    public static IEnumerable<string> Of(ClusterObjects seen, string version, DateTimeOffset now)
    {
        if (OperatorState.Of(seen.Assess(now).Operator, seen.Deployments.Items.SingleOrDefault()).Concern is { } absent)
        {
            yield return absent.Problem;
        }

        if (UnmanagedObjects.Problem(seen, Kinds.NodeUpgrades.Type) is { } unmanaged)
        {
            yield return unmanaged;
        }

        foreach (var other in seen.NodeUpgrades.Items.Where(UpgradeGate.ComesFirst))
        {
            var advice = other.Spec.Version == version ? "'daytwo upgrade status' shows it" : "wait for it, or delete it";
            yield return $"NodeUpgrade {other.Metadata.Name} is unfinished, and comes first: {advice}";
        }
    }
}
