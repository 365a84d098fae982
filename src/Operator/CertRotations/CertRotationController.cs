using Daytwo.Crds.Rotations;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;

namespace Daytwo.Operator.CertRotations;

/// <summary>Connects the decisions and effects of CertRotations with the runtime.</summary>
internal static class CertRotationController
{
    public static void AddTo(Wiring wiring)
    {
        var (shared, orders) = (wiring.Shared, wiring.Orders("daytwo-operator", Operations.RotationLabel));
        var effects = new RotationEffects(
            wiring.Client, shared.Rotations, wiring.Hosts, orders, wiring.Gate, new RotationMetrics(wiring.Metrics), wiring.Time);
        wiring.Reconcile<RotationDecisions, RotationSeen, CertRotationStatus, MachineEffect>("certrotation", effects)
            .For(shared.Rotations, Predicates.GenerationChanged)
            .Watches(shared.Tasks, orders.OwnerOf)
            .Watches(shared.Hosts, _ => shared.Rotations.Store.List().Select(rotation => ObjectKey.Of(rotation)))
            .Reads(wiring.Gate.Informers);
    }
}
