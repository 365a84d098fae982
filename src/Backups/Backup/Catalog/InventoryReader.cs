using System.Text.Json;
using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Backup.Catalog;

/// <summary>Rebuilds the <see cref="Inventory"/> from a store.</summary>
public static class InventoryReader
{
    private const int MaxDocumentSize = 1 << 20;
    private const int FewestReaders = 8;

    /// <summary>At 25 ms each they stay below the 5,500 reads a second that S3 allows for a prefix.</summary>
    private const int MostReaders = 128;

    /// <summary>A small store does not get a connection for each of its snapshots.</summary>
    private const int SnapshotsPerReader = 16;

    /// <param name="key">Checks signatures; null leaves them unchecked.</param>
    /// <exception cref="StoreException">The store cannot be listed or read. A single damaged
    /// document is a problem in the result instead.</exception>
    public static async Task<Inventory> Read(IObjectStore store, EncryptionKey? key, CancellationToken ct)
    {
        var folders = await Folders(store, ct);
        var entries = new InventoryEntry?[folders.Count];
        var archived = new ArchivedSnapshot?[folders.Count];
        var problems = new List<InventoryProblem>();
        var readers = Math.Clamp(folders.Count / SnapshotsPerReader, FewestReaders, MostReaders);
        await Parallel.ForAsync(
            0,
            folders.Count,
            new ParallelOptions { MaxDegreeOfParallelism = readers, CancellationToken = ct },
            async (i, token) =>
            {
                var found = new List<InventoryProblem>();
                try
                {
                    var entry = await ReadEntry(store, folders[i].Id, folders[i].HasNote, key, found, token);
                    entries[i] = entry is null
                        ? null
                        : await CheckData(store, entry with { PinnedUntil = folders[i].PinnedUntil }, folders[i].Data, token);
                }
                catch (StoreException e) when (e is { Failure: StoreFailure.Archived, Archive: { } archive })
                {
                    archived[i] = await Describe(store, folders[i], archive, token);
                }

                lock (problems)
                {
                    var storedAt = entries[i] is null ? folders[i].Manifest?.Modified : null;
                    problems.AddRange(found.Select(problem => problem with { StoredAt = storedAt }));
                }
            });
        return new Inventory(
            [.. entries.OfType<InventoryEntry>().OrderByDescending(e => e.Manifest.CreatedAt).ThenByDescending(e => e.Id)],
            [.. problems.OrderBy(p => p.Key, StringComparer.Ordinal)])
        {
            Archived = [.. archived.OfType<ArchivedSnapshot>().OrderByDescending(a => a.StoredAt)],
        };
    }

    /// <summary>
    /// One snapshot of the store; null when there is no finished one with this id, or it is one of <paramref name="problems"/>.
    /// </summary>
    /// <exception cref="StoreException"><see cref="StoreFailure.Archived"/> among others: its
    /// manifest must be restored from an archive first.</exception>
    public static async Task<InventoryEntry?> Find(
        IObjectStore store, SnapshotId id, EncryptionKey? key, ICollection<InventoryProblem> problems, CancellationToken ct) =>
        await ReadEntry(store, id, hasNote: true, key, problems, ct) is { } entry ? await CheckData(store, entry, [], ct) : null;

    private static async Task<List<SnapshotFolder>> Folders(IObjectStore store, CancellationToken ct)
    {
        var folders = new Dictionary<SnapshotId, SnapshotFolder>();
        await foreach (var stored in store.List(SnapshotLayout.Root, ct))
        {
            if (SnapshotLayout.TryParse(stored.Key, out var id, out var file))
            {
                if (!folders.TryGetValue(id, out var folder))
                {
                    folders.Add(id, folder = new SnapshotFolder(id));
                }

                folder.Add(file, stored);
            }
        }

        return [.. folders.Values.Where(f => f.Manifest is not null)];
    }

    /// <param name="manifest">The archive of the manifest.</param>
    private static async Task<ArchivedSnapshot> Describe(
        IObjectStore store, SnapshotFolder folder, ObjectArchive manifest, CancellationToken ct)
    {
        var archives = new List<ObjectArchive> { manifest };
        foreach (var data in folder.Data)
        {
            if (await store.Find(data.Key, ct) is { Archive: { } archive })
            {
                archives.Add(archive);
            }
        }

        return new ArchivedSnapshot(folder.Id, folder.Manifest!.Modified, folder.Data.Sum(d => d.Size), archives);
    }

    /// <summary>
    /// Checks that the data exists and has the right length. A listing that runs during a backup
    /// may have missed it, so the store is asked again before a fault is reported.
    /// </summary>
    private static async Task<InventoryEntry> CheckData(
        IObjectStore store, InventoryEntry entry, IReadOnlyList<StoredObject> data, CancellationToken ct)
    {
        var stored = entry.Manifest.Stored;
        var key = SnapshotLayout.Data(entry.Id, stored.Name);
        return data.Any(d => d.Key == key && d.Size == stored.Size && d.Archive is null) ? entry : await store.Find(key, ct) switch
        {
            null => entry with { DataFault = $"Its data, {key}, is missing." },
            { } found when found.Size != stored.Size => entry with
            {
                DataFault = $"Its data, {key}, has {found.Size} bytes instead of {stored.Size}.",
            },
            var found => entry with { Archive = found.Archive },
        };
    }

