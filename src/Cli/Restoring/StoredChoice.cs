using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Backup.Reading;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Cli.Backups;
using Daytwo.Storage;

namespace Daytwo.Cli.Restoring;

/// <summary>Finds the snapshot or the moment to restore in a store, and keeps it readable.</summary>
/// <param name="named">The id of a snapshot; null for none.</param>
/// <param name="wanted">Null unless a moment was named.</param>
internal sealed class StoredChoice(IObjectStore store, EncryptionKey? key, string? named, WantedMoment? wanted) : IDisposable
{
    private readonly List<string?> _warnings = [];
    private MomentSource? _moment;
    private DateTimeOffset? _newer;
    private SnapshotId[] _kept = [];

    public IEnumerable<string> Warnings => _warnings.OfType<string>();

    public MomentNote Note => new(_moment?.Moment, _newer);

    /// <param name="begun">The id of the snapshot whose restore was interrupted, or null.</param>
    /// <exception cref="CliException">There is no such snapshot, it cannot be read, or the user must choose.</exception>
    /// <exception cref="SnapshotUnreadableException">The key is not that of the snapshot.</exception>
    public async Task<RestoreSource> Make(string? begun, CancellationToken ct)
    {
        var inventory = await InventoryReader.Read(store, key, ct);
        var id = named ?? begun;
        if (id is null && wanted is null or WantedMoment.Latest)
        {
            await SharedStore.RequireOneCluster(store, inventory, key, ct);
        }

        var isStored = inventory.Snapshots.Any(snapshot => snapshot.Id.Value == id);
        var stored = await StoredMoments.Read(store, inventory, ct);
        var at = NewerChanges.Resolve(wanted, stored) ?? (isStored ? null : Moment.Named(id));
        _warnings.Add(at is WantedMoment.Latest || (at is null && id is null) ? stored.Stranded?.ToString() : null);
        if (at is not null && await LatestData.Snapshot(store, inventory, at, ct) is { } ahead)
        {
            (at, id) = (null, ahead.Id.Value);
        }

        if (at is null)
        {
            var source = SnapshotChoice.Of(inventory, store.Address, id);
            // A missing key would otherwise show only when the snapshot is sent.
            await (await SnapshotReader.Open(store, source.Snapshot, key, ct)).DisposeAsync();
            if (id is null)
            {
                NewerChanges.RequireNone(stored, source.Snapshot);
                _warnings.Add(SnapshotArgument.SkippedWarning(inventory, source.Snapshot));
                _warnings.Add(SnapshotChoice.OtherKeyWarning(inventory, source.Snapshot));
            }

            _newer = stored.After(source.Snapshot);
            return InStore(source, inventory, SnapshotId.Parse(source.Snapshot.Id));
        }

        var changesKey = MomentOption.Key(key);
        var found = await MomentFinder.Find(store, inventory, changesKey, at, ct);
        var database = await MomentDatabase.Build(store, found, changesKey, spoolDirectory: null, progress: null, ct);
        _moment = new MomentSource(found, database);
        return InStore(_moment.ToRestore(await HistoryReader.Read(store, ct)) with { Database = database }, inventory, found.Snapshot.Id);
    }

    public Task<Stream> Open(SnapshotManifest snapshot, CancellationToken ct) =>
        _moment is null ? SnapshotReader.OpenForSending(store, snapshot, key, ct) : Task.FromResult(_moment.OpenRead());

    public void Dispose() => _moment?.Dispose();

    /// <summary>Lets nothing delete the snapshots with which the restore can be repeated or taken back.</summary>
    /// <returns>A warning when the store refuses: credentials for a restore need only read. Else null.</returns>
    public async Task<string?> Pin(DateTimeOffset now, CancellationToken ct)
    {
        try
        {
            await Pins.Add(store, _kept, now + Pins.AfterRestore, ct);
            return null;
        }
        catch (StoreException e)
        {
            return $"{_kept[^1]} and later snapshots cannot be pinned from here; 'daytwo backup list' shows whether the operator has done "
                + $"it after the restore. {e.Message}";
        }
    }

    private RestoreSource InStore(RestoreSource source, Inventory inventory, SnapshotId snapshot)
    {
        _kept = [.. Succession.KeptByRestore([.. inventory.Snapshots.Select(entry => entry.ForRetention())], snapshot)];
        return source with
        {
            Store = store,
            Key = key,
            Alternatives = [.. inventory.Snapshots.Where(SnapshotChoice.IsUsable).Select(entry => entry.Manifest)],
        };
    }
}
