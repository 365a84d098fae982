using Daytwo.Storage;

namespace Daytwo.Unit.Tests.Backup.Pruning;

/// <summary>A store that shows a lock on every object.</summary>
internal sealed class StrictStore(IObjectStore store, DateTimeOffset lockedUntil) : IObjectStore
{
    public string Address => store.Address;

    public static Action<string, string> Refusing(string action, string keyPart, StoreFailure failure) => (asked, key) =>
        _ = asked == action && key.Contains(keyPart, StringComparison.Ordinal) ? throw new StoreException(failure, "no") : 0;

    public async ValueTask<StoredObject?> Find(ObjectKey key, CancellationToken ct) =>
        await store.Find(key, ct) is { } found ? found with { LockedUntil = lockedUntil } : null;

    public ValueTask<ObjectWriter> Create(ObjectKey key, PutOptions options, CancellationToken ct) => store.Create(key, options, ct);
    public ValueTask<Stream> OpenRead(ObjectKey key, ByteRange? range, CancellationToken ct) => store.OpenRead(key, range, ct);
    public IAsyncEnumerable<StoredObject> List(string prefix, CancellationToken ct) => store.List(prefix, ct);
    public ValueTask Delete(ObjectKey key, CancellationToken ct) => store.Delete(key, ct);
    public IAsyncEnumerable<UnfinishedWrite> ListUnfinished(CancellationToken ct) => store.ListUnfinished(ct);
    public ValueTask Abort(UnfinishedWrite write, CancellationToken ct) => store.Abort(write, ct);
    public ValueTask DisposeAsync() => store.DisposeAsync();
}
