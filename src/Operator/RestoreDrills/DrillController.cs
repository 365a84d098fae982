using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.Secrets;

namespace Daytwo.Operator.RestoreDrills;

/// <summary>Connects the decisions and effects of drills with the runtime.</summary>
internal static class DrillController
{
    public static void AddTo(Wiring wiring)
    {
        var (client, shared) = (wiring.Client, wiring.Shared);
        var orders = wiring.Orders("daytwo-operator-drills", Operations.DrillLabel);
        var secrets = new SealedOrders(client, new NamedSecrets(client, wiring.Options.Namespace));
        var effects = new DrillEffects(client, shared.Backups, wiring.Hosts, orders, wiring.Gate, secrets, wiring.Metrics);
        wiring.Reconcile<DrillDecisions, DrillSeen, LastDrill, MachineEffect>("restoredrill", effects)
            .For(shared.Backups)
            .Watches(shared.Tasks, orders.OwnerOf)
            .Reads(wiring.Gate.Informers);
    }
}
