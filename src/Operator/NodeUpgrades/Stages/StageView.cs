using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>What the stages of one decision look at.</summary>
/// <param name="failure">What has stopped the upgrade before this decision; null when nothing has.</param>
public sealed class StageView(UpgradeSeen seen, UpgradeFailure? failure, DateTimeOffset wall)
{
    public UpgradeSeen Seen => seen;

    public UpgradePlan Plan { get; } = UpgradePlan.Of(seen.Upgrade.Spec, seen.Hosts, seen.Upgrade.Status.Run);

    public NodeUpgradeSpec Spec => seen.Upgrade.Spec;

    public NodeUpgradeStatus Status => seen.Upgrade.Status;

    public DateTimeOffset Wall => wall;

    public MachineWork Work { get; } = new(seen, failure, wall);

    public IReadOnlyList<HeldMachine> Held => field ??= HeldMachines.Of(seen, Plan);

    public MachineTurns Turns => field ??= new MachineTurns(this);

    /// <summary>The machine whose part of the control plane changes next; null when none does.</summary>
    public Host? NextInControlPlane => TrialSteps.Next(seen, wall)?.Host ?? (Plan.ControlPlane is [var next, ..] ? next.Host : null);

    public bool IsCoreDnsDue => Spec.CoreDNS is not null && Spec.CoreDNS != Status.CoreDNS;

    /// <summary>A stage that only prepares changes is done when this is false.</summary>
    public bool HasChangesAhead => NextInControlPlane is not null || Turns.Due.Count > 0 || IsCoreDnsDue;
}
