using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds.Pools;

/// <summary>How far a machine is.</summary>
public sealed record NodeClaimStatus
{
    /// <summary>The metadata.generation that this status describes. It is -1 until the operator has seen the object.</summary>
    public long? ObservedGeneration { get; init => field = Generations.Observed(value); }

    /// <summary>Ready: the Node takes pods. Failed: it never will, and the pool replaces the worker.</summary>
    [ListType("map", "type")]
    public IReadOnlyList<Condition>? Conditions { get; init; }

    /// <summary>The launch request to EC2. Recorded first, so that a retry starts no second instance.</summary>
    public InstanceAttempt? Attempt { get; init; }

    /// <summary>The instance.</summary>
    public string? InstanceID { get; init; }

    /// <summary>Its private address.</summary>
    public string? Address { get; init; }

    /// <summary>When the instance was started.</summary>
    public DateTimeOffset? LaunchedAt { get; init; }

    /// <summary>When the Node was opened to spec.pods, ahead of other pending pods.</summary>
    public DateTimeOffset? ReservedAt { get; init; }

    /// <summary>When its Node was Ready for the first time.</summary>
    public DateTimeOffset? ReadyAt { get; init; }

    /// <summary>When EC2 will reclaim the instance.</summary>
    public DateTimeOffset? TakenBackAt { get; init; }

    /// <summary>During a drain: when the Node stopped being Ready.</summary>
    public DateTimeOffset? NotReadySince { get; init; }

    /// <summary>When a drain went on that local data had held up. Its time limit counts from then.</summary>
    public DateTimeOffset? DrainResumedAt { get; init; }

    /// <summary>When EC2 first reported the instance terminated, if it still had pods.</summary>
    public DateTimeOffset? TerminatedAt { get; init; }

    /// <summary>Offerings that were sold out.</summary>
    [Length(0, 100)]
    public IReadOnlyList<SoldOutOffering>? SoldOut { get; init; }

    /// <summary>
    /// A failed machine's last console lines. Whoever may read this object sees them, so setup must not print passwords: redirect such
    /// output, and avoid 'set -x'.
    /// </summary>
    [Length(0, 4096)]
    public string? Console { get; init; }
}

/// <summary>One try to start an instance.</summary>
public sealed record InstanceAttempt
{
    /// <summary>Counts from 1.</summary>
    [Required]
    public int Number { get; init; }

    /// <summary>Idempotency token: EC2 starts only one instance per token.</summary>
    [Required]
    public string Token { get => field ?? ""; init; }

    /// <summary>The offering.</summary>
    [Required]
    public ClaimedOffering Offering { get => field ?? new(); init; }

    /// <summary>When it began.</summary>
    [Required]
    public DateTimeOffset At { get; init; }
}
