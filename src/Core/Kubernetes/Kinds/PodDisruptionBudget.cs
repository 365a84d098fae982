using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Kinds;

/// <summary>How many pods of a selection must be available when some are asked to leave.</summary>
public sealed record PodDisruptionBudget : IObject
{
    public static Resource<PodDisruptionBudget> Resource { get; } = new(
        new ResourceType("policy", "v1", "poddisruptionbudgets", "PodDisruptionBudget", Namespaced: true),
        KubernetesJson.Default.PodDisruptionBudget);

    public ObjectMeta Metadata { get => field ?? ObjectMeta.Empty; init; }

    public PodDisruptionBudgetSpec? Spec { get; init; }

    public PodDisruptionBudgetStatus? Status { get; init; }

    /// <summary>Whether it decides about a pod.</summary>
    public bool Covers(PlacedPod pod) =>
        Metadata.Namespace == pod.Metadata.Namespace && Spec?.Selector?.Matches(pod.Metadata.Labels) == true;
}

public sealed record PodDisruptionBudgetSpec
{
    /// <summary>Null selects nothing.</summary>
    public LabelSelector? Selector { get; init; }

    /// <summary>With <c>AlwaysAllow</c> pods that are not ready leave whatever the budget says.</summary>
    public string? UnhealthyPodEvictionPolicy { get; init; }
}

public sealed record PodDisruptionBudgetStatus
{
    /// <summary>Zero until kube-controller-manager has counted for the first time.</summary>
    public long ObservedGeneration { get; init; }

    /// <summary>How many pods there should be.</summary>
    public int ExpectedPods { get; init; }

    /// <summary>How many must be available.</summary>
    public int DesiredHealthy { get; init; }

    /// <summary>How many are available.</summary>
    public int CurrentHealthy { get; init; }

    /// <summary>How many may leave now.</summary>
    public int DisruptionsAllowed { get; init; }

    /// <summary>Whether the numbers could be computed is in <c>DisruptionAllowed</c>.</summary>
    public IReadOnlyList<Condition>? Conditions { get; init; }
}
