using System.Collections.Concurrent;
using System.Globalization;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Reading;
using Daytwo.Storage;

namespace Daytwo.Backup.Changes.History;

/// <summary>Reads files of changes back, and finds those that are damaged or missing.</summary>
/// <param name="key">Null to look at the names of the files alone.</param>
public sealed class ChangesCheck(IObjectStore store, EncryptionKey? key)
{
    private const int SideBySide = 8;

    /// <param name="only">The snapshot whose changes are checked, up to the next one; null for all changes of the store.</param>
    /// <returns>Null when there are none.</returns>
    /// <exception cref="StoreException">The store failed.</exception>
    public async Task<ChangesOutcome?> Run(Inventory inventory, InventoryEntry? only, CancellationToken ct)
    {
        var (files, faults) = (new List<ChangeFileName>(), new List<string>());
        foreach (var line in await HistoryReader.Read(store, ct))
        {
            long[] starts = [.. inventory.Snapshots.Where(one => BelongsTo(line, one)).Select(one => one.Manifest.Revision!.Value).Order()];
            if (only is not null && !BelongsTo(line, only))
            {
                continue;
            }

            var first = only?.Manifest.Revision ?? 0;
            var last = only is null ? long.MaxValue : starts.FirstOrDefault(start => start > first, long.MaxValue);
            files.AddRange(await HistoryReader.Find(store, line.Id, first, last, ct));
            faults.AddRange(Holes(line, starts).Where(hole => hole.Last >= first && hole.First <= last).Select(hole => string.Create(
                CultureInfo.InvariantCulture, $"the files of the revisions {hole.First} to {hole.Last} are missing from changes/{line.Id}")));
        }

        if (files.Count == 0 && faults.Count == 0)
        {
            return null;
        }

        var unreadable = key is null ? [] : await Read(files, ct);
        faults.AddRange(unreadable.Where(one => one.Fault.Fault == SnapshotFault.Damaged).Select(one => one.Fault.Message));
        var unread = key is null ? files.Count : unreadable.Count(one => one.Fault.Fault != SnapshotFault.Damaged);
        return new ChangesOutcome(files.Count, unread, faults);
    }

    /// <summary>The last revision of a moment that comes before its first file that cannot be read.</summary>
    /// <returns>Null when all of its files can be read.</returns>
    /// <exception cref="StoreException">The store failed.</exception>
    public async Task<long?> LastReadable(Moment moment, CancellationToken ct)
    {
        var files = await HistoryReader.Find(store, moment.Line, moment.Snapshot.Manifest.Revision!.Value, moment.Revision, ct);
        return await Read(files, ct) is [var (file, _), ..] ? file.First - 1 : null;
    }

    private static bool BelongsTo(HistoryLine line, InventoryEntry snapshot) =>
        snapshot.Manifest is { Revision: not null } manifest && manifest.Origin.ClusterId == line.Id.ClusterId
            && manifest.CreatedAt >= line.Id.Since;

    /// <param name="starts">The revisions of the line's snapshots, ascending.</param>
    private static IEnumerable<(long First, long Last)> Holes(HistoryLine line, long[] starts)
    {
        // Retention deletes the oldest files, but never those that continue the newest snapshot.
        if (starts is [.., var newest] && newest < line.Stretches[0].First)
        {
            yield return (newest, line.Stretches[0].First - 1);
        }

        foreach (var (before, after) in line.Stretches.Zip(line.Stretches.Skip(1)))
        {
            yield return (before.Last + 1, after.First - 1);
        }
    }

    /// <returns>Those that cannot be read, by their revisions.</returns>
    private async Task<(ChangeFileName File, SnapshotUnreadableException Fault)[]> Read(
        IReadOnlyList<ChangeFileName> files, CancellationToken ct)
    {
        var unreadable = new ConcurrentBag<(ChangeFileName File, SnapshotUnreadableException Fault)>();
        await Parallel.ForEachAsync(
            files, new ParallelOptions { MaxDegreeOfParallelism = SideBySide, CancellationToken = ct }, async (file, token) =>
        {
            try
            {
                await ChangeFileReader.Read(store, file, key!, leases: null, token).CountAsync(token);
            }
            catch (SnapshotUnreadableException e)
            {
                unreadable.Add((file, e));
            }
        });
        return [.. unreadable.OrderBy(one => one.File.First)];
    }
}

/// <summary>What a check of changes has found.</summary>
/// <param name="Unread">
/// Of the files, those whose content was not checked: no key was given, or they have another key or a later format.
/// </param>
/// <param name="Faults">Each names a file that is damaged, or revisions that are missing.</param>
public sealed record ChangesOutcome(int Files, int Unread, IReadOnlyList<string> Faults);
