using Daytwo.Crds.Upgrades;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>What a stage looks at.</summary>
/// <param name="working">The machines that have begun.</param>
public sealed class StageView(UpgradeSeen seen, UpgradePlan plan, IReadOnlyCollection<string> working, DateTimeOffset wall)
{
    public UpgradeSeen Seen => seen;

    public UpgradePlan Plan => plan;

    public NodeUpgradeSpec Spec => seen.Upgrade.Spec;

    public NodeUpgradeStatus Status => seen.Upgrade.Status;

    public IReadOnlyCollection<string> Working => working;

    public DateTimeOffset Wall => wall;

    /// <summary>What has stopped the upgrade; null when nothing has.</summary>
    public UpgradeFailure? Failure { get; init; }

    public IReadOnlyList<HeldMachine> Held => field ??= HeldMachines.Of(seen, plan);

    public MachineTurns Turns => field ??= new MachineTurns(this);

    /// <summary>For a step on the control plane, beside which no other machine may be at work.</summary>
    public StageStep Alone(StageStep step) => working.Count > 0 ? new StageStep.Wait { Machine = step.Machine } : step;
}
