using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>Where an upgrade is. The first stage that is not done gives the phase, the effects and the message.</summary>
internal sealed record UpgradeProgress(UpgradePhase Phase, StageStep Step)
{
    public IReadOnlyList<MachineEffect> Effects => Step is StageStep.Act act ? act.Effects : [];

    public GateHold? Hold => Step switch
    {
        StageStep.Wait wait => wait.Hold,
        StageStep.Watch watch => watch.Hold,
        _ => null,
    };

    /// <param name="blockers">What a person has to see to before the upgrade goes on.</param>
    public static UpgradeProgress Of(StageView view, IReadOnlyList<UpgradeBlocker> blockers)
    {
        var progress = FirstUnfinished(view);
        if (view.Failure is not null)
        {
            return progress with { Step = new StageStep.Failed() };
        }

        // An undo waits for no window, pause or other operation, and least of all for a healthy control plane.
        if (progress.Step is StageStep.Done || TrialCourse.GoesBack(view.Status.Trial))
        {
            return progress;
        }

        return UpgradeGate.Hold(view, progress.Step, blockers) is { } hold ? progress with { Step = new StageStep.Wait(hold) } : progress;
    }

    /// <summary>The phase of the first stage that is not done, whatever holds it up.</summary>
    public static UpgradePhase PhaseOf(StageView view) => FirstUnfinished(view).Phase;

    /// <summary>Whether all stages before those of workers and servers are done.</summary>
    public static bool HasReachedMachines(StageView view) =>
        PhaseOf(view) is UpgradePhase.Workers or UpgradePhase.Servers or UpgradePhase.Complete;

    private static UpgradeProgress FirstUnfinished(StageView view)
    {
        var stages = TrialCourse.GoesBack(view.Status.Trial) ? UpgradeStages.Undo : UpgradeStages.Forward(view.Seen.Upgrade);
        var left = stages.Select(stage => new Unfinished(stage.Phase, stage.Next(view))).Where(one => one.Step is not StageStep.Done)
            .ToArray();
        if (left.FirstOrDefault(stage => stage.Phase is not null) is not { Phase: { } phase } named)
        {
            return new UpgradeProgress(UpgradePhase.Complete, new StageStep.Done());
        }

        var step = named.Step is StageStep.Watch ? named.Step : left[0].Step;
        // Nothing is prepared for a machine that could not take its turn afterwards.
        var machine = left.Select(stage => stage.Step.Machine).FirstOrDefault(host => host is not null);
        return new UpgradeProgress(phase, step with { Machine = machine });
    }

    private sealed record Unfinished(UpgradePhase? Phase, StageStep Step);
}
