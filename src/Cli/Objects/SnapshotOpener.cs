using System.Globalization;
using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Reading;
using Daytwo.Cli.Backups;
using Daytwo.Cli.CommandLine;
using Daytwo.Etcd.Snapshots;
using Daytwo.Kubernetes.Encryption;
using Daytwo.Objects.Reading;

namespace Daytwo.Cli.Objects;

/// <summary>Opens one snapshot, and reads what a command needs of it. The caller disposes what it gets.</summary>
/// <remarks>Methods throw a <see cref="CliException"/> with the exit code for damage when the snapshot is damaged.</remarks>
/// <param name="spool">The folder for temporary files; null for the system's.</param>
internal sealed class SnapshotOpener(Surroundings around, SavedQuery query, StorageKeys keys, string? spool)
{
    public SavedQuery Query => query;

    public async Task<SavedSnapshot> File(string file, EncryptionKey? key, CancellationToken ct)
    {
        using var line = around.Progress();
        var path = InputFile.Find(file);
        var opened = await Read(file, null, () => SnapshotDatabase.OpenFile(path, key, spool, line.Bytes("reading", null), ct), ct);
        return opened with { Unsigned = opened.Database.IsEncryptedFile ? null : UnsignedSnapshot.FileWarning };
    }

    /// <param name="moment">Null for the snapshot alone.</param>
    public async Task<SavedSnapshot> Stored(OpenedStore store, InventoryEntry entry, Moment? moment, CancellationToken ct)
    {
        using var line = around.Progress();
        var progress = line.Bytes($"reading {entry.Id}", entry.Manifest.Plain.Size);
        var opened = moment is null
            ? await Read(entry.Id.Value, entry.Manifest.CreatedAt, Fetch, ct)
            : await Read($"{entry.Id} with later changes", moment.At ?? entry.Manifest.CreatedAt, Build, ct);
        return opened with { Unsigned = UnsignedSnapshot.IsSigned(entry.Manifest) ? null : UnsignedSnapshot.Warning };

        Task<SnapshotDatabase> Fetch() => SnapshotDatabase.Open(store.Store, entry.Manifest, store.Key, spool, progress, ct);

        async Task<SnapshotDatabase> Build() => new(await MomentDatabase.Build(store.Store, moment, store.Key!, spool, progress, ct));
    }

    public bool Has(SavedSnapshot snapshot, long revision) => query.IsHistory || snapshot.Has(revision, query.Selection);

    /// <param name="revision">Null for its last.</param>
    /// <exception cref="CliException">The snapshot does not have it, and is disposed.</exception>
    public SavedSnapshot AtRevision(SavedSnapshot snapshot, long? revision)
    {
        if (revision is not { } wanted)
        {
            return snapshot;
        }

        if (Has(snapshot, wanted))
        {
            return snapshot with { Revision = Math.Min(wanted, snapshot.Cluster.Revision) };
        }

        snapshot.Dispose();
        var (first, last) = (snapshot.Cluster.FirstRevision, snapshot.Cluster.Revision);
        throw new CliException(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{snapshot.Name} has the revisions from {first} to {last}, not {wanted}; choose one of these, a time with --at, or a snapshot with --id"),
            ExitCode.NotFound);
    }

    private async Task<SavedSnapshot> Read(string name, DateTimeOffset? createdAt, Func<Task<SnapshotDatabase>> open, CancellationToken ct)
    {
        SnapshotDatabase? database = null;
        try
        {
            database = await open();
            return new SavedSnapshot(name, createdAt, database, SavedCluster.Read(database, query.Area, keys, ct));
        }
        catch (Exception e) when (e is SnapshotDamagedException or SnapshotUnreadableException { Fault: SnapshotFault.Damaged })
        {
            database?.Dispose();
            var others = createdAt is null
                ? "Copy the file again, or use another snapshot"
                : "Choose another with --id; 'daytwo backup list' shows them";
            throw new CliException($"{name} is damaged: {e.Message.TrimEnd('.')}. {others}", ExitCode.VerificationFailed, e);
        }
        catch
        {
            database?.Dispose();
            throw;
        }
    }
}
