using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Reading;
using Daytwo.Storage;

namespace Daytwo.Backup.Changes.Moments;

/// <summary>Finds the snapshot and the revision that make up a moment.</summary>
/// <remarks>Guarantee: a moment's time, and where a time cuts the history, come from signed content, never from a file's name.</remarks>
public static class MomentFinder
{
    /// <exception cref="MomentUnavailableException">No stored history reaches it, or those of two clusters do.</exception>
    /// <exception cref="SnapshotUnreadableException">The changes of that time are damaged, or have another key.</exception>
    /// <exception cref="StoreException">The store failed.</exception>
    public static async Task<Moment> Find(
        IObjectStore store, Inventory inventory, EncryptionKey key, WantedMoment wanted, CancellationToken ct)
    {
        var lines = await HistoryReader.Read(store, ct);
        var windows = RestorableWindow.Of(inventory, lines);
        RequireOneCluster(store, windows, wanted);
        var window = Choose(windows, wanted) ?? throw Unavailable(store, wanted, windows);
        var times = new ArrivalTimes(store, window, key);
        var cut = wanted switch
        {
            WantedMoment.Time { At: var at } => await times.CutAt(at, ct),
            WantedMoment.Revision { Number: var number } => await times.CutAfter(number, ct),
            _ => await times.CutAfter(window.Changes.Last, ct),
        };
        var revision = cut.Revision;
        var line = lines.First(line => line.Id == window.Line);
        var start = RestorableWindow.Starts(inventory, line, window.Changes)
            .Where(snapshot => snapshot.Manifest.Revision <= revision)
            .MaxBy(snapshot => snapshot.Manifest.Revision)!;
        return new Moment(start, window.Line, revision, cut.At) { LateUntil = cut.LateUntil };
    }

    /// <summary>
    /// Each snapshot with the changes that follow it, up to the next snapshot: together they hold every stored change once.
    /// </summary>
    /// <param name="snapshots">Newest first.</param>
    /// <param name="until">Later changes are left out; null for none.</param>
    /// <returns>By the id of the snapshot; without those that no changes continue.</returns>
    /// <exception cref="SnapshotUnreadableException">The changes of that time are damaged, or have another key.</exception>
    /// <exception cref="MomentUnavailableException">Two clusters have changes of that time.</exception>
    public static async Task<IReadOnlyDictionary<string, Moment>> Continue(
        IObjectStore store, IReadOnlyList<InventoryEntry> snapshots, EncryptionKey key, DateTimeOffset? until, CancellationToken ct)
    {
        var lines = await HistoryReader.Read(store, ct);
        if (until is { } time)
        {
            RequireOneCluster(store, RestorableWindow.Of(new Inventory(snapshots, []), lines), new WantedMoment.Time(time));
        }

        var moments = new Dictionary<string, Moment>(StringComparer.Ordinal);
        RestorableWindow? newer = null;
        foreach (var snapshot in snapshots.Where(snapshot => snapshot.Manifest.Revision is not null))
        {
            var point = RestorableWindow.Point(snapshot);
            if (lines.LastOrDefault(line => line.Continuing(point) is not null) is not { } line)
            {
                continue;
            }

            var window = new RestorableWindow(snapshot, line.Id, line.Continuing(point)!);
            var cut = newer?.Changes == window.Changes
                ? new Cut(newer.FirstRevision, newer.Snapshot.Manifest.CreatedAt, null)
                : await End(store, window, key, until, isNewest: snapshot == snapshots[0], ct);
            if (cut.Revision > window.FirstRevision)
            {
                moments[snapshot.Id.Value] = new Moment(snapshot, line.Id, cut.Revision, cut.At) { LateUntil = cut.LateUntil };
            }

            newer = window;
        }

        return moments;
    }

    /// <summary>Revisions may come again after a restore: then the later ones are meant.</summary>
    /// <returns>The window with the wanted moment; null when none has it.</returns>
    private static RestorableWindow? Choose(IReadOnlyList<RestorableWindow> windows, WantedMoment wanted) =>
        windows.LastOrDefault(window => wanted switch
        {
            WantedMoment.Revision { Number: var number } => number >= window.FirstRevision && number <= window.Changes.Last,
            WantedMoment.Time { At: var at } => at >= window.Since && at <= window.Until,
            _ => true,
        });

    /// <exception cref="MomentUnavailableException">The windows of two clusters have the wanted moment.</exception>
    private static void RequireOneCluster(IObjectStore store, IReadOnlyList<RestorableWindow> windows, WantedMoment wanted)
    {
        if (Choose(windows, wanted) is { } window && windows.LastOrDefault(other => IsRival(other, window, wanted)) is { } rival)
        {
            throw new MomentUnavailableException(
                $"{wanted} is ambiguous, because two clusters stored changes in {store.Address} at that time, such as one and its clone. "
                + $"Name a revision instead: etcd {rival.Line.ClusterId} has {rival}, and etcd {window.Line.ClusterId} has {window}");
        }
    }

    /// <summary>Whether another etcd, which lived beside the chosen one, has the wanted moment, too.</summary>
    private static bool IsRival(RestorableWindow other, RestorableWindow chosen, WantedMoment wanted) =>
        other.Line.ClusterId != chosen.Line.ClusterId && wanted switch
        {
            WantedMoment.Time { At: var at } => at >= other.Since && at <= other.Until,
            WantedMoment.Latest => other.Until > chosen.Since && other.Until > chosen.Until - HistoryLine.ClockDifference,
            _ => false,
        };

    private static async Task<Cut> End(
        IObjectStore store, RestorableWindow window, EncryptionKey key, DateTimeOffset? until, bool isNewest, CancellationToken ct)
    {
        var times = new ArrivalTimes(store, window, key);
        try
        {
            return until is { } time ? await times.CutAt(time, ct) : await times.CutAfter(window.Changes.Last, ct);
        }
        catch (SnapshotUnreadableException) when (until is null || (!isNewest && until >= window.Until))
        {
            // Damage to an old history must not keep a newer one from use. Building this moment reports what it cannot read.
            return new Cut(window.Changes.Last, null, null);
        }
    }

    private static MomentUnavailableException Unavailable(
        IObjectStore store, WantedMoment wanted, IReadOnlyList<RestorableWindow> windows) => new(
            $"{store.Address} cannot bring back {wanted}. "
            + (windows.Count == 0
                ? "It has no changes that continue a snapshot; 'daytwo backup list' shows the snapshots"
                : $"Choose a moment from {string.Join(", or from ", windows)}, or one of the snapshots that 'daytwo backup list' shows"));
}
