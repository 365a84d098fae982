using System.Globalization;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Pruning;

namespace Daytwo.Backup.Changes.Moments;

/// <summary>A time in which every moment can be restored: a snapshot, and changes without a gap behind it.</summary>
/// <param name="Snapshot">The oldest that the changes continue.</param>
/// <param name="Changes">The stored changes; those from the snapshot's revision on count.</param>
public sealed record RestorableWindow(InventoryEntry Snapshot, LineId Line, Stretch Changes)
{
    public long FirstRevision => Snapshot.Manifest.Revision!.Value;

    public DateTimeOffset Since => Snapshot.Manifest.CompletedAt;

    public DateTimeOffset Until => Changes.Until;

    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{WantedMoment.Text(Since)} to {WantedMoment.Text(Until)} (revisions {FirstRevision} to {Changes.Last})");

    /// <summary>All windows, oldest first.</summary>
    public static IReadOnlyList<RestorableWindow> Of(Inventory inventory, IReadOnlyList<HistoryLine> lines) =>
    [
        .. from line in lines
        from stretch in line.Stretches
        let first = Starts(inventory, line, stretch).MinBy(snapshot => snapshot.Manifest.Revision)
        where first is not null
        select new RestorableWindow(first, line.Id, stretch),
    ];

    /// <summary>The snapshots that a stretch continues. A line names no cluster, so it counts as that of the oldest which does.</summary>
    internal static IEnumerable<InventoryEntry> Starts(Inventory inventory, HistoryLine line, Stretch stretch)
    {
        InventoryEntry[] continued = [.. Usable(inventory).Where(snapshot => line.Continuing(Point(snapshot)) == stretch)];
        var cluster = continued.Select(ClusterOf).LastOrDefault(uid => uid is not null);
        return continued.Where(snapshot => (ClusterOf(snapshot) ?? cluster) == cluster);

        static string? ClusterOf(InventoryEntry snapshot) => snapshot.Manifest.Owner?.Cluster;
    }

    /// <summary>The snapshots that can be restored, newest first.</summary>
    internal static IEnumerable<InventoryEntry> Usable(Inventory inventory) => inventory.Snapshots.Where(snapshot =>
        snapshot is { Archive: null, Health: SnapshotHealth.Verified or SnapshotHealth.Unknown, Manifest.Revision: not null });

    internal static SnapshotPoint Point(InventoryEntry snapshot) => new(
        snapshot.Id.Value, snapshot.Manifest.Origin.ClusterId, snapshot.Manifest.Revision!.Value, snapshot.Manifest.CreatedAt);
}
