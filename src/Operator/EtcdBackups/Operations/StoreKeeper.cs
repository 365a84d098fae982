using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Pruning;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Runtime.Election;
using Daytwo.Storage;
using Microsoft.Extensions.Logging;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>Lists a store and deletes from it.</summary>
/// <remarks>Guarantee: only what a listing of the same job allows is deleted, since an earlier one may lack a pin or a restore.</remarks>
internal sealed class StoreKeeper(SecretReader secrets, OwnerFinder owners, TimeProvider time, LeaderFence fence, ILogger logger)
{
    /// <summary>
    /// Also deletes changes that nobody needs, and now and then what killed runs left. If the credentials do not allow that, backups go on
    /// without.
    /// </summary>
    public Task<StoreContent> List(Seen seen, CancellationToken ct) => WithListing(seen, async (store, _, content) =>
    {
        if (!fence.IsOpen || seen.Object.Metadata.DeletionTimestamp is not null)
        {
            return content;
        }

        if (content.SweptAt is not { } swept || (content.ObservedAt - swept).Duration() >= Waits.Sweep)
        {
            await Sweep(store, ct);
            content = content with { SweptAt = content.ObservedAt };
        }

        try
        {
            await DropChanges(store, Plan(seen, content), ct);
        }
        catch (StoreException e)
        {
            logger.SweepFailed(store.Address, e.Message);
        }

        return content;
    }, ct);

    /// <summary>Deletes the changes of an object that is being deleted, except for locked ones.</summary>
    /// <returns>What the store holds besides.</returns>
    public Task<StoreContent> DeleteChanges(Seen seen, CancellationToken ct) => WithListing(seen, async (store, _, content) =>
    {
        var plan = Plan(seen, content);
        await DropChanges(store, plan, ct);
        var dropped = (plan?.Changes ?? []).Select(changes => changes.Line).ToHashSet();
        return content with { State = content.State with { Lines = [.. content.State.Lines.Where(line => !dropped.Contains(line.Id))] } };
    }, ct);

    /// <summary>Deletes copies, each only if it may still go and this process still leads. Locked copies are skipped.</summary>
    /// <param name="deleted">Called for each deleted copy.</param>
    /// <returns>What the store holds now, with locks that only a refusal has shown.</returns>
    /// <exception cref="StoreException">The store failed, or refused to delete a locked copy
    /// without reporting when the lock expires.</exception>
    public Task<StoreContent> Delete(
        Seen seen, IReadOnlyList<StoredSnapshot> copies, Action<StoredSnapshot> deleted, CancellationToken ct) =>
        WithListing(seen, async (store, inventory, content) =>
        {
            var obsolete = (Plan(seen, content)?.Obsolete ?? []).ToHashSet();
            var entries = inventory.Snapshots.Where(entry => obsolete.Contains(entry.Id)).ToDictionary(entry => entry.Id.Value);
            var (gone, locked) = (new HashSet<string>(), new Dictionary<string, DateTimeOffset>());
            StoreException? unexplained = null;
            foreach (var copy in copies.Where(copy => entries.GetValueOrDefault(copy.Id)?.Manifest.Stored.Sha256 == copy.StoredSha256))
            {
                if (!fence.IsOpen)
                {
                    throw new NotLeaderException();
                }

                try
                {
                    if (await new SnapshotPruner(store).Delete(entries[copy.Id], ct))
                    {
                        gone.Add(copy.Id);
                        deleted(copy);
                    }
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

            return unexplained is null ? content.Without(gone).Locking(locked) : throw unexplained;
        }, ct);

    private async Task<StoreContent> WithListing(
        Seen seen, Func<IObjectStore, Inventory, StoreContent, Task<StoreContent>> work, CancellationToken ct)
    {
        var begun = time.GetUtcNow();
        using var material = await secrets.Read(seen.Object.Spec, ct);
        await using var store = Connections.OpenStore(seen.Object.Spec.Store, material, time);
        var inventory = await InventoryReader.Read(store, material.Key, ct);
        var listed = await StoreState.Read(store, inventory, material.Key, ct);
        // The decision that starts a job may also be the one that writes the last job's generation into the status.
        var status = seen.Object.Status with { Ownership = seen.Store.Content?.Ownership.Settled ?? seen.Object.Status.Ownership };
        var (state, ownership) = await owners.Find(seen.Object with { Status = status }, store, listed, material, ct);
        var content = StoreContent.Of(store.Address, inventory, state, ownership, begun) with
        {
            SweptAt = seen.Store.Content?.SweptAt,
            WasHeld = seen.Hold is not null,
            KeyId = material.Key?.Id,
        };
        return await work(store, inventory, content);
    }

    private DeletionPlan? Plan(Seen seen, StoreContent content) =>
        PruneDecisions.Plan(seen with { Store = seen.Store with { Content = content } }, time.GetUtcNow());

    private async Task DropChanges(IObjectStore store, DeletionPlan? plan, CancellationToken ct)
    {
        foreach (var changes in plan?.Changes ?? [])
        {
            await HistoryPruner.Delete(store, changes, () => fence.IsOpen, ct);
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
