using System.CommandLine;
using Daytwo.Backup;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Reading;
using Daytwo.Cli.Backups;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Output;
using Daytwo.Etcd.Snapshots;
using Daytwo.Kubernetes.Encryption;
using Daytwo.Objects.Reading;
using Daytwo.Storage;

namespace Daytwo.Cli.Objects;

/// <summary>The options that say from which snapshot objects are read: of a store, or in a file.</summary>
internal sealed class SavedSource
{
    private readonly Surroundings _around;
    private readonly StoreOptions _store = new(required: false);
    private readonly ValueOption<string?> _file = new(
        "--file", "FILE", "Read this file instead of a store: from 'etcdctl snapshot save', or copied from a store");

    private readonly ValueOption<string?> _id = new(
        "--id", "ID", "This snapshot alone (default: the newest, with the changes stored since)");
    private readonly Option<DateTimeOffset?> _at;
    private readonly StorageKeyOptions _keys = new();
    private readonly ValueOption<string?> _spool = new(
        "--spool-dir", "DIR", "Folder for the encrypted temporary file (default: the system's)");

    public SavedSource(Surroundings around)
    {
        _around = around;
        _at = TimeOption.Create("--at", "The last stored state at or before this time; without a zone it is local", around.Time);
    }

    public void AddTo(Command command)
    {
        _store.AddTo(command);
        _keys.AddTo(command);
        foreach (var option in new Option[] { _file, _id, _at, _spool })
        {
            command.Options.Add(option);
        }

        command.Validators.Add(result =>
        {
            var (to, file) = (result.GetResult("--to") is not null, result.GetResult(_file) is not null);
            if (to == file)
            {
                result.AddError(to ? "--to and --file exclude each other" : "name the store with --to, or a snapshot file with --file");
            }
            else if (file && (result.GetResult(_id) is not null || result.GetResult(_at) is not null))
            {
                result.AddError("--id and --at choose a snapshot of a store, and there is only one in --file");
            }
            else if (result.GetResult(_id) is not null && result.GetResult(_at) is not null)
            {
                result.AddError("--id and --at exclude each other");
            }
        });
    }

    /// <summary>Whether the user said which snapshot.</summary>
    public bool IsChosen(ParseResult parsed) =>
        parsed.GetValue(_file) is not null || parsed.GetValue(_id) is not null || parsed.GetValue(_at) is not null;

    /// <summary>The snapshot that the options name. The caller disposes it.</summary>
    public Task<SavedSnapshot> Open(ParseResult parsed, ObjectSelection selection, CancellationToken ct) =>
        OpenAt(parsed, parsed.GetValue(_at), selection, ct);

    /// <summary>The newest snapshot of the store at or before a time. The caller disposes it.</summary>
    public async Task<SavedSnapshot> OpenAt(ParseResult parsed, DateTimeOffset? at, ObjectSelection selection, CancellationToken ct)
    {
        await foreach (var snapshot in All(parsed, at, selection, ct))
        {
            return snapshot;
        }

        throw new InvalidOperationException("There is a snapshot, or an error.");
    }

    /// <summary>The snapshot that the options name, then each that is older. The caller disposes them.</summary>
    public IAsyncEnumerable<SavedSnapshot> All(ParseResult parsed, ObjectSelection selection, CancellationToken ct) =>
        All(parsed, parsed.GetValue(_at), selection, ct);

    private async IAsyncEnumerable<SavedSnapshot> All(
        ParseResult parsed,
        DateTimeOffset? at,
        ObjectSelection selection,
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken ct)
    {
        var keys = await _keys.Read(parsed, ct);
        using var key = _store.Key(parsed);
        if (parsed.GetValue(_file) is { } file)
        {
            var opened = await Read(file, null, () => OpenFile(parsed, InputFile.Find(file), key, ct), selection, keys, ct);
            yield return opened with { Unsigned = opened.Database.IsEncryptedFile ? null : UnsignedSnapshot.FileWarning };
            yield break;
        }

        await using var store = _store.OpenExisting(parsed, _around.Time);
        var entries = Choose(await InventoryReader.Read(store, key, ct), store.Address, parsed.GetValue(_id), at);
        var moments = key is null || parsed.GetValue(_id) is not null ? null : await MomentFinder.Continue(store, entries, key, at, ct);
        foreach (var entry in entries)
        {
            var moment = moments?.GetValueOrDefault(entry.Id.Value);
            if (new MomentNote(moment).Uncertain is { } uncertain)
            {
                _around.Error.WriteLine(uncertain);
            }

            var name = moment is null ? entry.Id.Value : $"{entry.Id} with later changes";
            var opening = () => OpenStored(parsed, store, entry, moment, key, ct);
            var opened = await Read(name, moment?.At ?? entry.Manifest.CreatedAt, opening, selection, keys, ct);
            yield return opened with { Unsigned = UnsignedSnapshot.IsSigned(entry.Manifest) ? null : UnsignedSnapshot.Warning };
        }
    }

