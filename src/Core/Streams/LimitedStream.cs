namespace Daytwo.Streams;

/// <summary>Passes the bytes of an input up to a limit, and throws <see cref="InputTooLargeException"/> if there are more.</summary>
/// <remarks>Guarantee: it reads at most one byte beyond the limit. An input that knows its length is refused before it is read.</remarks>
public sealed class LimitedStream(Stream input, SizeLimit limit, bool leaveOpen = false) : ForwardStream(FileAccess.Read)
{
    private long _count;

    public override int Read(byte[] buffer, int offset, int count) => Count(input.Read(buffer, offset, Allowed(count)));

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        Count(await input.ReadAsync(buffer[..Allowed(buffer.Length)], cancellationToken).ConfigureAwait(false));

    protected override void Dispose(bool disposing)
    {
        if (disposing && !leaveOpen)
        {
            input.Dispose();
        }

        base.Dispose(disposing);
    }

    private int Allowed(int wanted)
    {
        limit.Check(_count == 0 && input.CanSeek ? input.Length - input.Position : _count);
        return (int)Math.Min(wanted, limit.MaxBytes - _count + 1);
    }

    private int Count(int read)
    {
        _count += read;
        limit.Check(_count);
        return read;
    }
}
