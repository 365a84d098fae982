using System.Text;

namespace Daytwo.Streams;

/// <summary>Reads any number of lines, and throws <see cref="InputTooLargeException"/> at one that exceeds a limit.</summary>
/// <remarks>What was read ahead with the line before does not count, so a line may exceed the limit by a few KiB and still pass.</remarks>
internal sealed class LimitedLines : TextReader
{
    private const int ReadAhead = 16 << 10;

    private readonly Counter _input;
    private readonly StreamReader _reader;

    /// <param name="input">Is disposed with the reader.</param>
    /// <param name="encoding">Null for UTF-8.</param>
    public LimitedLines(Stream input, SizeLimit limit, Encoding? encoding = null)
    {
        _input = new Counter(input, limit);
        _reader = new StreamReader(_input, encoding ?? Encoding.UTF8, detectEncodingFromByteOrderMarks: false, ReadAhead);
    }

    public override string? ReadLine()
    {
        var line = _reader.ReadLine();
        _input.Count = 0;
        return line;
    }

    public override async ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken)
    {
        var line = await _reader.ReadLineAsync(cancellationToken).ConfigureAwait(false);
        _input.Count = 0;
        return line;
    }

    public override int Read() => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _reader.Dispose();
        }

        base.Dispose(disposing);
    }

    /// <summary>The reader asks for more only while its line has not ended, so all that was counted by then belongs to that line.</summary>
    private sealed class Counter(Stream input, SizeLimit limit) : ForwardStream(FileAccess.Read)
    {
        public long Count { get; set; }

        public override int Read(byte[] buffer, int offset, int count)
        {
            limit.Check(Count);
            var read = input.Read(buffer, offset, count);
            Count += read;
            return read;
        }

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            limit.Check(Count);
            var read = await input.ReadAsync(buffer, cancellationToken).ConfigureAwait(false);
            Count += read;
            return read;
        }

        protected override void Dispose(bool disposing)
        {
            if (disposing)
            {
                input.Dispose();
            }

            base.Dispose(disposing);
        }
    }
}
