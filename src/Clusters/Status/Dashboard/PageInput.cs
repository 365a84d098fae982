using Daytwo.Crds;

namespace Daytwo.Status.Dashboard;

/// <summary>What a page is made from.</summary>
/// <param name="Cluster">Its name, as the reader knows it.</param>
public sealed record PageInput(string Cluster, ClusterObjects Objects, Listed<EtcdSnapshot> Snapshots, DateTimeOffset Now)
{
    public Listed<ClusterEvent> Events { get; init; } = Listed<ClusterEvent>.Nothing;

    /// <summary>Why the API does not answer at present, so that everything else may be outdated; null when it does.</summary>
    public string? Failure { get; init; }
}
