using System.IO.Pipelines;
using Daytwo.Streams;

namespace Daytwo.Embedded.Watching;

/// <summary>The endless body of a watch. Disposing it ends the watch; a reader that falls too far behind is cut off.</summary>
internal sealed class WatchStream : ForwardStream
{
    private const long LargestBacklog = 256L * 1024 * 1024;
    private readonly Pipe _pipe = new(
        new PipeOptions(pauseWriterThreshold: LargestBacklog, resumeWriterThreshold: LargestBacklog / 2, useSynchronizationContext: false));
    private readonly Stream _reader;
    private readonly Action<WatchStream> _disposed;

    public WatchStream(Action<WatchStream> disposed)
        : base(FileAccess.Read)
    {
        _disposed = disposed;
        _reader = _pipe.Reader.AsStream();
    }

    /// <summary>Hands bytes to the reader without waiting; false when it is too far behind.</summary>
    public bool Append(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(_pipe.Writer.GetSpan(bytes.Length));
        _pipe.Writer.Advance(bytes.Length);
        var flushed = _pipe.Writer.FlushAsync();
        return flushed.IsCompleted;
    }

    /// <summary>Ends the body after what was appended.</summary>
    public void End() => _pipe.Writer.Complete();

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        _reader.ReadAsync(buffer, cancellationToken);

    public override int Read(byte[] buffer, int offset, int count) => _reader.Read(buffer, offset, count);

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _disposed(this);
            _reader.Dispose();
        }

        base.Dispose(disposing);
    }
}
