using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Crds.Pools;

/// <summary>The machine that was decided on.</summary>
public sealed record NodeClaimSpec
{
    /// <summary>How many pods are noted.</summary>
    public const int MostPods = 50;

    /// <summary>The owning NodePool.</summary>
    [Required, Length(1, 253)]
    public string Pool { get => field ?? ""; init; }

    /// <summary>How the instance is launched.</summary>
    [Required]
    public Ec2Spec Ec2 { get => field ?? new(); init; }

    /// <summary>Candidate offerings, best first. If one is sold out, the next is tried.</summary>
    [Required, Length(1, 60)]
    public IReadOnlyList<ClaimedOffering> Offerings { get => field ?? []; init; }

    /// <summary>UIDs of the pods that need this worker, largest first.</summary>
    [Length(0, MostPods)]
    public IReadOnlyList<string>? Pods { get; init; }

    /// <summary>The worker's pod CIDR; absent when the pod network assigns addresses.</summary>
    [Length(1, 64)]
    public string? PodRange { get; init; }

    /// <summary>Labels of its Node.</summary>
    [Rule(NodeRules.LacksReservedLabel, NodeRules.ReservedLabelMessage)]
    public IReadOnlyDictionary<string, string>? Labels { get; init; }

    /// <summary>Taints of its Node.</summary>
    [Length(1, 50)]
    public IReadOnlyList<Taint>? Taints { get; init; }

    /// <summary>Extra kubelet flags.</summary>
    public IReadOnlyDictionary<string, string>? Kubelet { get; init; }

    /// <summary>The pool's drain.deleteLocalData at the launch. It applies once the pool is deleted.</summary>
    public bool? DeleteLocalData { get; init; }

    /// <summary>Time limit for the Node to become Ready.</summary>
    [Required, Duration]
    public TimeSpan JoinTimeout { get; init; }
}

/// <summary>A type of instance in a zone.</summary>
public sealed record ClaimedOffering
{
    /// <summary>Such as m7i.large.</summary>
    [Required]
    public string Type { get => field ?? ""; init; }

    /// <summary>Such as eu-central-1a.</summary>
    [Required]
    public string Zone { get => field ?? ""; init; }

    /// <summary>The subnet in the zone.</summary>
    [Required]
    public string Subnet { get => field ?? ""; init; }

    /// <summary>On-demand or spot.</summary>
    [Required]
    public CapacityType Capacity { get; init; }

    /// <summary>In dollars.</summary>
    [Required]
    public string PricePerHour { get => field ?? ""; init; }

    /// <summary>Processor cores.</summary>
    [Required]
    public int Cpu { get; init; }

    /// <summary>Bytes of memory.</summary>
    [Required]
    public long Memory { get; init; }
}
