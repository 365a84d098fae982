using Daytwo.Streams;

namespace Daytwo.Agent.Procedures.Protocol;

/// <summary>The bytes that follow an order, and nothing of the next one.</summary>
internal sealed class AttachedStream(Stream inner, long length) : ForwardStream(FileAccess.Read)
{
    private long _left = length;

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var wanted = (int)Math.Min(buffer.Length, _left);
        if (wanted == 0)
        {
            return 0;
        }

        var read = await inner.ReadAsync(buffer[..wanted], cancellationToken);
        _left -= read;
        return read > 0 ? read : throw new EndOfStreamException($"the connection ended {_left} bytes before the end of what was sent");
    }

    public override int Read(byte[] buffer, int offset, int count) =>
        ReadAsync(buffer.AsMemory(offset, count)).AsTask().GetAwaiter().GetResult();
}
