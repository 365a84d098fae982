using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Operator.NodePools.Routes;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>Everything that a decision about a pool depends on.</summary>
/// <param name="Pool">The pool decided on.</param>
/// <param name="Pools">All pools: the one with the highest weight gets a pod.</param>
/// <param name="Claims">Those of all pools.</param>
internal sealed record PoolSeen(NodePool Pool, IReadOnlyList<NodePool> Pools, IReadOnlyList<NodeClaim> Claims, IReadOnlyList<Node> Nodes)
{
    /// <summary>Pods without a node.</summary>
    public IReadOnlyList<PlacedPod> Waiting { get; init; } = [];

    /// <summary>What else decides where they can run. Read only when some wait.</summary>
    public PoolLoad Load { get; init; } = PoolLoad.None;

    /// <summary>What the scheduler says about pods that a new machine did not help, by their UIDs.</summary>
    public IReadOnlyDictionary<string, string> Verdicts { get; init; } = new Dictionary<string, string>();

    /// <summary>Where each pool can have instances, by its name; without those that EC2 refused to describe.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<Subnet>> Subnets { get; init; } = new Dictionary<string, IReadOnlyList<Subnet>>();

    /// <summary>What instances cost, by pool; estimates for pools that are not there.</summary>
    public IReadOnlyDictionary<string, RegionPrices> Prices { get; init; } = new Dictionary<string, RegionPrices>();

    /// <summary>Since when nodes have had no pods, those of DaemonSets aside, by their names.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset> IdleSince { get; init; } = new Dictionary<string, DateTimeOffset>();

    /// <summary>Since when the pods of nodes have requested too little of them, by their names.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset> UnderusedSince { get; init; } = new Dictionary<string, DateTimeOffset>();

    /// <summary>The range that the addresses of pods are from; null when another pod network chooses them.</summary>
    public string? PodNetwork { get; init; }

    /// <summary>The ranges that new machines can have, the lowest first; null when another pod network chooses them.</summary>
    public IReadOnlyList<string>? FreeRanges => field ??= PodNetwork is null ? null
        : [
            .. PodRanges.Free(
                PodNetwork,
                Nodes.Select(node => node.Spec?.PodCidr).Concat(Claims.Select(claim => claim.Spec.PodRange))
                    .Concat(Routes?.ForPods.Select(route => route.Range.ToString()) ?? []).OfType<string>()),
        ];

    /// <summary>The pool's route tables; null when it names none, or another pod network connects the machines.</summary>
    public RoutesSeen? Routes { get; init; }

    /// <summary>Instances of this cluster that belong to no claim, and did not the last time either.</summary>
    public IReadOnlyList<Instance> Leftovers { get; init; } = [];

    /// <summary>The control plane machines; none in a cluster that was never restored.</summary>
    public IReadOnlyList<Host> RestoredControllers { get; init; } = [];

    /// <summary>Why no machine may start or end; null when it may.</summary>
    public string? Hold { get; init; }

    /// <summary>Why no instance can be started: reason and message of a condition; null when they can.</summary>
    public (string Reason, string Message)? Obstacle { get; init; }

    /// <summary>Whether the obstacle is a Secret that is missing or cannot be used.</summary>
    public bool LacksSecret { get; init; }
}

/// <summary>What a pool does.</summary>
internal abstract record PoolEffect
{
    private PoolEffect()
    {
    }

    public sealed record Several(IReadOnlyList<PoolEffect> Effects) : PoolEffect;

    /// <summary>Decides on a machine, which starts then.</summary>
    public sealed record Claim(string Name, NodeClaimSpec Spec) : PoolEffect;

    /// <summary>Ends a machine.</summary>
    public sealed record Release(NodeClaim Machine) : PoolEffect;

    public sealed record ChangeRoutes(RoutePlan Plan) : PoolEffect;

    /// <summary>Ends an instance that belongs to nothing.</summary>
    public sealed record End(string InstanceId) : PoolEffect;
}
