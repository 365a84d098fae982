using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.Secrets;

namespace Daytwo.Operator.RestoreDrills;

/// <summary>Connects the decisions and effects of drills with the runtime.</summary>
internal static class DrillController
{
    public static void AddTo(Wiring wiring)
    {
        var (client, shared) = (wiring.Client, wiring.Shared);
        var orders = wiring.Orders("daytwo-operator-drills", "daytwo.dev/drill");
        var secrets = new SealedOrders(client, new NamedSecrets(client, wiring.Options.Namespace));
        var effects = new DrillEffects(client, shared.Backups, wiring.Hosts, orders, secrets, wiring.Metrics);
        wiring.Reconcile<DrillDecisions, DrillSeen, LastDrill, DrillEffect>("restoredrill", effects)
            .For(shared.Backups)
            .Watches(shared.Tasks, orders.OwnerOf);
    }
}
