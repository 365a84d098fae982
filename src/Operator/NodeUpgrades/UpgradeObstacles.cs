using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>What on the machines blocks an upgrade to any release: the blockers of the smallest one, to the next patch release.</summary>
public static class UpgradeObstacles
{
    /// <remarks>Pods and their budgets are not looked at.</remarks>
    public static IReadOnlyList<Blocker> Of(IReadOnlyList<Host> hosts, DateTimeOffset wall)
    {
        var newest = hosts.SelectMany(host => host.Status.Programs ?? [])
            .Where(program => program.Name == "kube-apiserver")
            .Max(program => Version.TryParse(program.Version, out var release) ? release : null);
        if (newest is null)
        {
            return [new("no kube-apiserver runs and names its release", "start it, and check what 'kube-apiserver --version' prints")];
        }

        var spec = new NodeUpgradeSpec { Version = $"v{newest.Major}.{newest.Minor}.{newest.Build + 1}" };
        var forecast = UpgradeForecast.Of(spec, hosts, new ClusterLoad([], [], []), wall);
        return [.. forecast.Blockers.Append(UpgradePlan.Of(spec, hosts).Stopped).OfType<Blocker>()];
    }
}
