using Daytwo.Streams;

namespace Daytwo.Unit.Tests.Kubernetes.Support;

/// <summary>A start, and then the same bytes again and again. It ends at 1 GiB, so that a reader without a limit fails its test.</summary>
internal sealed class EndlessStream(byte[] start, byte[] repeated, long length = 1 << 30) : ForwardStream(FileAccess.Read)
{
    private readonly byte[] _block = [.. Enumerable.Repeat(repeated, (4096 / repeated.Length) + 1).SelectMany(bytes => bytes)];

    public long BytesRead { get; private set; }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) => new(Read(buffer.Span));

    public override int Read(Span<byte> buffer)
    {
        var next = BytesRead < start.Length
            ? start.AsSpan((int)BytesRead)
            : _block.AsSpan((int)((BytesRead - start.Length) % _block.Length));
        var count = (int)Math.Min(Math.Min(next.Length, buffer.Length), length - BytesRead);
        next[..count].CopyTo(buffer);
        BytesRead += count;
        return count;
    }
}
