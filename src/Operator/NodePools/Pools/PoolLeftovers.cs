using Daytwo.Cloud;
using Daytwo.Operator.Draining;
using Daytwo.Operator.NodePools.Clouds;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>Decides about instances that belong to no claim. Pure.</summary>
/// <param name="ToEnd">Those that never were workers, or whose data may be deleted.</param>
/// <param name="Kept">Those from before a restore. It may have taken away their claims and Nodes, and with them all that tells of data.</param>
/// <param name="WithoutConsent">The pools of the account that keep local data. An instance does not tell which pool has started it.</param>
internal sealed record PoolLeftovers(IReadOnlyList<Instance> ToEnd, IReadOnlyList<Instance> Kept, IReadOnlyList<string> WithoutConsent)
{
    public static PoolLeftovers Of(PoolSeen seen)
    {
        var restoredAt = seen.RestoredControllers.Max(host => (long?)host.Status.RestoreEpoch);
        var withoutConsent = seen.Pools
            .Where(pool => CloudAccount.Of(pool.Spec.Ec2) == CloudAccount.Of(seen.Pool.Spec.Ec2))
            .Where(pool => pool.Spec.Drain?.DeleteLocalData != true)
            .Select(pool => pool.Metadata.Name).Order(StringComparer.Ordinal).ToArray();
        var isKept = seen.Leftovers.ToLookup(instance => withoutConsent.Length > 0 && instance.Launched.ToUnixTimeSeconds() <= restoredAt);
        return new PoolLeftovers([.. isKept[false]], [.. isKept[true]], withoutConsent);
    }

    /// <summary>What a person has to do; null when nothing is kept.</summary>
    public string? Objection => Kept.Count == 0 ? null
        : "the restored cluster does not know these instances, whose disks may have data of pods: "
            + $"{string.Join(", ", Kept.Select(instance => instance.Id))}. Save the data and terminate them, "
            + $"or {LocalData.Consent} in NodePool {string.Join(", ", WithoutConsent)}";
}
