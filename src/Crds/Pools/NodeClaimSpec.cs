using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Crds.Pools;

/// <summary>The machine that was decided on.</summary>
public sealed record NodeClaimSpec
{
    /// <summary>How many pods are noted.</summary>
    public const int MostPods = 50;

    /// <summary>The NodePool that it belongs to.</summary>
    [Required, Length(1, 253)]
    public string Pool { get => field ?? ""; init; }

    /// <summary>How its instance is started.</summary>
    [Required]
    public Ec2Spec Ec2 { get => field ?? new(); init; }

    /// <summary>What it may be, the best first. The next is tried when one is sold out.</summary>
    [Required, Length(1, 60)]
    public IReadOnlyList<ClaimedOffering> Offerings { get => field ?? []; init; }

    /// <summary>UIDs of the pods that it is for; those of the largest first.</summary>
    [Length(0, MostPods)]
    public IReadOnlyList<string>? Pods { get; init; }

    /// <summary>The addresses of its pods; absent when the pod network chooses them.</summary>
    [Length(1, 64)]
    public string? PodRange { get; init; }

    /// <summary>Labels of its Node.</summary>
    [Rule(NodeRules.LacksReservedLabel, NodeRules.ReservedLabelMessage)]
    public IReadOnlyDictionary<string, string>? Labels { get; init; }

    /// <summary>Taints of its Node.</summary>
    [Length(1, 50)]
    public IReadOnlyList<Taint>? Taints { get; init; }

    /// <summary>Further flags of kubelet.</summary>
    public IReadOnlyDictionary<string, string>? Kubelet { get; init; }

    /// <summary>How long it may take until its Node is Ready.</summary>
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

    /// <summary>How it is paid for.</summary>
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
