namespace Daytwo.Storage;

/// <summary>
/// An object being written. Bytes count only after <see cref="Complete"/>; disposing before that aborts and leaves nothing behind
/// (as far as the store can still be reached: <see cref="IObjectStore.ListUnfinished"/> finds the rest).
/// </summary>
/// <remarks>Used by one caller at a time. The given memory may be reused as soon as <see cref="Write"/> completes.</remarks>
public abstract class ObjectWriter : IAsyncDisposable
{
    /// <summary>Appends bytes; waits while the store is slower than the caller.</summary>
    public abstract ValueTask Write(ReadOnlyMemory<byte> bytes, CancellationToken ct);

    /// <summary>Makes the object visible, durable on return.</summary>
    /// <exception cref="StoreException"><see cref="StoreFailure.Exists"/> when
    /// <see cref="PutOptions.OnlyIfAbsent"/> was asked and lost.</exception>
    public abstract ValueTask<StoredObject> Complete(CancellationToken ct);

    public abstract ValueTask DisposeAsync();
}

/// <summary>How to write one object.</summary>
public sealed record PutOptions
{
    public static PutOptions Default { get; } = new();

    public static PutOptions Json { get; } = new() { ContentType = "application/json" };

    /// <summary>An upper bound of the size in bytes if one is known; lets S3 use parts of one size at any total.</summary>
    public long? SizeHint { get; init; }

    public string ContentType { get; init; } = "application/octet-stream";

    /// <summary>
    /// Fail with <see cref="StoreFailure.Exists"/> instead of replacing. Stores without conditional writes check just before the end.
    /// </summary>
    public bool OnlyIfAbsent { get; init; }

    /// <summary>Forbid deletion until then (S3 Object Lock; a directory has no locks and refuses it).</summary>
    public RetentionLock? Lock { get; init; }

    /// <summary>Keep trying for some minutes while the store has trouble. For content that would be costly to send again.</summary>
    public bool Persistent { get; init; }
}
