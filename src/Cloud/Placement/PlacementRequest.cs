using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cloud.Placement;

/// <summary>Pods that wait for a node, and where they could run.</summary>
public sealed record PlacementRequest
{
    /// <summary>
    /// Pods without a node, or that are to leave theirs and so are not among the running. Those of DaemonSets are left out of the plan:
    /// each waits for a node of its own.
    /// </summary>
    public IReadOnlyList<PlacedPod> Waiting { get; init; } = [];

    /// <summary>Pods on nodes; those that ended count for nothing.</summary>
    public IReadOnlyList<PlacedPod> Running { get; init; } = [];

    public IReadOnlyList<Node> Nodes { get; init; } = [];

    /// <summary>Machines that were launched and are no ready nodes yet. Waiting pods that fit there need no other machine.</summary>
    public IReadOnlyList<ComingMachine> Coming { get; init; } = [];

    /// <summary>Machines that can be bought.</summary>
    public IReadOnlyList<Pool> Pools { get; init; } = [];

    /// <summary>Room is kept for their pods on every machine that they run on.</summary>
    public IReadOnlyList<DaemonSet> DaemonSets { get; init; } = [];

    /// <summary>
    /// The nodes that can use the volumes of claims, by <c>NAMESPACE/CLAIM</c>: the node affinity of each PersistentVolume. A claim that is
    /// not named here has no volume yet, or one for all nodes. By the name of a StorageClass: where it can create ephemeral volumes.
    /// </summary>
    public IReadOnlyDictionary<string, NodeSelector> Volumes { get; init; } = new Dictionary<string, NodeSelector>();

    /// <summary>For affinity terms that select namespaces by labels.</summary>
    public IReadOnlyList<Namespace> Namespaces { get; init; } = [];
}

/// <summary>Machines of one kind: all offerings get the same labels and taints.</summary>
public sealed record Pool(string Name)
{
    /// <summary>Pools with a higher weight come first, whatever they cost.</summary>
    public int Weight { get; init; }

    public IReadOnlyDictionary<string, string> Labels { get; init; } = new Dictionary<string, string>();

    public IReadOnlyList<Taint> Taints { get; init; } = [];

    public IReadOnlyList<Offering> Offerings { get; init; } = [];

    /// <summary>How much more it may have.</summary>
    public PoolRoom Room { get; init; } = new();
}

/// <summary>What a pool may still buy; null for as much as is needed.</summary>
public sealed record PoolRoom
{
    public int? Machines { get; init; }

    /// <summary>Cores.</summary>
    public double? Cpu { get; init; }

    /// <summary>Bytes.</summary>
    public double? Memory { get; init; }

    public decimal? PricePerHour { get; init; }
}

/// <summary>A machine that can be bought.</summary>
/// <param name="Type">Such as <c>m7i.large</c>.</param>
/// <param name="Capacity"><c>on-demand</c> or <c>spot</c>.</param>
public sealed record Offering(string Type, string Zone, string Capacity, decimal PricePerHour)
{
    /// <summary>What the machine has, by the names of resources: <c>cpu</c> in cores, <c>memory</c> in bytes, <c>pods</c>.</summary>
    public IReadOnlyDictionary<string, double> Total { get; init; } = new Dictionary<string, double>();

    /// <summary>
    /// What pods can have of it. Without <c>ephemeral-storage</c> or <c>attachable-volumes-DRIVER</c>, there is taken to be enough.
    /// </summary>
    public IReadOnlyDictionary<string, double> Allocatable { get; init; } = new Dictionary<string, double>();

    /// <summary>Labels of this type, zone and capacity, such as <c>topology.kubernetes.io/zone</c>.</summary>
    public IReadOnlyDictionary<string, string> Labels { get; init; } = new Dictionary<string, string>();
}

/// <summary>A machine that will be a node soon.</summary>
public sealed record ComingMachine(string Name, Pool Pool, Offering Offering)
{
    /// <summary>The UIDs of the pods that it was bought for. They keep their place there.</summary>
    public IReadOnlyList<string> Pods { get; init; } = [];
}
