using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cloud.Placement;

/// <summary>Where each waiting pod can go.</summary>
public sealed record PlacementPlan
{
    /// <summary>Pods for which there is room already, with the names of nodes or coming machines.</summary>
    public IReadOnlyList<(PlacedPod Pod, string Place)> Fitting { get; init; } = [];

    /// <summary>Machines to buy.</summary>
    public IReadOnlyList<PlannedMachine> Machines { get; init; } = [];

    public IReadOnlyList<HomelessPod> Homeless { get; init; } = [];
}

/// <param name="Offerings">All that its pods fit on, the best first.</param>
public sealed record PlannedMachine(Pool Pool, IReadOnlyList<Offering> Offerings, IReadOnlyList<PlacedPod> Pods);

/// <summary>A pod that no node and no pool can take.</summary>
/// <param name="Reasons">A sentence for each pool, and one for the nodes.</param>
public sealed record HomelessPod(PlacedPod Pod, IReadOnlyList<string> Reasons);
