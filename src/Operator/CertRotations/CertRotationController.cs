using Daytwo.Crds;
using Daytwo.Crds.Rotations;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;

namespace Daytwo.Operator.CertRotations;

/// <summary>Connects the decisions and effects of CertRotations with the runtime.</summary>
internal static class CertRotationController
{
    public static void AddTo(Wiring wiring)
    {
        var (shared, orders) = (wiring.Shared, wiring.Orders("daytwo-operator", Operations.RotationLabel));
        var metrics = new RotationMetrics(wiring.Metrics);
        var effects = new RotationEffects(
            wiring.Client, shared.Rotations, shared.Backups, wiring.Hosts, orders, wiring.Gate, metrics, wiring.Time);
        wiring.Reconcile<RotationDecisions, RotationSeen, CertRotationStatus, MachineEffect>("certrotation", effects)
            .For(shared.Rotations, Predicates.GenerationChanged)
            .Watches(shared.Tasks, orders.OwnerOf)
            .Watches(shared.Hosts, _ => All())
            .Watches(shared.Backups, _ => All(), HasOtherCopies)
            .Reads(wiring.Gate.Informers);

        IEnumerable<ObjectKey> All() => shared.Rotations.Store.List().Select(rotation => ObjectKey.Of(rotation));
    }

    private static bool HasOtherCopies(in Change<EtcdBackup> change) =>
        (change.Before?.Status.Machines, change.Before?.Status.Keys) != (change.After?.Status.Machines, change.After?.Status.Keys);
}
