using Daytwo.Cloud;
using Daytwo.Operator.Draining;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>Decides about instances that belong to no claim. Pure.</summary>
/// <param name="ToEnd">Those that never were workers, or whose data the pool may delete.</param>
/// <param name="Kept">Those from before a restore. It may have taken away their claims and Nodes, and with them all that tells of data.</param>
internal sealed record PoolLeftovers(IReadOnlyList<Instance> ToEnd, IReadOnlyList<Instance> Kept)
{
    public static PoolLeftovers Of(PoolSeen seen)
    {
        var restoredAt = seen.RestoredControllers.Max(host => (long?)host.Status.RestoreEpoch);
        var hasConsent = seen.Pool.Spec.Drain?.DeleteLocalData == true;
        var isKept = seen.Leftovers.ToLookup(instance => !hasConsent && instance.Launched.ToUnixTimeSeconds() <= restoredAt);
        return new PoolLeftovers([.. isKept[false]], [.. isKept[true]]);
    }

    /// <summary>What a person has to do; null when nothing is kept.</summary>
    public string? Objection => Kept.Count == 0 ? null
        : "the restored cluster does not know these instances, whose disks may have data of pods: "
            + $"{string.Join(", ", Kept.Select(instance => instance.Id))}. Save the data and terminate them, or {LocalData.Consent}";
}
