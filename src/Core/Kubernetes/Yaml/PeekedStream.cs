using Daytwo.Streams;

namespace Daytwo.Kubernetes.Yaml;

/// <summary>A stream whose first bytes can be looked at before it is read, because pipes cannot be rewound.</summary>
internal sealed class PeekedStream : ForwardStream
{
    private readonly Stream _rest;
    private readonly byte[] _start;
    private int _read;

    /// <summary>Waits for this many bytes, or for a whole line.</summary>
    public PeekedStream(Stream stream, int most)
        : base(FileAccess.Read)
    {
        _rest = stream;
        var (start, length) = (new byte[most], 0);
        while (length < most
            && !start.AsSpan(0, length).Contains((byte)'\n')
            && stream.Read(start, length, most - length) is > 0 and var read)
        {
            length += read;
        }

        _start = start[..length];
    }

    public ReadOnlySpan<byte> Start => _start;

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        if (_read == _start.Length)
        {
            return _rest.Read(buffer);
        }

        var count = Math.Min(buffer.Length, _start.Length - _read);
        _start.AsSpan(_read, count).CopyTo(buffer);
        _read += count;
        return count;
    }
}
