using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Pruning;
using Daytwo.Storage;

namespace Daytwo.Backup.Changes.Moments;

/// <summary>The latest data of a store is not always the end of its changes: snapshots go on when changes are no longer stored.</summary>
public static class LatestData
{
    /// <returns>The newest verified snapshot, if the latest moment is wanted and the stored changes end before it; else null.</returns>
    public static async Task<InventoryEntry?> Snapshot(IObjectStore store, Inventory inventory, WantedMoment wanted, CancellationToken ct)
    {
        if (wanted is not WantedMoment.Latest
            || RestorableWindow.Of(inventory, await HistoryReader.Read(store, ct)) is not [.., var window]
            || RestorableWindow.Usable(inventory).FirstOrDefault(snapshot => snapshot.Health == SnapshotHealth.Verified) is not { } newest)
        {
            return null;
        }

        var (revision, takenAt) = (newest.Manifest.Revision, newest.Manifest.CreatedAt);
        var isAhead = revision > window.Changes.Last && takenAt > window.Snapshot.Manifest.CreatedAt;
        // After a restore by hand, revisions begin lower again.
        var isOfLaterHistory = revision < window.FirstRevision && takenAt > window.Until;
        return isAhead || isOfLaterHistory ? newest : null;
    }
}
