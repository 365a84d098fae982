using System.Text.Json;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Backup.Ownership;

/// <summary>Keeps generations in a store, as <c>generations/ID.json</c>.</summary>
public static class GenerationFiles
{
    private const string Root = "generations/", Name = "generation", Suffix = ".json";

    /// <exception cref="StoreException">The store cannot be listed or read.</exception>
    public static async Task<Generations> Read(IObjectStore store, EncryptionKey? key, CancellationToken ct)
    {
        var files = await store.List(Root, ct).Select(file => file.Key)
            .Where(file => file.Value.EndsWith(Suffix, StringComparison.Ordinal)).ToArrayAsync(ct);
        var read = new Generation?[files.Length];
        await Parallel.ForAsync(0, files.Length, ct, async (i, token) => read[i] = await Read(store, files[i], key, token));
        return new Generations([.. read.OfType<Generation>()], [.. files.Where((_, i) => read[i] is null).Select(file => file.Value)]);
    }

    /// <exception cref="StoreException">The store failed.</exception>
    public static async Task<Generation> Write(IObjectStore store, GenerationRecord record, EncryptionKey? key, CancellationToken ct)
    {
        var document = SignedDocument.Write(Name, record, DocumentJson.Default.GenerationRecord, key);
        var id = Generation.IdOf(record, document);
        await store.Put(KeyOf(id), document, PutOptions.Json, ct);
        return new Generation(id, record, IsSigned: true);
    }

    private static ObjectKey KeyOf(string id) => ObjectKey.Of(Root + id + Suffix);

    private static async Task<Generation?> Read(IObjectStore store, ObjectKey file, EncryptionKey? key, CancellationToken ct)
    {
        try
        {
            if (await InventoryReader.ReadDocument(store, file, [], ct) is not { } document)
            {
                return null;
            }

            var (record, signature, _) = SignedDocument.Read(Name, document.Bytes, DocumentJson.Default.GenerationRecord, key);
            var id = Generation.IdOf(record, document.Bytes);
            return KeyOf(id) == file ? new Generation(id, record, signature is SignatureState.Valid or SignatureState.Absent) : null;
        }
        catch (Exception e) when (e is JsonException or StoreException { Failure: StoreFailure.Archived })
        {
            return null;
        }
    }
}
