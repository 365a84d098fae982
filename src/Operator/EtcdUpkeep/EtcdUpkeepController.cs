using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.EtcdUpkeep;

/// <summary>Connects the decisions and effects for etcd members with the runtime.</summary>
internal static class EtcdUpkeepController
{
    public static void AddTo(Wiring wiring)
    {
        var (shared, orders) = (wiring.Shared, wiring.Orders("daytwo-operator-etcd", "daytwo.dev/defragmentation"));
        var metrics = new MemberMetrics(wiring.Metrics);
        var effects = new UpkeepEffects(wiring.Client, shared.Hosts, wiring.Hosts, shared.Upgrades, shared.Rotations, orders, metrics);
        wiring.Reconcile<UpkeepDecisions, UpkeepSeen, HostDefragmentation, UpkeepEffect>("etcdupkeep", effects)
            .For(shared.Hosts)
            .Watches(shared.Tasks, orders.OwnerOf)
            .Reads(shared.Upgrades, shared.Rotations);
    }
}
