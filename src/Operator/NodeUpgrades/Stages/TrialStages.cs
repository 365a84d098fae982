using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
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

    /// <summary>What an edit makes necessary during a trial waits until the trial has its next task.</summary>
    public static StageStep Watch(StageView view) =>
        TrialSteps.Next(view.Seen, view.Wall) is null ? Watching(view.Status.Trial!) : new StageStep.Done();

    /// <summary>Gives the load balancer its time between two tasks, on the way forward and back.</summary>
    public static void Continue(StageView view)
    {
        if (TrialSteps.Next(view.Seen, view.Wall) is { } next)
        {
            view.Work.Pause(_ => BalancerPause.Before(next.Spec.Trial!.Program, next.Host, view.Seen.Hosts));
        }
    }

    public static StageStep Undo(StageView view)
    {
        var step = During(TrialStage.Undoing, view);
        if (step is StageStep.Act { Effects: [MachineEffect.Order { Host: var host }] } && !CanTakeTask(host, view.Wall))
        {
            step = StageStep.WaitFor($"the undo waits: {MachineVisit.Obstacle(host, null, view.Wall)}");
        }

        return step.Alone();
    }

    /// <summary>Passes over silent machines. Their last report keeps the trial open, so they get their tasks when they are back.</summary>
    public static void ContinueUndo(StageView view)
    {
        foreach (var host in view.Seen.Hosts.Where(host => host.Status.Trial?.Programs is [_, ..] && host.Health(view.Wall).IsSilent))
        {
            var name = host.Metadata.Name;
            if (view.Seen.Tasks.FirstOrDefault(one => one.Metadata.Name == name) is not { } task)
            {
                view.Work.Release(name);
            }
            else if (task.Status.State is null)
            {
                view.Work.Take(name, new WorkerStep(new MachineEffect.Clear(task), "does not answer, so the others go first"));
            }
        }
    }

    /// <summary>It is never done: only a change of the spec begins another trial.</summary>
    public static StageStep Rest(StageView view) => Watching(view.Status.Trial!).Alone();

    private static bool CanTakeTask(Host host, DateTimeOffset wall) => !host.Spec.Paused && !host.Health(wall).IsSilent;

    private static StageStep During(TrialStage stage, StageView view)
    {
        if (view.Status.Trial is not { } trial || trial.Stage != stage)
        {
            return new StageStep.Done();
        }

        return TrialSteps.Next(view.Seen, view.Wall) is { } order ? StageStep.Do(order).Alone() : Watching(trial);
    }

    private static StageStep.Watch Watching(UpgradeTrial trial) => new(new GateHold(TrialText.Of(trial)));
}
