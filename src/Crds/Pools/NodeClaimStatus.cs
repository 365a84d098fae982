using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds.Pools;

/// <summary>How far a machine is.</summary>
public sealed record NodeClaimStatus
{
    /// <summary>The metadata.generation that this status describes. It is -1 until the operator has seen the object.</summary>
    public long? ObservedGeneration { get; init => field = Generations.Observed(value); }

    /// <summary>Ready: its Node takes pods. Failed: it will never; the pool replaces it.</summary>
    [ListType("map", "type")]
    public IReadOnlyList<Condition>? Conditions { get; init; }

    /// <summary>What EC2 was asked for. It is written before, so that it can be asked again without a second instance.</summary>
    public InstanceAttempt? Attempt { get; init; }

    /// <summary>The instance.</summary>
    public string? InstanceID { get; init; }

    /// <summary>Its private address.</summary>
    public string? Address { get; init; }

    /// <summary>When the instance was started.</summary>
    public DateTimeOffset? LaunchedAt { get; init; }

    /// <summary>When its Node was opened to the pods that it was started for, ahead of other waiting pods.</summary>
    public DateTimeOffset? ReservedAt { get; init; }

    /// <summary>When its Node was Ready for the first time.</summary>
    public DateTimeOffset? ReadyAt { get; init; }

    /// <summary>When EC2 takes the instance back, as it announced.</summary>
    public DateTimeOffset? TakenBackAt { get; init; }

    /// <summary>Of a machine that is drained: since when its Node has not been Ready.</summary>
    public DateTimeOffset? NotReadySince { get; init; }

    /// <summary>Of a machine that still had pods: when EC2 first said that it is terminated.</summary>
    public DateTimeOffset? TerminatedAt { get; init; }

    /// <summary>Offerings that EC2 had none of.</summary>
    [Length(0, 100)]
    public IReadOnlyList<SoldOutOffering>? SoldOut { get; init; }

    /// <summary>
    /// Of a machine that failed: the last lines of its console. Anyone with the role view can read them, so setup must not print
    /// passwords: redirect the output of commands that do, and leave out 'set -x'.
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

    /// <summary>Names the try for EC2, which starts one instance for it, however often it is asked.</summary>
    [Required]
    public string Token { get => field ?? ""; init; }

    /// <summary>The offering.</summary>
    [Required]
    public ClaimedOffering Offering { get => field ?? new(); init; }

    /// <summary>When it began.</summary>
    [Required]
    public DateTimeOffset At { get; init; }
}
