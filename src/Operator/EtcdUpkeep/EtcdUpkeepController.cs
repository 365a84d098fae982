using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;

namespace Daytwo.Operator.EtcdUpkeep;

/// <summary>Connects the decisions and effects for etcd members with the runtime.</summary>
internal static class EtcdUpkeepController
{
    public static void AddTo(Wiring wiring)
    {
        var (shared, orders) = (wiring.Shared, wiring.Orders("daytwo-operator-etcd", Operations.DefragmentationLabel));
        var metrics = new MemberMetrics(wiring.Metrics);
        var effects = new UpkeepEffects(wiring.Client, shared.Hosts, wiring.Hosts, orders, wiring.Gate, metrics);
        wiring.Reconcile<UpkeepDecisions, UpkeepSeen, HostDefragmentation, MachineEffect>("etcdupkeep", effects)
            .For(shared.Hosts)
            .Watches(shared.Tasks, orders.OwnerOf)
            .Reads(wiring.Gate.Informers);
    }
}
