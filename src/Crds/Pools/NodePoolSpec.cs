using Daytwo.Crds.Hosts;
using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Crds.Pools;

/// <summary>Which workers there may be, and how many.</summary>
[Rule("!has(self.min) || self.min <= self.max", "min is larger than max: there would never be enough workers", FieldPath = ".min")]
public sealed record NodePoolSpec
{
    /// <summary>Minimum number of workers, even if idle.</summary>
    [Default, Range(0, 5000)]
    public int Min { get; init; }

    /// <summary>Maximum number of workers.</summary>
    [Required, Range(0, 5000)]
    public int Max { get; init; }

    /// <summary>Limits for all the pool's workers together.</summary>
    public PoolLimits? Limits { get; init; }

    /// <summary>Among the pools that fit a pod, the highest weight wins, regardless of price.</summary>
    [Default, Range(0, 1000)]
    public int Weight { get; init; }

    /// <summary>Allowed instance types. The cheapest that fits is used.</summary>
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
    /// Taints of the Nodes. A taint whose key ends with /agent-not-ready keeps pods away only until the network or a storage driver removes
    /// it.
    /// </summary>
    [Length(1, 50)]
    [Rule(NodeRules.IsTaint, NodeRules.TaintMessage, EachItem = true)]
    public IReadOnlyList<Taint>? Taints { get; init; }

    /// <summary>Extra kubelet flags, such as max-pods: "50". They override cluster.yaml.</summary>
    [Rule(KubeletRules.AreNames, KubeletRules.Message)]
    public IReadOnlyDictionary<string, string>? Kubelet { get; init; }

    /// <summary>Replaces a new worker whose Node is not Ready within this time. Defaults to 15m.</summary>
    [Duration]
    public TimeSpan? JoinTimeout { get; init; }

    /// <summary>Workers beyond min are removed after this long without pods, not counting those of DaemonSets. Defaults to 10m.</summary>
    [Duration]
    public TimeSpan? IdleTimeout { get; init; }

    /// <summary>
    /// Removes a worker after idleTimeout if its pods request less than this percentage of its CPU and memory, and fit on other nodes or a
    /// cheaper worker. 0 turns this off. Defaults to 50.
    /// </summary>
    [Range(0, 100)]
    public int? UnderusedPercent { get; init; }

    /// <summary>
    /// Replaces workers older than this, such as 30d. Workers with an outdated image, taints or other settings are replaced too: one at a
    /// time, each drained once its replacement is Ready.
    /// </summary>
    [Duration]
    [Rule(NoMonths.Rule, NoMonths.Message, Computed = true, OptionalOldSelf = true)]
    public TimeSpan? ExpireAfter { get; init; }

    /// <summary>Maintenance window for draining workers to replace or consolidate them. Defaults to any time.</summary>
    public MaintenanceWindow? Window { get; init; }

    /// <summary>How workers are drained.</summary>
    public PoolDrainSpec? Drain { get; init; }

    /// <summary>Restarts, reboots or replaces unhealthy workers, even outside the maintenance window. Off by default.</summary>
    public RepairSpec? Repair { get; init; }

    /// <summary>Stops starting and repairing workers, and terminating idle workers.</summary>
    [Default]
    public bool Paused { get; init; }
}

/// <summary>How the workers of a pool are drained.</summary>
public sealed record PoolDrainSpec
{
    /// <summary>Also terminates workers with data in emptyDir, hostPath or local PersistentVolumes. By default they stay.</summary>
    public bool? DeleteLocalData { get; init; }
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

    /// <summary>Dollars per hour, such as "4.50".</summary>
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

    /// <summary>Allowed capacity types. With both, the cheaper spot instances are preferred.</summary>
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
