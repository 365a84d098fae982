using System.Text.Json.Serialization;
using Daytwo.AgentApi.Upgrades;
using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;

namespace Daytwo.Status;

/// <summary>What <c>daytwo status</c> reports about one NodeUpgrade.</summary>
public sealed record UpgradeState(string Name, string Version, int Upgraded, int Hosts, bool Complete)
{
    /// <summary>What needs a person; null when nothing does.</summary>
    public string? Problem => Concern?.Problem;

    public bool Good => Problem is null;

    [JsonIgnore]
    public Concern? Concern { get; private init; }

    /// <summary>Of an upgrade that repeats, between two runs.</summary>
    public DateTimeOffset? NextRunAt { get; init; }

    public UpgradeTrial? Trial { get; init; }

    /// <inheritdoc cref="RunScope.Goal(NodeUpgradeSpec)"/>
    [JsonIgnore]
    public string Goal { get; init; } = "";

    /// <param name="others">Whether another upgrade is under way, for which this one waits by itself.</param>
    public static UpgradeState Of(NodeUpgrade upgrade, bool others, IReadOnlyList<Host> hosts, DateTimeOffset now)
    {
        var status = upgrade.Status;
        return new UpgradeState(upgrade.Metadata.Name, upgrade.Spec.Version, status.Upgraded ?? 0, status.Hosts ?? 0, upgrade.IsComplete())
        {
            Concern = NeedsPerson.ToLook(upgrade, others, hosts, now) is { } need ? ConcernOf(upgrade.Metadata.Name, need) : null,
            Goal = RunScope.Goal(upgrade),
            Trial = status.Trial,
            NextRunAt = RunSchedule.NextRunAt(upgrade.Spec, status),
        };
    }

    private static Concern ConcernOf(string name, UpgradeNeed need) =>
        Concern.Described(nameof(NodeUpgrade), name, need.Finding) with
        {
            Since = need.Since,
            Quotes = need.Quotes,
            Machines = need.Machines,
        };
}
