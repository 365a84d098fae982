using System.Security.Cryptography;
using Daytwo.Streams;

namespace Daytwo.Image.Layers;

/// <summary>Passes writes on and hashes them. Leaves both open.</summary>
internal sealed class HashingStream(Stream inner, IncrementalHash digest) : ForwardStream(FileAccess.Write)
{
    private long _length;

    public override long Length => _length;

    public override long Position
    {
        get => _length;
        set => throw new NotSupportedException();
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        digest.AppendData(buffer);
        inner.Write(buffer);
        _length += buffer.Length;
    }

    public override void Flush() => inner.Flush();
}
