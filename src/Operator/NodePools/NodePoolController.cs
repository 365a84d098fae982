using Daytwo.Cloud;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Ec2;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Operator.NodePools.Joining;
using Daytwo.Operator.NodePools.Pools;
using Daytwo.Operator.NodePools.Routes;
using Daytwo.Operator.Repairs;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime;
using Daytwo.Runtime.Controllers;

namespace Daytwo.Operator.NodePools;

/// <summary>Connects the decisions and effects of NodePools and NodeClaims with the runtime.</summary>
internal static class NodePoolController
{
    /// <summary>Machines are started at the same time: each asks EC2 and waits for the answer.</summary>
    private const int Workers = 8;

    public static void AddTo(Wiring wiring) => AddTo(wiring, settings => new Ec2Cloud(settings));

    public static void AddTo(Wiring wiring, Func<AwsSettings, ICloud> connect)
    {
        var (client, time, ns) = (wiring.Client, wiring.Time, wiring.Options.Namespace);
        var (claims, hosts, nodes) = (wiring.Shared.Claims, wiring.Shared.Hosts, wiring.Shared.Nodes);
        var pools = wiring.Shared.Pools;
        Controller? poolController = null;
        var pods = new ClusterPods(client, wiring.Services, () => AllPools().ForEach(key => poolController?.Enqueue(key)));
        var clouds = wiring.Own(new CloudConnections(new NamedSecrets(client, ns), connect));
        var (prices, fleet, routes) = (new PriceWatch(pools, clouds, time), new Fleet(client, clouds, time), new VpcRoutes(clouds, time));
        var interruptions = new Interruptions(client, pools, claims, clouds, wiring.Services);
        wiring.Host.AddLeaderWork(pods.Run).AddLeaderWork(interruptions.Run).AddLeaderWork(prices.Run);

        var (passes, reservations) = (new JoinPasses(client, hosts, ns, time), new Reservations(client, pods));
        var claimEffects = new ClaimEffects(
            client, claims, pools, nodes, hosts, wiring.Hosts, clouds, fleet, routes, passes, reservations, time);
        wiring.Reconcile<ClaimDecisions, ClaimSeen, NodeClaimStatus, ClaimEffect>("nodeclaim", claimEffects, Workers)
            .For(claims)
            .Watches(nodes, node => claims.Store.Get(ObjectKey.Of(node)) is null ? [] : [ObjectKey.Of(node)])
            .Watches(
                hosts, host => [ObjectKey.Of(host)], (in change) => change.Before?.Status.TakenBackAt != change.After?.Status.TakenBackAt)
            .For(hosts, (in change) => RepairPlan.GivenUp(change.After) is not null)
            // A person lets the operator continue after a restore.
            .Watches(hosts, _ => claims.Store.List().Select(claim => ObjectKey.Of(claim)), Predicates.GenerationChanged);

        var metrics = new PoolMetrics(wiring.Metrics);
        var poolEffects = new PoolEffects(client, pools, claims, nodes, wiring.Hosts, pods, clouds, fleet, routes, prices, metrics, time);
        // One worker: what a pool decides depends on what the others have.
        poolController = wiring.Reconcile<PoolDecisions, PoolSeen, NodePoolStatus, PoolEffect>("nodepool", poolEffects)
            .For(pools, Predicates.GenerationChanged)
            .Watches(claims, claim => [new ObjectKey("", claim.Spec.Pool)])
            .Watches(hosts, _ => AllPools(), Predicates.GenerationChanged)
            .Watches(nodes, _ => AllPools(), (in change) => change is { Before: { } old, After: { } now } && Kubelet(old) != Kubelet(now));

        static string? Kubelet(Node node) => node.Status?.NodeInfo?.KubeletVersion;

        List<ObjectKey> AllPools() => [.. pools.Store.List().Select(pool => ObjectKey.Of(pool))];
    }
}
