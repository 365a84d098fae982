namespace Daytwo.Storage;

/// <summary>
/// A place for objects: a folder in an S3 bucket, or a directory. Keys are relative to it.
/// </summary>
/// <remarks>
/// Guarantees: an object appears complete or not at all; memory use does not depend on an object's size; every failure is a
/// <see cref="StoreException"/> (or the caller's cancellation); nothing outside the folder is ever read, written or deleted.
/// Safe for use by several threads.
/// </remarks>
public interface IObjectStore : IAsyncDisposable
{
    /// <summary>
    /// Where this is, for people: <c>s3://bucket/prefix at https://endpoint</c> or <c>file:/dir</c>. Never holds a secret.
    /// </summary>
    string Address { get; }

    /// <summary>Starts writing an object, replacing any of that name once complete.</summary>
    ValueTask<ObjectWriter> Create(ObjectKey key, PutOptions options, CancellationToken ct);

    /// <summary>Facts about one object; null when there is none.</summary>
    ValueTask<StoredObject?> Find(ObjectKey key, CancellationToken ct);

    /// <summary>
    /// Opens an object, or a range of it, for reading from start to end. The stream raises <see cref="StoreException"/> too.
    /// </summary>
    /// <exception cref="StoreException"><see cref="StoreFailure.NotFound"/> when there is no such object.</exception>
    ValueTask<Stream> OpenRead(ObjectKey key, ByteRange? range, CancellationToken ct);

    /// <summary>
    /// All objects whose key starts with <paramref name="prefix"/> (empty: all), in ordinal order
    /// of keys. Names that no key of ours can have are left out.
    /// </summary>
    IAsyncEnumerable<StoredObject> List(string prefix, CancellationToken ct);

    /// <summary>Deletes an object with all its versions. No error when there is none.</summary>
    /// <exception cref="StoreException"><see cref="StoreFailure.Locked"/> when a retention lock forbids it.</exception>
    ValueTask Delete(ObjectKey key, CancellationToken ct);

    /// <summary>
    /// The time by the clock that stamps <see cref="StoredObject.Modified"/>; null when only writing an object reveals it.
    /// </summary>
    ValueTask<DateTimeOffset?> ReadClock(CancellationToken ct) => ValueTask.FromResult<DateTimeOffset?>(null);

    /// <summary>
    /// Whether the store enforces a <see cref="RetentionLock"/>; null when it does not tell. Some servers accept a lock, and even show it
    /// on the object, without having any.
    /// </summary>
    ValueTask<bool?> HasLocks(CancellationToken ct) => ValueTask.FromResult<bool?>(null);

    /// <summary>Objects that were deleted, but of which the store has kept a version. None when it does not tell.</summary>
    ValueTask<IReadOnlyList<ObjectKey>> ListHidden(string prefix, CancellationToken ct) => new([]);

    /// <summary>Writes that were started but neither completed nor aborted, for example because their process was killed.</summary>
    IAsyncEnumerable<UnfinishedWrite> ListUnfinished(CancellationToken ct);

    /// <summary>Frees what an unfinished write holds. No error when it is gone.</summary>
    ValueTask Abort(UnfinishedWrite write, CancellationToken ct);
}

/// <summary>Part of an object.</summary>
/// <param name="Offset">First byte, from 0.</param>
/// <param name="Length">Number of bytes, at least 1; fewer come when the object ends before.</param>
public readonly record struct ByteRange(long Offset, long Length);
