using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Status;

/// <summary>
/// Objects that were deleted, and that somebody else's finalizer keeps. The operator no longer works for them, and their last conditions
/// look as if it did. Backups and rules say it in their own conditions.
/// </summary>
internal static class HeldDeletions
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    public static IEnumerable<Concern> Of(ClusterObjects seen, DateTimeOffset now) =>
    [
        .. Of(Kinds.CertRotations.Type, seen.CertRotations, now),
        .. Of(Kinds.NodeUpgrades.Type, seen.NodeUpgrades, now),
        .. Of(Kinds.NodePools.Type, seen.NodePools, now),
    ];

    private static IEnumerable<Concern> Of<T>(ResourceType type, Listed<T> objects, DateTimeOffset now) where T : IObject =>
        from meta in objects.Items.Select(item => item.Metadata)
        where now - meta.DeletionTimestamp > Patience
        let finalizer = meta.Finalizers?.FirstOrDefault(name => !name.StartsWith(Kinds.Group + "/", StringComparison.Ordinal))
        where finalizer is not null
        select Concern.Described(type.Kind, meta.Name, $"was deleted and does no new work, but the finalizer {finalizer} keeps it");
}
