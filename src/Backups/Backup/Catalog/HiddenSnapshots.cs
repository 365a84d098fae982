using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Backup.Catalog;

/// <summary>Snapshots that another tool has deleted from a bucket with versions. Object Lock allows that, and keeps them.</summary>
public static class HiddenSnapshots
{
    /// <returns>What to tell a person who finds no snapshot; null when the store keeps none behind delete markers.</returns>
    public static async Task<string?> Advice(IObjectStore store, CancellationToken ct)
    {
        var hidden = await store.ListHidden(SnapshotLayout.Root, ct);
        var count = hidden.Count(key => SnapshotLayout.TryParse(key, out var id, out _) && key == SnapshotLayout.Manifest(id));
        return count == 0
            ? null
            : $"the bucket still has the versions of {count} deleted {(count == 1 ? "snapshot" : "snapshots")} behind delete markers. "
                + "To get them back, see docs/reference/backups.md#snapshots-that-somebody-deleted";
    }
}
