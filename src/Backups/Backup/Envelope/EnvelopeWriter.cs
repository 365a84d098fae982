using System.Buffers;
using System.Security.Cryptography;
using Daytwo.Streams;

namespace Daytwo.Backup.Envelope;

/// <summary>Encrypts what is written to it, frame by frame, into another stream. <see cref="Complete"/> writes the last frame.</summary>
internal sealed class EnvelopeWriter : ForwardStream
{
    private readonly Stream _output;
    private readonly AesGcm _cipher;
    private readonly byte[] _header;
    private readonly int _frameSize;
    private readonly byte[] _plain;
    private readonly byte[] _frame;
    private int _plainCount;
    private long _frameNumber;
    private bool _headerWritten;

    /// <param name="random">Fills with unpredictable bytes; <see cref="RandomNumberGenerator.Fill"/> outside of tests.</param>
    public EnvelopeWriter(Stream output, EncryptionKey key, Action<Span<byte>> random, int frameSize = EnvelopeFormat.DefaultFrameSize)
        : base(FileAccess.Write)
    {
        _output = output;
        _frameSize = frameSize;
        Span<byte> dataKey = stackalloc byte[EnvelopeFormat.DataKeySize];
        Span<byte> wrapNonce = stackalloc byte[EnvelopeFormat.NonceSize];
        random(dataKey);
        random(wrapNonce);
        _header = EnvelopeHeader.Write(key, dataKey, wrapNonce, frameSize);
        _cipher = new AesGcm(dataKey, EnvelopeFormat.TagSize);
        CryptographicOperations.ZeroMemory(dataKey);
        _plain = ArrayPool<byte>.Shared.Rent(frameSize);
        _frame = ArrayPool<byte>.Shared.Rent(frameSize + EnvelopeFormat.TagSize);
    }

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (!buffer.IsEmpty)
        {
            // A full frame waits for the next byte, for it may be the last and then carries the mark of the end.
            if (_plainCount == _frameSize)
            {
                await WriteFrame(last: false, cancellationToken);
            }

            var take = Math.Min(buffer.Length, _frameSize - _plainCount);
            buffer.Span[..take].CopyTo(_plain.AsSpan(_plainCount));
            _plainCount += take;
            buffer = buffer[take..];
        }
    }

    public async ValueTask Complete(CancellationToken ct) => await WriteFrame(last: true, ct);

    protected override void Dispose(bool disposing)
    {
        if (disposing && _plainCount >= 0)
        {
            _plainCount = -1;
            _cipher.Dispose();
            ArrayPool<byte>.Shared.Return(_plain, clearArray: true);
            ArrayPool<byte>.Shared.Return(_frame);
        }

        base.Dispose(disposing);
    }

    private async ValueTask WriteFrame(bool last, CancellationToken ct)
    {
        if (!_headerWritten)
        {
            _headerWritten = true;
            await _output.WriteAsync(_header, ct);
        }

        await _output.WriteAsync(Seal(last), ct);
    }

    private ReadOnlyMemory<byte> Seal(bool last)
    {
        Span<byte> nonce = stackalloc byte[EnvelopeFormat.NonceSize];
        EnvelopeFormat.WriteFrameNonce(nonce, _frameNumber++, last);
        _cipher.Encrypt(
            nonce, _plain.AsSpan(0, _plainCount), _frame.AsSpan(0, _plainCount), _frame.AsSpan(_plainCount, EnvelopeFormat.TagSize));
        var sealedFrame = _frame.AsMemory(0, _plainCount + EnvelopeFormat.TagSize);
        _plainCount = 0;
        return sealedFrame;
    }
}
