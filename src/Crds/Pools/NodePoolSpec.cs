using Daytwo.Crds.Hosts;
using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Crds.Pools;

/// <summary>Which workers there may be, and how many.</summary>
[Rule("!has(self.min) || self.min <= self.max", "min is larger than max: there would never be enough workers", FieldPath = ".min")]
public sealed record NodePoolSpec
{
    /// <summary>How many workers there are at least, needed or not.</summary>
    [Default, Range(0, 5000)]
    public int Min { get; init; }

    /// <summary>How many workers there are at most.</summary>
    [Required, Range(0, 5000)]
    public int Max { get; init; }

    /// <summary>What all workers of the pool together may have at most.</summary>
    public PoolLimits? Limits { get; init; }

    /// <summary>Pods get workers of the pool with the highest weight that can take them, whatever they cost.</summary>
    [Default, Range(0, 1000)]
    public int Weight { get; init; }

    /// <summary>Which types of instances the pool may use. The cheapest that fits is taken.</summary>
    [Required]
    public InstanceChoice Instances { get => field ?? new(); init; }

    /// <summary>How EC2 instances are started.</summary>
    [Required]
    public Ec2Spec Ec2 { get => field ?? new(); init; }

    /// <summary>Labels of the Nodes.</summary>
    [Length(0, 50), ItemLength(0, 63)]
    [Rule(NodeRules.AreNames, NodeRules.LabelsMessage)]
    [Rule(NodeRules.AreValues, NodeRules.LabelsMessage)]
    [Rule(NodeRules.LacksReservedLabel, NodeRules.ReservedLabelMessage)]
    public IReadOnlyDictionary<string, string>? Labels { get; init; }

    /// <summary>
    /// Taints of the Nodes: pods that do not tolerate them run elsewhere. One whose key ends with /agent-not-ready only keeps pods away
    /// until the network or a storage driver removes it.
    /// </summary>
    [Length(1, 50)]
    [Rule(NodeRules.IsTaint, NodeRules.TaintMessage, EachItem = true)]
    public IReadOnlyList<Taint>? Taints { get; init; }

    /// <summary>Further flags of kubelet by their names, such as max-pods: "50". They win over those in cluster.yaml.</summary>
    [Rule(KubeletRules.AreNames, KubeletRules.Message)]
    public IReadOnlyDictionary<string, string>? Kubelet { get; init; }

    /// <summary>How long a new worker may take until its Node is Ready. One that takes longer is replaced. Defaults to 15m.</summary>
    [Duration]
    public TimeSpan? JoinTimeout { get; init; }

    /// <summary>Workers beyond min are removed after this long without pods, not counting those of DaemonSets. Defaults to 10m.</summary>
    [Duration]
    public TimeSpan? IdleTimeout { get; init; }

    /// <summary>
    /// Workers whose pods request less than this share of their cores and memory, in percent, end after idleTimeout when other nodes have
    /// room for these pods, or when a cheaper worker does. 0 keeps them. Defaults to 50.
    /// </summary>
    [Range(0, 100)]
    public int? UnderusedPercent { get; init; }

    /// <summary>
    /// Workers are replaced when they are older, such as 30d. Those whose image, taints or other settings the pool would choose
    /// differently now are replaced, too: one after the other, and a new one is Ready before pods have to move.
    /// </summary>
    [Duration]
    public TimeSpan? ExpireAfter { get; init; }

    /// <summary>When pods may be moved to replace workers or to save them. Defaults to always.</summary>
    public MaintenanceWindow? Window { get; init; }

    /// <summary>Repairs unhealthy workers, also outside the window: by a restart, a reboot or a new machine. Off unless given.</summary>
    public RepairSpec? Repair { get; init; }

    /// <summary>No worker is started or repaired, and no idle one is terminated, while this is true.</summary>
    [Default]
    public bool Paused { get; init; }
}

/// <summary>What all workers of a pool together may have at most.</summary>
public sealed record PoolLimits
{
    /// <summary>Processor cores.</summary>
    [Range(1, 1_000_000)]
    public int? Cpu { get; init; }

    /// <summary>Memory, in GiB.</summary>
    [Range(1, 100_000_000)]
    public int? MemoryGiB { get; init; }

    /// <summary>What they cost in an hour, in dollars, such as "4.50".</summary>
    [Length(1, 12)]
    [Rule(PriceRules.IsPrice, PriceRules.Message, Computed = true)]
    public string? PricePerHour { get; init; }
}

/// <summary>Which types of instances a pool may use: all that meet every condition.</summary>
[Rule(
    "has(self.types) || has(self.families)",
    "say which instances: types, such as [m7i.large], or families, such as [m7i, c7i]")]
public sealed record InstanceChoice
{
    /// <summary>Types, such as m7i.large.</summary>
    [Length(1, 500), ItemLength(3, 40), ListType("set")]
    public IReadOnlyList<string>? Types { get; init; }

    /// <summary>Families of types, such as m7i.</summary>
    [Length(1, 100), ItemLength(1, 20), ListType("set")]
    public IReadOnlyList<string>? Families { get; init; }

    /// <summary>Minimum number of CPU cores.</summary>
    [Range(1, 1000)]
    public int? MinCpu { get; init; }

    /// <summary>Maximum number of CPU cores.</summary>
    [Range(1, 1000)]
    public int? MaxCpu { get; init; }

    /// <summary>How instances are paid for. With both, spot instances are taken first, because they are cheaper.</summary>
    [Length(1, 2), ListType("set")]
    public IReadOnlyList<CapacityType>? Capacity { get; init; }
}

/// <summary>How an instance is paid for.</summary>
public enum CapacityType
{
    OnDemand,

    /// <summary>Cheaper, and may be taken back at two minutes' notice.</summary>
    Spot,
}

internal static class NodeRules
{
    // Short patterns, because the API limits what a rule may cost.
    public const string AreNames = @"self.all(name, name.matches('^([a-z0-9.-]+/)?\\w([\\w.-]*\\w)?$'))";
    public const string AreValues = @"self.all(name, self[name].matches('^(\\w([\\w.-]*\\w)?)?$'))";

    public const string LabelsMessage =
        "names and values of labels have letters, digits, hyphens, underscores and dots, and begin and end with a letter or digit; a name may have a domain and a slash before it";

    // The API does not apply a rule to a value that an update leaves as it is, so objects that were stored with the label can be deleted.
    public const string LacksReservedLabel = "!('node-restriction.kubernetes.io/daytwo' in self)";

    public const string ReservedLabelMessage =
        "the label node-restriction.kubernetes.io/daytwo marks the nodes of the operator, whose token root on such a node can take: "
        + "leave it out, and set it with 'kubectl label node' on machines that run nothing else";

    public const string IsTaint = "has(self.key) && self.key != '' && has(self.effect) && self.effect in ['NoSchedule', 'PreferNoSchedule', 'NoExecute']";
    public const string TaintMessage = "a taint has a key, and an effect: NoSchedule, PreferNoSchedule or NoExecute";
}

internal static class KubeletRules
{
    public const string AreNames = "self.all(name, name.matches('^[a-z][a-z0-9-]*$'))";
    public const string Message = "write the names of flags without dashes before them, such as max-pods";
}

internal static class PriceRules
{
    public const string IsPrice = "self.matches('^[0-9]+([.][0-9]+)?$')";
    public const string Message = @"'\'' + self + '\' is not a price: write dollars, such as \'4.50\''";
}
