using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>The stages of a trial. <see cref="TrialCourse"/> has read from the machines which one has its turn.</summary>
internal static class TrialStages
{
    public static StageStep Begin(StageView view) => During(TrialStage.Starting, view);

    public static StageStep Run(StageView view) => During(TrialStage.Running, view);

    public static StageStep Commit(StageView view) => During(TrialStage.Committing, view);

    public static StageStep Undo(StageView view)
    {
        var step = During(TrialStage.Undoing, view);
        if (step is StageStep.Done)
        {
            return step;
        }

        if (step is StageStep.Act { Machine: { } host } && (host.Spec.Paused || host.Health(view.Wall).IsSilent))
        {
            return StageStep.WaitFor($"the undo waits: {MachineVisit.Obstacle(host, null, view.Wall)}");
        }

        return view.Alone(step);
    }

    /// <summary>It is never done: only a change of the spec begins another trial.</summary>
    public static StageStep Rest(StageView view) => view.Alone(Watching(view.Status.Trial!));

    private static StageStep During(TrialStage stage, StageView view)
    {
        if (view.Status.Trial is not { } trial || trial.Stage != stage)
        {
            return new StageStep.Done();
        }

        return TrialSteps.Next(view.Seen, view.Wall) is { } order
            ? view.Alone(StageStep.Do(order) with { Machine = order.Host })
            : Watching(trial);
    }

    private static StageStep.Watch Watching(UpgradeTrial trial) => new(new GateHold(TrialText.Of(trial)));
}
