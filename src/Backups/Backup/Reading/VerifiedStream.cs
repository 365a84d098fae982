using System.Buffers;
using Daytwo.Backup.Manifests;
using Daytwo.Etcd.Snapshots;
using Daytwo.Storage;

namespace Daytwo.Backup.Reading;

/// <summary>A snapshot's plain bytes; the end is reported only after every digest was found right.</summary>
/// <remarks>Guarantee: it gives no byte beyond <see cref="Length"/>, however much the object unpacks to.</remarks>
/// <param name="plain">Gives the plain bytes; owns the streams below.</param>
/// <param name="decrypted">The stream below decompression, drained at the end so that bytes after the compressed data show.</param>
internal sealed class VerifiedStream(Stream plain, Stream decrypted, StoredStream stored, PlainBytes expected) : ReadOnlyStream
{
    private readonly SnapshotDigest _digest = new();
    private bool _ended;

    /// <summary>Of the whole snapshot.</summary>
    public override long Length => expected.Size;

    /// <summary>Bytes of the object read so far.</summary>
    public long StoredBytesRead => stored.BytesRead;

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (buffer.IsEmpty || _ended)
        {
            return 0;
        }

        var left = expected.Size - _digest.Bytes;
        var count = left > 0 ? await ReadPlain(buffer[..(int)Math.Min(buffer.Length, left)], cancellationToken) : 0;
        if (count > 0)
        {
            _digest.Append(buffer.Span[..count]);
            return count;
        }

        var hasMore = left <= 0 && await ReadPlain(new byte[1], cancellationToken) > 0;
        // Damage to the stored bytes is reported first, because that has its place.
        await Drain(cancellationToken);
        if (hasMore)
        {
            throw new SnapshotUnreadableException(
                SnapshotFault.Damaged, $"The object holds more than the snapshot of {expected.Size} bytes that the manifest names.");
        }

        CheckEnd();
        _ended = true;
        return 0;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _digest.Dispose();
            plain.Dispose();
            decrypted.Dispose();
            stored.Dispose();
        }

        base.Dispose(disposing);
    }

    private async ValueTask<int> ReadPlain(Memory<byte> buffer, CancellationToken ct)
    {
        try
        {
            return await plain.ReadAsync(buffer, ct);
        }
        catch (InvalidDataException e)
        {
            // Reading on may find the exact place. If not, report what decompression found.
            await Drain(ct);
            throw new SnapshotUnreadableException(
                SnapshotFault.Damaged,
                $"The object cannot be decompressed beyond byte {_digest.Bytes} of the snapshot: {e.Message}",
                stored.BytesRead,
                e);
        }
    }

    private async ValueTask Drain(CancellationToken ct)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(64 * 1024);
        try
        {
            while (await decrypted.ReadAsync(buffer, ct) > 0)
            {
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private void CheckEnd()
    {
        try
        {
            var found = _digest.Verify().File;
            if (_digest.Bytes != expected.Size || found != expected.Sha256)
            {
                throw new SnapshotUnreadableException(
                    SnapshotFault.Damaged,
                    $"The stored bytes are whole, yet what they hold ({_digest.Bytes} bytes) is not the snapshot of {expected.Size} bytes that the manifest names.");
            }
        }
        catch (SnapshotDamagedException e)
        {
            throw new SnapshotUnreadableException(SnapshotFault.Damaged, $"What is stored is not what etcd sent: {e.Message}.", null, e);
        }
    }
}
