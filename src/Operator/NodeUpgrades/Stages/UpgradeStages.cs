using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>The order of an upgrade, for one release. With <c>spec.via</c>, <see cref="UpgradeRoute"/> repeats it for each.</summary>
public static class UpgradeStages
{
    /// <remarks>A trial that has begun keeps its stages when an edit takes its field from the spec, and so does a rehearsal.</remarks>
    public static IReadOnlyList<Stage> Of(NodeUpgrade upgrade)
    {
        var (spec, trial) = (upgrade.Spec, upgrade.Status.Trial);
        var hasTrial = spec.Trial is not null || TrialCourse.IsOpen(trial);
        // What an edit makes necessary during a trial shows the phase of the trial.
        UpgradePhase? onTrial = trial?.Stage switch
        {
            TrialStage.Running => UpgradePhase.Trial,
            TrialStage.Committing => UpgradePhase.Committing,
            _ => null,
        };
        var lastPhase = RunScope.CoversServers(spec) ? UpgradePhase.Servers : UpgradePhase.Workers;
        (bool IsWanted, Stage Stage)[] stages =
        [
            (trial?.Stage == TrialStage.Undoing,
                new(UpgradePhase.Undoing, TrialStages.Undo) { Continue = (view, _) => TrialStages.ContinueUndo(view) }),
            (trial?.Stage == TrialStage.Undone, new(UpgradePhase.Undone, TrialStages.Rest)),
            (onTrial is not null, new(onTrial, TrialStages.Watch)),
            (RunScope.IsTested(spec), new(onTrial ?? UpgradePhase.Checking, RunChecks.Next)),
            (spec.Version.Length > 0, new(UpgradePhase.Checking, SettingsGate.Next)),
            (true, new(null, BackupGate.Next)),
            (upgrade.Status.Target is not null, new(null, ControlPlaneStages.Migrate)),
            (true, new(onTrial ?? UpgradePhase.Rehearsing, RehearsalGate.Next)),
            (hasTrial, new(UpgradePhase.ControlPlane, TrialStages.Begin) { Continue = (view, _) => TrialStages.Continue(view) }),
            (hasTrial, new(UpgradePhase.Trial, TrialStages.Run)),
            (hasTrial, new(UpgradePhase.Committing, TrialStages.Commit)),
            (RunScope.CoversControlPlane(spec), new(UpgradePhase.ControlPlane, ControlPlaneStages.Programs)
            {
                Continue = (view, _) => ControlPlaneStages.ContinuePrograms(view),
                Programs = plan => plan.ControlPlane,
            }),
            // Workers go on from here, so what must precede all of them goes above, with a phase.
            (true, new(null, UnfinishedTurns.Next) { Continue = UnfinishedTurns.Continue }),
            (spec.Canary is not null, new(null, CanaryStage.Next)),
            (true, new(UpgradePhase.Workers, MachineStages.Workers) { Programs = plan => plan.WorkerParts }),
            (true, new(lastPhase, MachineStages.Servers)),
            (spec.CoreDNS is not null, new(lastPhase, ControlPlaneStages.CoreDns)),
            (true, new(lastPhase, Confirm)),
            (true, new(lastPhase, HeldMachines.Next)),
        ];
        return [.. stages.Where(row => row.IsWanted).Select(row => row.Stage)];
    }

    /// <summary>The other stages find nothing to do also on machines that nobody knows anything about.</summary>
    private static StageStep Confirm(StageView view)
    {
        if (UpgradeGate.PlanHold(view) is { } hold)
        {
            return new StageStep.Watch(hold);
        }

        if (view.Plan.Stopped?.ToString() is { } stopped)
        {
            return new StageStep.Watch(new(stopped));
        }

        if (view.Work.Names.Count > 0 || view.Work.Failure is not null)
        {
            return new StageStep.Watch();
        }

        return (Contradiction(view) ?? LeftOutAfterFailure(view)) is { } doubt ? new StageStep.Watch(new(doubt)) : new StageStep.Done();
    }

    /// <summary>A report may be older than a kubelet that somebody has exchanged. Its Node knows sooner.</summary>
    private static string? Contradiction(StageView view) => (
        from host in view.Plan.Hosts
        join node in view.Seen.Nodes on host.Metadata.Name equals node.Metadata.Name
        let reported = RunScope.Parse("v" + host.Program("kubelet")?.Version)
        let shown = node.Status is { Ready: true } status ? RunScope.Parse(status.NodeInfo?.KubeletVersion) : null
        where reported is not null && reported == view.Plan.Target && shown is not null && shown != reported
        select $"the agent of {host.Metadata.Name} reports kubelet v{reported}, and its Node v{shown}").FirstOrDefault();

    private static string? LeftOutAfterFailure(StageView view) =>
        RetriedFailures.Of(view)?.FirstOrDefault(failure => view.Spec.Hosts?.Contains(failure.Host) == false) is { Host: var name }
            ? $"spec.hosts leaves out {name}, which may be half upgraded: add it, or to leave it so, delete and create this NodeUpgrade again"
            : null;
}
