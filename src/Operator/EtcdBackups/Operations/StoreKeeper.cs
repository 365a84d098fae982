using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Pruning;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Runtime.Election;
using Daytwo.Storage;
using Microsoft.Extensions.Logging;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>Lists a store and deletes from it.</summary>
internal sealed class StoreKeeper(SecretReader secrets, TimeProvider time, LeaderFence fence, ILogger logger)
{
    /// <param name="sweep">
    /// Whether to remove what killed runs left, and changes that nobody needs. If the credentials do not allow that, backups go on without.
    /// </param>
    public async Task<StoreContent?> List(Seen seen, bool sweep, CancellationToken ct)
    {
        var spec = seen.Object.Spec;
        using var material = await secrets.Read(spec, ct);
        await using var store = Connections.OpenStore(spec.Store, material, time);
        var content = await Read(store, material.Key, ct) with { Lines = await Lines(store, seen, ct) };
        if (sweep && fence.IsOpen)
        {
            await Sweep(store, ct);
            await DropChanges(store, seen with { Store = seen.Store with { Content = content } }, ct);
        }

        return content;
    }

    /// <summary>Deletes all changes of the object, except for locked ones.</summary>
    /// <returns>What the store holds besides.</returns>
    public async Task<StoreContent?> DeleteChanges(Seen seen, CancellationToken ct)
    {
        using var material = await secrets.Read(seen.Object.Spec, ct);
        await using var store = Connections.OpenStore(seen.Object.Spec.Store, material, time);
        foreach (var line in await Lines(store, seen, ct))
        {
            await HistoryPruner.Delete(store, new ObsoleteChanges(line.Id, long.MaxValue), () => fence.IsOpen, ct);
        }

        return await Read(store, material.Key, ct);
    }

    /// <summary>
    /// Deletes copies, each only if it is still the copy decided on and this process still leads. Locked copies are skipped.
    /// </summary>
    /// <param name="deleted">Called for each deleted copy.</param>
    /// <returns>What the store holds now if it refused to delete locked copies whose locks the
    /// listing did not show; otherwise null.</returns>
    /// <exception cref="StoreException">The store failed, or refused to delete a locked copy
    /// without reporting when the lock expires.</exception>
    public async Task<StoreContent?> Delete(
        Seen seen, IReadOnlyList<StoredSnapshot> copies, Action<StoredSnapshot> deleted, CancellationToken ct)
    {
        var spec = seen.Object.Spec;
        using var material = await secrets.Read(spec, ct);
        await using var store = Connections.OpenStore(spec.Store, material, time);
        var locked = new Dictionary<string, DateTimeOffset>(StringComparer.Ordinal);
        StoreException? unexplained = null;
        foreach (var copy in copies)
        {
            var id = SnapshotId.Parse(copy.Id);
            var found = await InventoryReader.Find(store, id, material.Key, [], ct);
            if (found is null || found.Manifest.Stored.Sha256 != copy.StoredSha256)
            {
                continue;
            }

            if (!fence.IsOpen)
            {
                throw new NotLeaderException();
            }

            try
            {
                await new SnapshotPruner(store).Delete(found, ct);
                deleted(copy);
            }
            catch (StoreException e) when (e is { Failure: StoreFailure.Locked, LockedUntil: { } until })
            {
                locked[copy.Id] = until;
            }
            catch (StoreException e) when (e.Failure == StoreFailure.Locked)
            {
                unexplained = e;
            }
        }

        if (unexplained is not null)
        {
            throw unexplained;
        }

        return locked.Count == 0
            ? null
            : WithLocks(await Read(store, material.Key, ct) with { Lines = await Lines(store, seen, ct) }, locked);
    }

    private static StoreContent WithLocks(StoreContent content, Dictionary<string, DateTimeOffset> locked) =>
        content with
        {
            Snapshots =
            [
                .. content.Snapshots.Select(s =>
                    locked.TryGetValue(s.Id, out var until)
                        ? s with
                        {
                            Facts = s.Facts with { LockedUntil = StoredSnapshot.Seconds(until) },
                        }
                        : s),
            ],
        };

    private async Task<StoreContent> Read(IObjectStore store, EncryptionKey? key, CancellationToken ct)
    {
        var begun = time.GetUtcNow();
        var inventory = await InventoryReader.Read(store, key, ct);
        return new StoreContent(
            store.Address,
            [.. inventory.Snapshots.Select(StoredSnapshot.Of)],
            [.. inventory.Problems.Select(p => $"{p.Key}: {p.Message}")],
            begun)
        {
            UnreadableKeys = [.. inventory.Problems.Select(problem => problem.Key)],
            Archived = inventory.Archived.ToDictionary(a => a.Id.Value, a => a.Remedy, StringComparer.Ordinal),
        };
    }

    private static async Task<IReadOnlyList<HistoryLine>> Lines(IObjectStore store, Seen seen, CancellationToken ct) =>
        [.. (await HistoryReader.Read(store, ct)).Where(line => line.Id.Owner == LineId.OwnerOf(seen.Object.Metadata.Name))];

    private async Task DropChanges(IObjectStore store, Seen seen, CancellationToken ct)
    {
        var now = time.GetUtcNow();
        if (seen.Hold is not null || PruneDecisions.SkewedAgainst(seen, now) is not null)
        {
            return;
        }

        try
        {
            foreach (var changes in PruneDecisions.Changes(seen, seen.Object.Metadata.Name, now).Obsolete)
            {
                await HistoryPruner.Delete(store, changes, () => fence.IsOpen, ct);
            }
        }
        catch (StoreException e)
        {
            logger.SweepFailed(store.Address, e.Message);
        }
    }

    private async Task Sweep(IObjectStore store, CancellationToken ct)
    {
        try
        {
            var report = await Leftovers.Sweep(store, Leftovers.SafeAge, ct);
            if (report.Objects.Count + report.Writes.Count > 0)
            {
                logger.Swept(store.Address, report.Objects.Count, report.Writes.Count);
            }
        }
        catch (StoreException e)
        {
            logger.SweepFailed(store.Address, e.Message);
        }
    }
}
