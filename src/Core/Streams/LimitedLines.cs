using System.Text;

namespace Daytwo.Streams;

/// <summary>Reads any number of lines, and throws <see cref="InputTooLargeException"/> at one that exceeds a limit.</summary>
/// <remarks>
/// Lines end as for <see cref="StreamReader"/>, which takes eight times the length of a long line in memory. This takes twice the length.
/// The limit counts characters, so a line that is not ASCII may have more bytes.
/// </remarks>
public sealed class LimitedLines : TextReader
{
    private const int ReadAhead = 16 << 10;

    private readonly Stream _input;
    private readonly SizeLimit _limit;
    private readonly StreamReader _text;
    private readonly char[] _characters = new char[2 * ReadAhead];
    private StringBuilder? _begunLine;
    private ReadOnlyMemory<char> _unread;
    private char? _skipped;
    private bool _hasEnded;

    /// <param name="input">Is disposed with the reader.</param>
    /// <param name="encoding">Applies unless a byte order mark names another. Null for UTF-8 alone.</param>
    public LimitedLines(Stream input, SizeLimit limit, Encoding? encoding = null)
    {
        (_input, _limit) = (input, limit);
        _text = new StreamReader(
            new ShortReads(input), encoding ?? Encoding.UTF8, detectEncodingFromByteOrderMarks: encoding is not null, ReadAhead);
    }

    /// <summary>Whether a line was too long. Its sender may be waiting to send more of it.</summary>
    public bool HasRefused { get; private set; }

    public override string? ReadLine()
    {
        string? line;
        while (!TryTakeLine(out line))
        {
            Take(_text.Read(_characters));
        }

        return line;
    }

    public override async ValueTask<string?> ReadLineAsync(CancellationToken cancellationToken)
    {
        string? line;
        while (!TryTakeLine(out line))
        {
            Take(await _text.ReadAsync(_characters, cancellationToken).ConfigureAwait(false));
        }

        return line;
    }

    public override int Read() => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _text.Dispose();
            _input.Dispose();
        }

        base.Dispose(disposing);
    }

    private void Take(int count) => (_hasEnded, _unread) = (count == 0, _characters.AsMemory(0, count));

    /// <param name="line">Null at the end of the input.</param>
    /// <returns>False when more must be read first.</returns>
    private bool TryTakeLine(out string? line)
    {
        if (!_unread.IsEmpty)
        {
            _unread = _unread.Span[0] == _skipped ? _unread[1..] : _unread;
            _skipped = null;
        }

        var text = _unread.Span;
        var end = text.IndexOfAny('\r', '\n');
        var part = end < 0 ? text : text[..end];
        var length = (_begunLine?.Length ?? 0) + part.Length;
        HasRefused = length > _limit.MaxBytes;
        _limit.Check(length);
        if (end < 0 && !_hasEnded)
        {
            if (!part.IsEmpty)
            {
                _begunLine ??= new StringBuilder();
                _begunLine.Append(part);
            }

            _unread = default;
            line = null;
            return false;
        }

        line = _begunLine is null ? part.ToString() : _begunLine.Append(part).ToString();
        _begunLine = null;
        if (end < 0)
        {
            _unread = default;
            line = line.Length == 0 ? null : line;
            return true;
        }

        // The line feed after a carriage return may not have arrived yet, and must not be waited for.
        _skipped = text[end] == '\r' ? '\n' : null;
        _unread = _unread[(end + 1)..];
        return true;
    }

    /// <summary>After a read that fills its buffer, <see cref="StreamReader"/> waits for more. The sender may wait for an answer.</summary>
    private sealed class ShortReads(Stream input) : ForwardStream(FileAccess.Read)
    {
        public override int Read(byte[] buffer, int offset, int count) => input.Read(buffer, offset, count - 1);

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            input.ReadAsync(buffer[..^1], cancellationToken);
    }
}
