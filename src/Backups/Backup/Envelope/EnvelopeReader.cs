using System.Buffers;
using System.Security.Cryptography;
using Daytwo.Backup.Reading;
using Daytwo.Storage;

namespace Daytwo.Backup.Envelope;

/// <summary>
/// Decrypts an envelope frame by frame. Gives out nothing of a frame before it has been authenticated, and ends only at the mark of the
/// end, so that a change, a cut or an exchange of frames shows, with its place.
/// </summary>
internal sealed class EnvelopeReader(Stream input, EncryptionKey key) : ReadOnlyStream
{
    private AesGcm? _cipher;
    private int _frameSize;

    // Holds the frame being decrypted and the byte after it, which shows whether it is the last.
    private byte[] _sealedFrame = [];
    private int _sealedCount;
    private byte[] _plain = [];
    private int _plainStart;
    private int _plainEnd;
    private long _frameNumber;
    private bool _ended;

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (buffer.IsEmpty)
        {
            return 0;
        }

        if (_cipher is null)
        {
            await ReadHeader(cancellationToken);
        }

        while (_plainStart == _plainEnd && !_ended)
        {
            await ReadFrame(cancellationToken);
        }

        var count = Math.Min(buffer.Length, _plainEnd - _plainStart);
        _plain.AsMemory(_plainStart, count).CopyTo(buffer);
        _plainStart += count;
        return count;
    }

    /// <summary>How many bytes an envelope of this size holds. Called before the first read.</summary>
    public async Task<long> ContentLength(long size, CancellationToken ct)
    {
        await ReadHeader(ct);
        var (body, whole) = (size - EnvelopeFormat.HeaderSize, _frameSize + EnvelopeFormat.TagSize);
        return Math.Max(0, body - ((body + whole - 1) / whole * EnvelopeFormat.TagSize));
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _cipher?.Dispose();
            Return(ref _sealedFrame, clear: false);
            Return(ref _plain, clear: true);
            input.Dispose();
        }

        base.Dispose(disposing);
    }

    private async ValueTask ReadHeader(CancellationToken ct)
    {
        var header = new byte[EnvelopeFormat.HeaderSize];
        if (await input.ReadAtLeastAsync(header, header.Length, throwOnEndOfStream: false, ct) is var got && got < header.Length)
        {
            throw new SnapshotUnreadableException(
                SnapshotFault.Damaged, $"The object ends after {got} bytes, inside the envelope's header.", got);
        }

        _cipher = Unwrap(header);
        _sealedFrame = ArrayPool<byte>.Shared.Rent(_frameSize + EnvelopeFormat.TagSize + 1);
        _plain = ArrayPool<byte>.Shared.Rent(_frameSize);
    }

    private AesGcm Unwrap(byte[] header)
    {
        Span<byte> dataKey = stackalloc byte[EnvelopeFormat.DataKeySize];
        _frameSize = EnvelopeHeader.Read(header, key, dataKey);
        var gcm = new AesGcm(dataKey, EnvelopeFormat.TagSize);
        CryptographicOperations.ZeroMemory(dataKey);
        return gcm;
    }

    private async ValueTask ReadFrame(CancellationToken ct)
    {
        var whole = _frameSize + EnvelopeFormat.TagSize;
        _sealedCount += await input.ReadAtLeastAsync(
            _sealedFrame.AsMemory(_sealedCount, whole + 1 - _sealedCount), whole + 1 - _sealedCount, throwOnEndOfStream: false, ct);
        var last = _sealedCount <= whole;
        Open(Math.Min(_sealedCount, whole), last);
        if (last)
        {
            _ended = true;
            return;
        }

        _sealedFrame[0] = _sealedFrame[whole];
        _sealedCount = 1;
        _frameNumber++;
    }

    private void Open(int size, bool last)
    {
        var offset = EnvelopeFormat.HeaderSize + (_frameNumber * (_frameSize + EnvelopeFormat.TagSize));
        _plainStart = 0;
        _plainEnd = 0;
        Span<byte> nonce = stackalloc byte[EnvelopeFormat.NonceSize];
        EnvelopeFormat.WriteFrameNonce(nonce, _frameNumber, last);
        try
        {
            var length = size - EnvelopeFormat.TagSize;
            if (length < 0)
            {
                throw new SnapshotUnreadableException(
                    SnapshotFault.Damaged,
                    $"The object was cut: it ends inside frame {_frameNumber}, at byte {offset + size}.",
                    offset + size);
            }

            _cipher!.Decrypt(
                nonce, _sealedFrame.AsSpan(0, length), _sealedFrame.AsSpan(length, EnvelopeFormat.TagSize), _plain.AsSpan(0, length));
            _plainEnd = length;
        }
        catch (AuthenticationTagMismatchException e)
        {
            throw new SnapshotUnreadableException(
                SnapshotFault.Damaged,
                $"Frame {_frameNumber} (bytes {offset} to {offset + size - 1} of the object) was changed{(last ? ", or the object was cut there" : "")}.",
                offset,
                e);
        }
    }

    private static void Return(ref byte[] array, bool clear)
    {
        if (array.Length > 0)
        {
            ArrayPool<byte>.Shared.Return(array, clear);
            array = [];
        }
    }
}
