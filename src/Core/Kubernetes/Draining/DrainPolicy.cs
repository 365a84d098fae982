using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Draining;

/// <summary>How the pods of a node move elsewhere.</summary>
public sealed record DrainPolicy
{
    /// <summary>Also deletes pods that no controller would start again elsewhere.</summary>
    public bool Force { get; init; }

    /// <summary>Also lets pods go that lose local data: in emptyDir volumes on disk, or with a disk that leaves for good.</summary>
    public bool DeleteLocalData { get; init; }

    /// <summary>Exceptions for some pods. The first that matches counts.</summary>
    public IReadOnlyList<DrainRule> Rules { get => field ?? []; init; }

    /// <summary>Null when the node keeps its disk, as in a reboot or an upgrade.</summary>
    public LostDisk? LostDisk { get; init; }

    internal DrainRule? RuleOf(PlacedPod pod) => Rules.FirstOrDefault(rule => rule.Matches(pod));
}

/// <summary>What happens to some of the pods.</summary>
/// <param name="Namespaces">Null for all.</param>
/// <param name="Selector">Null for all.</param>
/// <param name="Order">Pods with a higher number are asked only when those with a lower one are gone. Others have 0.</param>
public sealed record DrainRule(IReadOnlyList<string>? Namespaces, LabelSelector? Selector, DrainAction Action, int Order)
{
    internal bool Matches(PlacedPod pod) =>
        Namespaces?.Contains(pod.Metadata.Namespace ?? "") != false && Selector?.Matches(pod.Metadata.Labels) != false;
}
