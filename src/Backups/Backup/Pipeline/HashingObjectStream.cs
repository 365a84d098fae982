using System.Runtime.ExceptionServices;
using Daytwo.Backup.Digests;
using Daytwo.Storage;
using Daytwo.Streams;

namespace Daytwo.Backup.Pipeline;

/// <summary>
/// The last stage: hashes the bytes to be stored and hands them to the store. Once a write has
/// failed, every later one fails with the same error.
/// </summary>
/// <param name="run">
/// Cancels every write. When the stages above are disposed, they write what they still hold without a token of their own, and must not wait
/// for a store that does not respond.
/// </param>
internal sealed class HashingObjectStream(ObjectWriter writer, StoredDigest digest, CancellationToken run) : ForwardStream(FileAccess.Write)
{
    private ExceptionDispatchInfo? _broken;

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        _broken?.Throw();
        digest.Append(buffer.Span);
        try
        {
            await writer.Write(buffer, cancellationToken.CanBeCanceled ? cancellationToken : run);
        }
        catch (Exception e)
        {
            _broken = ExceptionDispatchInfo.Capture(e);
            throw;
        }
    }
}
