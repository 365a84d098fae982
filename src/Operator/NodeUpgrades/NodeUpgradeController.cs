using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.RestoreDrills;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Connects the decisions and effects of NodeUpgrades with the runtime.</summary>
internal static class NodeUpgradeController
{
    public static void AddTo(Wiring wiring)
    {
        var (client, shared, metrics) = (wiring.Client, wiring.Shared, new UpgradeMetrics(wiring.Metrics));
        var probe = wiring.Options.ConnectToApi is { } connect ? wiring.Own(new BalancerProbe(client, connect, wiring.Time)) : null;
        var orders = wiring.Orders("daytwo-operator-upgrades", Operations.UpgradeLabel);
        var secrets = new SealedOrders(client, new NamedSecrets(client, wiring.Options.Namespace));
        var effects = new UpgradeEffects(
            client, shared.Upgrades, wiring.Hosts, shared.Nodes, shared.Backups, orders, secrets, wiring.Gate, probe, metrics, wiring.Time);
        wiring.Reconcile<UpgradeDecisions, UpgradeSeen, NodeUpgradeStatus, MachineEffect>("nodeupgrade", effects)
            .For(shared.Upgrades, Predicates.GenerationChanged)
            .Watches(shared.Tasks, orders.OwnerOf)
            .Watches(shared.Nodes, node => UpgradeEffects.OwnerOf(node).Concat(All()))
            .Watches(shared.Hosts, _ => All())
            .Watches(shared.Backups, _ => All())
            .Reads(wiring.Gate.Informers);

        IEnumerable<ObjectKey> All() => shared.Upgrades.Store.List().Select(upgrade => ObjectKey.Of(upgrade));
    }
}
