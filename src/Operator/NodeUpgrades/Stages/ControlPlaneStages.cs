using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.RestoreDrills;

namespace Daytwo.Operator.NodeUpgrades.Stages;

/// <summary>The stages that give one task at a time to a machine of the control plane.</summary>
internal static class ControlPlaneStages
{
    public static StageStep Migrate(StageView view) => UpgradeRoute.NeedsMigration(view.Seen)
        ? OnAnyController(view, new HostTaskSpec { MigrateFor = view.Spec.Version })
        : new StageStep.Done();

    public static StageStep Programs(StageView view)
    {
        if (view.Plan.ControlPlane is [var next, ..])
        {
            return view.Alone(StageStep.Do(new MachineEffect.Order(next.Host, next.Order)) with { Machine = next.Host });
        }

        // A plan without the control plane does not show that the control plane is done.
        var wasDone = view.Status.Phase is UpgradePhase.Workers or UpgradePhase.Servers;
        return view.Seen.ClusterUnknown is { } why && !wasDone ? StageStep.WaitFor(why) : new StageStep.Done();
    }

    public static StageStep CoreDns(StageView view) => view.Spec.CoreDNS == view.Status.CoreDNS
        ? new StageStep.Done()
        : OnAnyController(view, new HostTaskSpec { CoreDNS = view.Spec.CoreDNS });

    private static StageStep OnAnyController(StageView view, HostTaskSpec task)
    {
        var controllers = view.Seen.Hosts.Where(host => host.Status.Role == HostRole.Controller);
        return view.Alone(DrillDecisions.Fittest(controllers, view.Wall) is { } host
            ? StageStep.Do(new MachineEffect.Order(host, task))
            : StageStep.WaitFor("all control plane machines are paused or not Ready"));
    }
}
