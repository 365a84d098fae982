using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Ownership;
using Daytwo.Storage;

namespace Daytwo.Backup.Pruning;

/// <summary>The snapshots, changes and generations of all owners in a store: the input of <see cref="Deletions"/>.</summary>
/// <param name="Lines">Oldest first.</param>
public sealed record StoreState(IReadOnlyList<RetainedSnapshot> Snapshots, IReadOnlyList<HistoryLine> Lines, Generations Generations)
{
    /// <summary>Generations are read after the snapshots, so that none is missing which a snapshot names.</summary>
    /// <exception cref="StoreException">The store cannot be listed or read.</exception>
    public static async Task<StoreState> Read(IObjectStore store, Inventory inventory, EncryptionKey? key, CancellationToken ct) => new(
        [.. inventory.Snapshots.Select(snapshot => snapshot.ForRetention())],
        await HistoryReader.Read(store, ct),
        await GenerationFiles.Read(store, key, ct));

    public RetainedSnapshot? Find(string id) => Snapshots.FirstOrDefault(snapshot => snapshot.Id.Value == id);

    public StoreState With(Generation generation) =>
        this with { Generations = Generations with { All = [.. Generations.All, generation] } };

    public StoreState Pinning(IReadOnlyCollection<SnapshotId> ids, DateTimeOffset until) => this with
    {
        Snapshots =
            [.. Snapshots.Select(one => ids.Contains(one.Id) && !(one.PinnedUntil > until) ? one with { PinnedUntil = until } : one)],
    };
}
