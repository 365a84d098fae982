using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Leads an upgrade through the releases of <c>spec.via</c>. All other decisions see only the one whose turn it is.</summary>
public static class UpgradeRoute
{
    /// <summary>In <c>spec.acknowledge</c>: stored objects are not written again.</summary>
    public const string SkipMigration = "StoredObjects";

    /// <summary>The upgrade as if it were only for the release whose turn it is.</summary>
    public static NodeUpgrade Current(NodeUpgrade upgrade, IReadOnlyList<Host> hosts)
    {
        var (spec, status) = (upgrade.Spec, upgrade.Status);
        if (spec.Via is not { } via || Gap(spec) is not null)
        {
            return upgrade with { Status = status with { Target = null } };
        }

        // After a restore the machines may be ahead of the status, or behind it.
        var reached = hosts.Max(host => MinorOf("v" + host.Program("kube-apiserver")?.Version));
        var lowest = MinorOf(status.Target) == reached + 1 ? reached + 1 : reached;
        var target = via.FirstOrDefault(release => !(MinorOf(release) < (lowest ?? MinorOf(status.Target))), spec.Version);
        spec = target == spec.Version ? spec : spec with { Version = target, CoreDNS = null };
        return upgrade with { Spec = spec with { Via = null }, Status = status with { Target = target } };
    }

    /// <summary>For an upgrade whose machines are done with the current release. Blockers, backup and canary count anew.</summary>
    /// <returns>Null when that was the last one.</returns>
    public static NodeUpgradeStatus? Next(NodeUpgradeSpec whole, NodeUpgradeStatus status) =>
        After(whole, status) is [var next, ..]
            ? status with
            {
                Target = next,
                StartedAt = null,
                BegunFor = "",
                Parts = null,
                Working = null,
                CanaryDoneAt = null,
                StandIn = null,
                OthersDoneAt = null,
                Trial = null,
                Run = null,
            }
            : null;

    /// <summary>The releases that follow the one whose turn it is.</summary>
    public static string[] After(NodeUpgradeSpec whole, NodeUpgradeStatus status) =>
        [.. whole.Via?.Append(whole.Version).Where(release => MinorOf(release) > MinorOf(status.Target)) ?? []];

    /// <returns>Null when the releases follow each other.</returns>
    public static string? Gap(NodeUpgradeSpec spec) => (spec.Via ?? [])
        .Zip([.. (spec.Via ?? []).Skip(1), spec.Version])
        .Where(pair => MinorOf(pair.First) + 1 != MinorOf(pair.Second))
        .Select(pair => $"spec.via: {pair.Second} cannot follow {pair.First}. Name one release of each minor version before {spec.Version}, oldest first")
        .FirstOrDefault();

    /// <summary>Only while all apiservers have the release before, and are committed to it.</summary>
    public static bool NeedsMigration(UpgradeSeen seen) =>
        seen.Upgrade is { Status: { Target: { } target } status, Spec: var spec }
        && status.MigratedFor != target
        && spec.Acknowledge?.Contains(SkipMigration) != true
        && seen.Hosts.Max(host => MinorOf("v" + host.Program("kube-apiserver")?.Version)) < MinorOf(target);

    private static int? MinorOf(string? release) => RunScope.Parse(release) is { } version ? UpgradePlan.Minor(version) : null;
}
