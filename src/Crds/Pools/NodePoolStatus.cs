using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds.Pools;

/// <summary>What a pool has, and why it does not have more.</summary>
public sealed record NodePoolStatus
{
    /// <summary>The metadata.generation that this status describes. It is -1 until the operator has seen the object.</summary>
    public long? ObservedGeneration { get; init => field = Generations.Observed(value); }

    /// <summary>
    /// Ready: pending pods get workers of this pool, as far as they fit. Reconciling: fewer than spec.min workers are Ready yet.
    /// Stalled: no worker can start until a person acts.
    /// </summary>
    [ListType("map", "type")]
    public IReadOnlyList<Condition>? Conditions { get; init; }

    /// <summary>How many workers there are or will be soon.</summary>
    public int? Workers { get; init; }

    /// <summary>How many workers are Ready.</summary>
    public int? Ready { get; init; }

    /// <summary>Total cost in dollars per hour.</summary>
    public string? PricePerHour { get; init; }

    /// <summary>Sold-out offerings, skipped for a while.</summary>
    [Length(0, 100)]
    public IReadOnlyList<SoldOutOffering>? SoldOut { get; init; }

    /// <summary>Pods that were not scheduled on the worker started for them. They get no further worker until something changes.</summary>
    [Length(0, StuckPod.Most)]
    public IReadOnlyList<StuckPod>? StuckPods { get; init; }

    /// <summary>The latest workers that never became Ready, or terminated unexpectedly. Many failures slow down launches.</summary>
    [Length(0, FailedWorker.Most)]
    public IReadOnlyList<FailedWorker>? Failures { get; init; }

    /// <summary>The last workers that came or went, in their order.</summary>
    [Length(0, WorkerChange.Most)]
    public IReadOnlyList<WorkerChange>? Recent { get; init; }
}

/// <summary>A worker that did not last.</summary>
public sealed record FailedWorker
{
    /// <summary>How many a pool remembers.</summary>
    public const int Most = 10;

    /// <summary>The name of its NodeClaim.</summary>
    [Required]
    public string Name { get => field ?? ""; init; }

    /// <summary>When it was given up.</summary>
    [Required]
    public DateTimeOffset At { get; init; }

    /// <summary>What happened.</summary>
    public string? Message { get; init; }

    /// <summary>Whether the Node was ever Ready. If so, launches are not delayed.</summary>
    public bool? Joined { get; init; }

    /// <summary>
    /// The last console lines. Whoever may read this object sees them, so setup must not print passwords: redirect such output, and avoid
    /// 'set -x'.
    /// </summary>
    [Length(0, 4096)]
    public string? Console { get; init; }
}

/// <summary>A pod that a new worker did not help.</summary>
public sealed record StuckPod
{
    /// <summary>How many a pool remembers.</summary>
    public const int Most = 100;

    /// <summary>Its namespace and name, such as default/web-0.</summary>
    [Required]
    public string Name { get => field ?? ""; init; }

    /// <summary>Its UID.</summary>
    [Required]
    public string Uid { get => field ?? ""; init; }

    /// <summary>The scheduler's reason why the pod is pending.</summary>
    [Required, Length(0, 1000)]
    public string Message { get => field ?? ""; init; }

    /// <summary>The volumes of the pod's claims. A change may make the pod schedulable.</summary>
    public string? Volumes { get; init; }

    /// <summary>The scheduler has not looked at the pod. Once it has, the pod may get another worker.</summary>
    public bool? AwaitsScheduler { get; init; }
}

/// <summary>An offering that EC2 had none of.</summary>
public sealed record SoldOutOffering
{
    /// <summary>How much is kept of what EC2 said.</summary>
    public const int MostReason = 500;

    /// <summary>The instance type; absent for all types.</summary>
    public string? Type { get; init; }

    /// <summary>The zone; absent for all zones.</summary>
    public string? Zone { get; init; }

    /// <summary>The capacity type; absent for both.</summary>
    public CapacityType? Capacity { get; init; }

    /// <summary>What EC2 said.</summary>
    [Length(0, MostReason)]
    public string? Reason { get; init; }

    /// <summary>When it may be tried again.</summary>
    [Required]
    public DateTimeOffset Until { get; init; }

    /// <summary>Whether an offering is one of these.</summary>
    public bool Covers(ClaimedOffering offering) =>
        (Type ?? offering.Type) == offering.Type
        && (Zone ?? offering.Zone) == offering.Zone
        && (Capacity ?? offering.Capacity) == offering.Capacity;
}
