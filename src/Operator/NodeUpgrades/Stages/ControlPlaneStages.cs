using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Operator.RestoreDrills;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>The stages that give one task at a time to a machine of the control plane.</summary>
internal static class ControlPlaneStages
{
    public static StageStep Migrate(StageView view) => UpgradeRoute.NeedsMigration(view.Seen) && view.HasChangesAhead
        ? OnAnyController(view, new HostTaskSpec { MigrateFor = view.Spec.Version })
        : new StageStep.Done();

    public static StageStep Programs(StageView view) => view.Plan.ControlPlane is [var next, ..]
        ? StageStep.Do(new MachineEffect.Order(next.Host, next.Order)).Alone()
        : new StageStep.Done();

    /// <summary>Gives the load balancer its time, and repeats an upgrade that the machine's report does not show.</summary>
    public static void ContinuePrograms(StageView view)
    {
        var (work, plan) = (view.Work, view.Plan);
        // A trial changes programs in its own order, and so has its own pauses.
        if (plan.ControlPlane is [var next, ..] && !TrialCourse.IsOpen(view.Status.Trial))
        {
            work.Pause(host => BalancerPause.Between(host, next, view.Seen.Hosts));
        }

        foreach (var host in work.Idle)
        {
            if (plan.Unchanged(host) is not { } part || !plan.ControlPlane.Contains(part))
            {
                continue;
            }

            work.LimitAttempts(host, part);
            if (work.Failure is null)
            {
                work.Take(host, new WorkerStep(new MachineEffect.Order(part.Host, part.Order), $"upgrades {part.Program} again"));
            }
        }
    }

    public static StageStep CoreDns(StageView view) =>
        view.IsCoreDnsDue ? OnAnyController(view, new HostTaskSpec { CoreDNS = view.Spec.CoreDNS }) : new StageStep.Done();

    private static StageStep OnAnyController(StageView view, HostTaskSpec task)
    {
        var controllers = view.Seen.Hosts.Where(host => host.Status.Role == HostRole.Controller);
        return DrillDecisions.Fittest(controllers, view.Wall) is { } host
            ? StageStep.Do(new MachineEffect.Order(host, task)).Alone()
            : StageStep.WaitFor("all control plane machines are paused or not Ready").Alone();
    }
}
