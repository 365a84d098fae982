using Daytwo.Backup.Catalog;
using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Backup.Pruning;

/// <summary>What a pruner really did.</summary>
/// <param name="Outcomes">One for each decision; what could not be deleted is kept, with the reason.</param>
/// <param name="Failure">Why it stopped early; null when it did not.</param>
public sealed record PruneResult(IReadOnlyList<RetentionDecision> Outcomes, StoreException? Failure);

/// <summary>Deletes snapshots from a store.</summary>
/// <remarks>The manifest goes first, so that an incomplete snapshot is never listed. A sweep removes what a crash leaves behind.</remarks>
public sealed class SnapshotPruner(IObjectStore store)
{
    /// <summary>Deleting takes several requests, one after the other. Only a backlog is worth more connections.</summary>
    private const int SnapshotsPerDeleter = 16;

    private const int MostDeleters = 32;

    /// <summary>Carries out decisions. A locked snapshot does not stop it; any other failure of the store does.</summary>
    public async Task<PruneResult> Delete(Inventory inventory, IReadOnlyList<RetentionDecision> decisions, CancellationToken ct)
    {
        var entries = inventory.Snapshots.ToDictionary(entry => entry.Id);
        var outcomes = decisions.Select(decision => decision.Keep ? decision : Kept(decision, "not deleted because of an error")).ToArray();
        var obsolete = decisions.Index().Where(decision => !decision.Item.Keep).ToArray();
        var deleters = Math.Clamp(obsolete.Length / SnapshotsPerDeleter, 1, MostDeleters);
        StoreException? failure = null;
        await Parallel.ForEachAsync(
            obsolete.TakeWhile(_ => Volatile.Read(ref failure) is null),
            new ParallelOptions { MaxDegreeOfParallelism = deleters, CancellationToken = ct },
            async (next, token) =>
            {
                var (index, decision) = next;
                try
                {
                    outcomes[index] = await Delete(entries[decision.Snapshot.Id], token) ? decision : Kept(decision, "pinned just now");
                }
                catch (StoreException e) when (e.Failure == StoreFailure.Locked)
                {
                    outcomes[index] = Kept(
                        decision,
                        e.LockedUntil is { } until
                            ? LockText.Of(until)
                            : "locked; allow s3:GetObjectRetention and s3:GetBucketObjectLockConfiguration to see when the lock expires");
                }
                catch (StoreException e)
                {
                    Interlocked.CompareExchange(ref failure, e, null);
                }
            });
        return new PruneResult(outcomes, failure);
    }

    /// <summary>What <see cref="Delete(Inventory, IReadOnlyList{RetentionDecision}, CancellationToken)"/> would do.</summary>
    public async Task<PruneResult> Foresee(Inventory inventory, IReadOnlyList<RetentionDecision> decisions, CancellationToken ct)
    {
        var (entries, outcomes) = (inventory.Snapshots.ToDictionary(entry => entry.Id), decisions.ToArray());
        await Parallel.ForEachAsync(decisions.Index().Where(next => !next.Item.Keep), ct, async (next, token) =>
        {
            if (await LockOfData(entries[next.Item.Snapshot.Id], token) is { } until)
            {
                outcomes[next.Index] = Kept(next.Item, LockText.Of(until));
            }
        });
        return new PruneResult(outcomes, null);
    }

    /// <summary>Deletes one snapshot. It is not an error if parts are missing.</summary>
    /// <returns>False when it was pinned after the inventory was read, and stays.</returns>
    /// <exception cref="StoreException">
    /// The store fails or refuses. <see cref="StoreFailure.Locked"/>: manifest or data are locked, and the snapshot is unchanged.
    /// </exception>
    public async Task<bool> Delete(InventoryEntry entry, CancellationToken ct)
    {
        var (manifest, data) = (SnapshotLayout.Manifest(entry.Id), SnapshotLayout.Data(entry.Id, entry.Manifest.Stored.Name));
        if (await LockOfData(entry, ct) is { } until)
        {
            throw new StoreException(StoreFailure.Locked, $"{data} in {store.Address} is {LockText.Of(until)}.") { LockedUntil = until };
        }

        var pins = await Pins.Of(store, entry.Id, ct);
        if (pins.Any(pin => entry.PinnedUntil is not { } known || pin.Until > known))
        {
            return false;
        }

        await store.Delete(manifest, ct);
        await store.Delete(data, ct);
        foreach (var note in pins.Select(pin => pin.Key).Prepend(SnapshotLayout.Verification(entry.Id)))
        {
            await DeleteNote(note, ct);
        }

        return true;
    }

    private async Task<DateTimeOffset?> LockOfData(InventoryEntry entry, CancellationToken ct) =>
        (await store.Find(SnapshotLayout.Data(entry.Id, entry.Manifest.Stored.Name), ct))?.LockedUntil;

    private static RetentionDecision Kept(RetentionDecision decision, string reason) => decision with { Keep = true, Reasons = [reason] };

    /// <summary>
    /// A verification result or a pin may have been written, and locked, long after the snapshot. A sweep removes it after its lock.
    /// </summary>
    private async Task DeleteNote(ObjectKey note, CancellationToken ct)
    {
        try
        {
            await store.Delete(note, ct);
        }
        catch (StoreException e) when (e.Failure == StoreFailure.Locked)
        {
            // It has no meaning without the manifest.
        }
    }
}