    private static async Task<InventoryEntry?> ReadEntry(
        IObjectStore store, SnapshotId id, bool hasNote, EncryptionKey? key, ICollection<InventoryProblem> problems, CancellationToken ct)
    {
        var manifestKey = SnapshotLayout.Manifest(id);
        if (await ReadDocument(store, manifestKey, problems, ct) is not { } document)
        {
            return null;
        }

        var reading = ManifestDocument.Read(id, document.Bytes, key);
        if (reading.Problem is { } problem)
        {
            problems.Add(new InventoryProblem(manifestKey.Value, problem));
            return null;
        }

        var manifest = reading.Manifest!;
        var latest = hasNote ? await ReadNote(store, id, manifest, key, problems, ct) : null;
        var claimed = document.LockedUntil ?? manifest.Stored.Lock?.Until;
        return new InventoryEntry(id, manifest, reading.Signature, latest ?? manifest.Verification)
        {
            LockedUntil = claimed is not null && await store.HasLocks(ct) == true ? claimed : null,
        };
    }

    private static async Task<VerificationRecord?> ReadNote(
        IObjectStore store,
        SnapshotId id,
        SnapshotManifest manifest,
        EncryptionKey? key,
        ICollection<InventoryProblem> problems,
        CancellationToken ct)
    {
        var noteKey = SnapshotLayout.Verification(id);
        try
        {
            if (await ReadDocument(store, noteKey, problems, ct) is not { } document)
            {
                return null;
            }

            var note = SignedDocument.Read("verification", document.Bytes, DocumentJson.Default.VerificationNote, key);
            if (note.Value.Id == id.Value
                && note.Value.StoredSha256 == manifest.Stored.Sha256
                && note.Signature is not (SignatureState.Invalid or SignatureState.Missing))
            {
                return note.Value.Verification;
            }

            problems.Add(
                new InventoryProblem(
                    noteKey.Value,
                    "This verification result belongs to another snapshot or key. It is ignored; verify again to replace it."));
        }
        catch (JsonException e)
        {
            problems.Add(
                new InventoryProblem(
                    noteKey.Value, $"This verification result is damaged ({e.Message}). It is ignored; verify again to replace it."));
        }
        catch (StoreException e) when (e.Failure == StoreFailure.Archived)
        {
            // The manifest says enough.
        }

        return null;
    }

    /// <summary>A small object; null when another process has just deleted it, or it is not a document.</summary>
    internal static async Task<StoredDocument?> ReadDocument(
        IObjectStore store, ObjectKey key, ICollection<InventoryProblem> problems, CancellationToken ct)
    {
        try
        {
            await using var stream = await store.OpenRead(key, new ByteRange(0, MaxDocumentSize + 1), ct);
            var buffer = new MemoryStream();
            await stream.CopyToAsync(buffer, ct);
            if (buffer.Length is > 0 and <= MaxDocumentSize)
            {
                return new StoredDocument(buffer.ToArray(), (stream as ReadOnlyStream)?.LockedUntil);
            }

            problems.Add(
                new InventoryProblem(
                    key.Value,
                    $"This object has {(buffer.Length == 0 ? "no content" : "more than 1 MiB")} and is not a document of daytwo."));
        }
        catch (StoreException e) when (e.Failure == StoreFailure.NotFound)
        {
            return null;
        }

        return null;
    }
}

/// <summary>What a listing shows of one snapshot.</summary>
internal sealed class SnapshotFolder(SnapshotId id)
{
    private readonly List<StoredObject> _data = [];

    public SnapshotId Id => id;

    public StoredObject? Manifest { get; private set; }

    public bool HasNote { get; private set; }

    public DateTimeOffset? PinnedUntil { get; private set; }

    /// <summary>The data of every attempt.</summary>
    public IReadOnlyList<StoredObject> Data => _data;

    public void Add(SnapshotPart part, StoredObject stored)
    {
        Manifest = part == SnapshotPart.Manifest ? stored : Manifest;
        HasNote |= part == SnapshotPart.Verification;
        if (part == SnapshotPart.Data)
        {
            _data.Add(stored);
        }
        else if (part == SnapshotPart.Pin)
        {
            PinnedUntil = new[] { PinnedUntil, Pruning.Pins.EndOf(Path.GetFileName(stored.Key.Value)) }.Max();
        }
    }
}

/// <summary>A small object, read whole.</summary>
/// <param name="LockedUntil">Until when the store refuses to delete it; null when it does not refuse, or does not say.</param>
internal sealed record StoredDocument(byte[] Bytes, DateTimeOffset? LockedUntil);
