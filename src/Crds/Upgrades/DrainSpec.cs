using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds.Upgrades;

/// <summary>How the pods of a worker move elsewhere. Their PodDisruptionBudgets decide when each may go.</summary>
[Rule(
    "!(has(self.deleteLocalData) && self.deleteLocalData && has(self.keepLocalData) && self.keepLocalData)",
    "keepLocalData contradicts deleteLocalData: remove keepLocalData, which is no longer needed",
    FieldPath = ".keepLocalData")]
public sealed record DrainSpec
{
    /// <summary>Time limit for draining a worker, such as 30m. Defaults to 1h.</summary>
    [Duration]
    public TimeSpan? Timeout { get; init; }

    /// <summary>
    /// Stop: stops the upgrade and uncordons the worker. Delete: deletes the remaining pods despite their PodDisruptionBudgets.
    /// </summary>
    [Default]
    public DrainDeadline OnTimeout { get; init; }

    /// <summary>Also deletes pods that no controller would recreate.</summary>
    [Default]
    public bool Force { get; init; }

    /// <summary>Also evicts pods that lose data in emptyDir volumes on disk. By default their machine is left out.</summary>
    public bool? DeleteLocalData { get; init; }

    /// <summary>Has no effect: see deleteLocalData.</summary>
    public bool KeepLocalData { get; init; }

    /// <summary>Exceptions for some pods. The first match applies.</summary>
    [Length(1, 50)]
    public IReadOnlyList<DrainRuleSpec>? Rules { get; init; }
}

/// <summary>What happens when a drain times out.</summary>
public enum DrainDeadline
{
    /// <summary>The upgrade stops, and the worker is uncordoned.</summary>
    Stop,

    /// <summary>The pods are deleted whatever their budgets say. Each still has the time to end that it asks for.</summary>
    Delete,
}

/// <summary>What happens to some of the pods.</summary>
public sealed record DrainRuleSpec
{
    /// <summary>Only pods of these namespaces.</summary>
    [Length(1, 100), ItemLength(1, 63), ListType("set")]
    public IReadOnlyList<string>? Namespaces { get; init; }

    /// <summary>Only pods with these labels.</summary>
    public LabelSelector? Selector { get; init; }

    /// <summary>Evict the pod, Wait until it finishes, or let it Stay.</summary>
    [Default]
    public DrainAction Action { get; init; }

    /// <summary>Pods are evicted only after all pods with a lower order are gone. Unmatched pods have 0.</summary>
    [Default, Range(-1000, 1000)]
    public int Order { get; init; }
}
