namespace Daytwo.Storage;

/// <summary>Writes objects that are in memory as a whole.</summary>
public static class SmallObjects
{
    /// <exception cref="StoreException">The store failed, and has no such object unless it had one before.</exception>
    public static async Task<StoredObject> Put(
        this IObjectStore store, ObjectKey key, ReadOnlyMemory<byte> content, PutOptions options, CancellationToken ct)
    {
        await using var writer = await store.Create(key, options with { SizeHint = content.Length }, ct);
        await writer.Write(content, ct);
        return await writer.Complete(ct);
    }
}
