using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Trials;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>The order of an upgrade, for one release. With <c>spec.via</c>, <see cref="UpgradeRoute"/> repeats it for each.</summary>
public static class UpgradeStages
{
    public static IReadOnlyList<Stage> Undo { get; } =
    [
        new(UpgradePhase.Undoing, TrialStages.Undo),
        new(UpgradePhase.Undone, TrialStages.Rest),
    ];

    /// <remarks>The status only keeps the stages of what has begun, when an edit has taken their field from the spec.</remarks>
    public static IReadOnlyList<Stage> Forward(NodeUpgrade upgrade)
    {
        var (spec, status) = (upgrade.Spec, upgrade.Status);
        var hasTrial = spec.Trial is not null || TrialCourse.IsOpen(status.Trial);
        // What an edit makes necessary during a trial is done before the commit, and the phase stays that of the trial.
        var isOnTrial = status.Trial?.Stage is TrialStage.Running or TrialStage.Committing;
        var coversServers = RunScope.CoversServers(spec);
        var lastPhase = coversServers ? UpgradePhase.Servers : UpgradePhase.Workers;
        (bool IsWanted, Stage Stage)[] stages =
        [
            (RunScope.IsTested(spec), new(isOnTrial ? null : UpgradePhase.Checking, RunChecks.Next)),
            (spec.Version.Length > 0, new(UpgradePhase.Checking, SettingsGate.Next)),
            (true, new(null, BackupGate.Next)),
            (status.Target is not null, new(null, ControlPlaneStages.Migrate)),
            (spec.Rehearse == true || status.Phase == UpgradePhase.Rehearsing,
                new(isOnTrial ? null : UpgradePhase.Rehearsing, RehearsalGate.Next)),
            (hasTrial, new(UpgradePhase.ControlPlane, TrialStages.Begin)),
            (hasTrial, new(UpgradePhase.Trial, TrialStages.Run)),
            (hasTrial, new(UpgradePhase.Committing, TrialStages.Commit)),
            (spec.Version.Length > 0 || spec.Etcd is not null,
                new(UpgradePhase.ControlPlane, ControlPlaneStages.Programs) { Programs = plan => plan.ControlPlane }),
            // Workers can begin from here on, so what must precede all of them goes above.
            (RunScope.HasRun(spec), new(null, MachineStages.Retry)),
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

        if (view.Plan.Stopped is { } stopped)
        {
            return new StageStep.Watch(new(stopped));
        }

        if (view.Working.Count > 0 || view.Failure is not null)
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
