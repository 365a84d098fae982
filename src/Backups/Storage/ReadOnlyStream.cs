using Daytwo.Streams;

namespace Daytwo.Storage;

/// <summary>Bytes on their way from a store, read forward and only asynchronously.</summary>
public abstract class ReadOnlyStream() : ForwardStream(FileAccess.Read)
{
    /// <summary>Until when a lock protects the object from deletion; null when there is no lock or the store does not say.</summary>
    public virtual DateTimeOffset? LockedUntil => null;

    public abstract override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default);
}
