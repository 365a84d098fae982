using Daytwo.Blockers;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>Where an upgrade is, and what it begins next.</summary>
internal sealed record UpgradeProgress(UpgradePhase Phase, StageStep Step)
{
    public IReadOnlyList<MachineEffect> Effects => Step is StageStep.Act act ? act.Effects : [];

    public GateHold? Hold => Step switch
    {
        StageStep.Wait wait => wait.Hold,
        StageStep.Watch watch => watch.Hold,
        _ => null,
    };

    /// <summary>Goes through the stages once. Each continues its machines, and the first that is not done gives the step.</summary>
    /// <param name="blockers">What a person has to see to before the upgrade goes on.</param>
    public static UpgradeProgress Of(StageView view, IReadOnlyList<Blocker> blockers)
    {
        RunningTasks.Follow(view);
        var stages = UpgradeStages.Of(view.Seen.Upgrade);
        StageStep? step = null;
        UpgradePhase? phase = null;
        foreach (var stage in stages)
        {
            stage.Continue?.Invoke(view, phase is null);
            if (phase is null && stage.Next(view) is not StageStep.Done and var next)
            {
                step ??= next;
                phase = stage.Phase;
            }
        }

        if (step is null)
        {
            return new UpgradeProgress(UpgradePhase.Complete, new StageStep.Done());
        }

        phase ??= stages.Last(stage => stage.Phase is not null).Phase;
        return new UpgradeProgress(phase!.Value, UpgradeGate.Admit(view, step, blockers));
    }
}
