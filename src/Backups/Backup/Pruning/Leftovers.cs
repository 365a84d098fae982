using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Backup.Pruning;

/// <summary>
/// Removes what killed runs left behind: unfinished writes, and data or verification results without a manifest. Only their age
/// distinguishes them from those of a running backup. It is measured by the store's clock, so that a wrong clock on this machine deletes
/// nothing.
/// </summary>
public static class Leftovers
{
    /// <summary>Older than any run may take.</summary>
    public static readonly TimeSpan SafeAge = TimeSpan.FromDays(1);

    /// <param name="olderThan"><see cref="SafeAge"/>, unless it is certain that nothing runs.</param>
    /// <exception cref="StoreException">The store failed; what was removed until then stays removed.</exception>
    public static async Task<SweepReport> Sweep(IObjectStore store, TimeSpan olderThan, CancellationToken ct)
    {
        if (await StoreClock.Read(store, ct) is not { } now)
        {
            return new SweepReport([], []);
        }

        var limit = now - olderThan;
        var writes = new List<UnfinishedWrite>();
        await foreach (var write in store.ListUnfinished(ct))
        {
            if (write.Started <= limit && SnapshotLayout.TryParse(write.Key, out _, out _))
            {
                await store.Abort(write, ct);
                writes.Add(write);
            }
        }

        var objects = new List<StoredObject>();
        foreach (var orphan in await Orphans(store, limit, ct))
        {
            try
            {
                await store.Delete(orphan.Key, ct);
                objects.Add(orphan);
            }
            catch (StoreException e) when (e.Failure == StoreFailure.Locked)
            {
                // A later sweep deletes it once its lock has expired.
            }
        }

        return new SweepReport(objects, writes);
    }

    private static async Task<List<StoredObject>> Orphans(IObjectStore store, DateTimeOffset limit, CancellationToken ct)
    {
        var orphans = new List<StoredObject>();
        var folder = new List<StoredObject>();
        SnapshotId? current = null;
        await foreach (var stored in store.List(SnapshotLayout.Root, ct))
        {
            if (!SnapshotLayout.TryParse(stored.Key, out var id, out _))
            {
                continue;
            }

            if (current != id)
            {
                orphans.AddRange(await OrphansOf(store, current, folder, limit, ct));
                folder.Clear();
                current = id;
            }

            folder.Add(stored);
        }

        orphans.AddRange(await OrphansOf(store, current, folder, limit, ct));
        return orphans;
    }

    private static async Task<IEnumerable<StoredObject>> OrphansOf(
        IObjectStore store, SnapshotId? id, List<StoredObject> folder, DateTimeOffset limit, CancellationToken ct)
    {
        if (id is not { } known || folder.TrueForAll(o => o.Modified > limit) || IsWhole(folder))
        {
            return [];
        }

        // Checked again right before deciding: a run may have finished since the listing began. If the manifest cannot be read, everything
        // is kept.
        var manifest = SnapshotLayout.Manifest(known);
        if (await store.Find(manifest, ct) is null)
        {
            return [.. folder.Where(o => o.Modified <= limit && o.Key != manifest)];
        }

        return await Entry(store, known, ct) is { } entry
            ? [.. folder.Where(o => o.Modified <= limit && IsAbandonedData(o.Key, known, entry.Manifest))]
            : [];
    }

    /// <summary>A manifest with the data of one attempt, as nearly all folders are: the listing is enough to leave them alone.</summary>
    private static bool IsWhole(List<StoredObject> folder) =>
        folder.Exists(o => PartOf(o.Key) == SnapshotPart.Manifest) && folder.Count(o => PartOf(o.Key) == SnapshotPart.Data) <= 1;

    private static SnapshotPart PartOf(ObjectKey key) => SnapshotLayout.TryParse(key, out _, out var part) ? part : SnapshotPart.Foreign;

    private static async Task<Catalog.InventoryEntry?> Entry(IObjectStore store, SnapshotId id, CancellationToken ct)
    {
        try
        {
            return await Catalog.InventoryReader.Find(store, id, key: null, [], ct);
        }
        catch (StoreException e) when (e.Failure == StoreFailure.Archived)
        {
            return null;
        }
    }

    /// <summary>Data of an attempt that lost to another one.</summary>
    private static bool IsAbandonedData(ObjectKey key, SnapshotId id, SnapshotManifest manifest) =>
        PartOf(key) == SnapshotPart.Data && key != SnapshotLayout.Data(id, manifest.Stored.Name);
}

/// <summary>What a sweep removed.</summary>
public sealed record SweepReport(IReadOnlyList<StoredObject> Objects, IReadOnlyList<UnfinishedWrite> Writes);

/// <summary>The time by a store's clock, which also dates its objects.</summary>
internal static class StoreClock
{
    private static readonly ObjectKey Probe = ObjectKey.Of("clock");

    /// <returns>Null when another sweep removed the probe between our requests.</returns>
    public static async Task<DateTimeOffset?> Read(IObjectStore store, CancellationToken ct) =>
        await store.ReadClock(ct) ?? await Write(store, ct);

    private static async Task<DateTimeOffset?> Write(IObjectStore store, CancellationToken ct)
    {
        await store.Put(Probe, "?"u8.ToArray(), new PutOptions { ContentType = "text/plain" }, ct);
        var now = await store.Find(Probe, ct);
        await store.Delete(Probe, ct);
        return now?.Modified;
    }
}