    /// <exception cref="CliException">There is none; the message says what the store has instead.</exception>
    private InventoryEntry[] Choose(Inventory inventory, string store, string? id, DateTimeOffset? at)
    {
        var readable = inventory.Snapshots.Where(entry => entry is { Archive: null, DataFault: null }).ToArray();
        if (id is not null)
        {
            var chosen = inventory.Snapshots.FirstOrDefault(entry => entry.Id.Value == id)
                ?? throw new CliException($"{store} has no snapshot {id}; 'daytwo backup list' shows what it has", ExitCode.NotFound);
            return chosen.Archive is { } archive ? throw new CliException($"{id}: {archive.Remedy}") : [chosen];
        }

        InventoryEntry[] fitting = [.. readable.Where(entry => at is null || entry.Manifest.CreatedAt <= at)];
        return fitting.Length > 0 ? fitting
            : readable.Length > 0 ? throw new CliException(
                $"--at: {store} has no snapshot from {Time(at!.Value)} or before; the oldest is from {Time(readable[^1].Manifest.CreatedAt)}", ExitCode.NotFound)
            : throw new CliException(
                $"{store} has no snapshot that can be read now{(inventory.Problems is [var problem, ..] ? $": {problem.Key}: {problem.Message}" : "")}",
                ExitCode.NotFound);
    }

    private string Time(DateTimeOffset time) => LocalTime.Of(time, _around.Time.LocalTimeZone);

    private async Task<SnapshotDatabase> OpenFile(ParseResult parsed, string path, EncryptionKey? key, CancellationToken ct)
    {
        using var line = _around.Progress();
        return await SnapshotDatabase.OpenFile(path, key, parsed.GetValue(_spool), line.Bytes("reading", null), ct);
    }

    private async Task<SnapshotDatabase> OpenStored(
        ParseResult parsed, IObjectStore store, InventoryEntry entry, Moment? moment, EncryptionKey? key, CancellationToken ct)
    {
        using var line = _around.Progress();
        var progress = line.Bytes("reading", entry.Manifest.Plain.Size);
        return moment is null
            ? await SnapshotDatabase.Open(store, entry.Manifest, key, parsed.GetValue(_spool), progress, ct)
            : new SnapshotDatabase(await MomentDatabase.Build(store, moment, key!, parsed.GetValue(_spool), progress, ct));
    }

    private static async Task<SavedSnapshot> Read(
        string name,
        DateTimeOffset? createdAt,
        Func<Task<SnapshotDatabase>> open,
        ObjectSelection selection,
        StorageKeys keys,
        CancellationToken ct)
    {
        SnapshotDatabase? database = null;
        try
        {
            database = await open();
            return new SavedSnapshot(name, createdAt, database, SavedCluster.Read(database, selection, keys, ct));
        }
        catch (Exception e) when (e is SnapshotDamagedException or SnapshotUnreadableException { Fault: SnapshotFault.Damaged })
        {
            database?.Dispose();
            var others = createdAt is null ? "Copy the file again, or use another snapshot" : "Choose another with --id; 'daytwo backup list' shows them";
            throw new CliException($"{name} is damaged: {e.Message.TrimEnd('.')}. {others}", ExitCode.VerificationFailed, e);
        }
        catch (UnknownResourceException e)
        {
            database?.Dispose();
            throw new CliException($"{e.Message}; 'daytwo backup objects' shows what {name} holds", ExitCode.NotFound, e);
        }
        catch
        {
            database?.Dispose();
            throw;
        }
    }
}

/// <summary>An open snapshot.</summary>
/// <param name="Name">Its id, or its file.</param>
/// <param name="CreatedAt">Null when only the snapshot itself could say.</param>
internal sealed record SavedSnapshot(string Name, DateTimeOffset? CreatedAt, SnapshotDatabase Database, SavedCluster Cluster) : IDisposable
{
    /// <summary>The warning that no key vouches for it; null when one does.</summary>
    public string? Unsigned { get; init; }

    /// <summary>When it was taken, as far as that is known.</summary>
    public DateTimeOffset? Time => CreatedAt ?? Cluster.Clock.At(Cluster.Revision);

    public void Dispose() => Database.Dispose();
}
