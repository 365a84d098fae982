using Daytwo.Cloud.Ec2;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;

namespace Daytwo.Operator.Repairs;

/// <summary>Connects the decisions and effects of repairs with the runtime.</summary>
internal static class RepairController
{
    public static void AddTo(Wiring wiring)
    {
        var (shared, orders) = (wiring.Shared, wiring.Orders("daytwo-operator-repair", Operations.RepairLabel));
        var secrets = new NamedSecrets(wiring.Client, wiring.Options.Namespace);
        var clouds = wiring.Own(new CloudConnections(secrets, settings => new Ec2Cloud(settings)));
        var effects = new RepairEffects(wiring.Client, shared, wiring.Hosts, orders, wiring.Gate, clouds, wiring.Time);
        wiring.Reconcile<RepairDecisions, RepairSeen, RepairStatus, MachineEffect>("repair", effects)
            .For(shared.Hosts)
            .For(shared.Nodes)
            .For(shared.Claims)
            .Watches(shared.Pools, WorkersOf, Predicates.GenerationChanged)
            .Watches(shared.Tasks, orders.OwnerOf)
            .Reads(wiring.Gate.Informers);

        IEnumerable<ObjectKey> WorkersOf(NodePool pool) =>
            shared.Claims.Store.List().Where(claim => claim.Spec.Pool == pool.Metadata.Name).Select(claim => ObjectKey.Of(claim));
    }
}
