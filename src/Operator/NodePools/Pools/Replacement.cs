using Daytwo.Cloud.Placement;
using Daytwo.Crds;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>A worker that could go on, and ends because the pool is better off without it.</summary>
/// <param name="Old">The worker that ends now; null for none.</param>
/// <param name="Machines">What has to start first, so that its pods have a place: for each machine what it can be, the best first.</param>
internal sealed record Replacement(NodeClaim? Old, IReadOnlyList<IReadOnlyList<Offering>> Machines)
{
    public static Replacement None { get; } = new(null, []);

    /// <summary>Why it ends, for an event: reason and what follows its name.</summary>
    public (string Reason, string Message) Why { get; init; }

    /// <summary>Whether there are workers that must be replaced: new ones without pods are needed then.</summary>
    public bool IsUnderWay { get; init; }

    /// <summary>What keeps such workers: reason and message of a condition.</summary>
    public (string Reason, string Message)? Obstacle { get; init; }

    /// <summary>When to look again.</summary>
    public DateTimeOffset? WakeAt { get; init; }
}
