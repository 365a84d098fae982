using System.IO.Pipelines;
using Daytwo.Storage;

namespace Daytwo.Bootstrap.Restoring;

/// <summary>Gives the bytes of one stream to several readers, as fast as the slowest takes them. Nothing of them is kept.</summary>
internal sealed class SharedContent
{
    private const int BufferSize = 1 << 20;

    private readonly Stream _source;
    private readonly Pipe[] _pipes;

    /// <param name="length">How many bytes there are.</param>
    public SharedContent(Stream source, long length, int readers)
    {
        _source = source;
        var options = new PipeOptions(
            pauseWriterThreshold: 2 * BufferSize, resumeWriterThreshold: BufferSize, minimumSegmentSize: BufferSize / 4);
        _pipes = [.. Enumerable.Range(0, readers).Select(_ => new Pipe(options))];
        Readers = [.. _pipes.Select(pipe => new Part(pipe.Reader, length))];
    }

    /// <summary>A reader that stops disposes its stream, so that the others go on.</summary>
    public IReadOnlyList<Stream> Readers { get; }

    /// <summary>Reads the stream to its end. When it fails, so do the readers.</summary>
    public async Task Run(CancellationToken ct)
    {
        var buffer = new byte[BufferSize];
        try
        {
            while (await _source.ReadAtLeastAsync(buffer, BufferSize, throwOnEndOfStream: false, ct) is > 0 and var read)
            {
                await Task.WhenAll(_pipes.Select(pipe => pipe.Writer.WriteAsync(buffer.AsMemory(0, read), ct).AsTask()));
            }

            await Complete(null);
        }
        catch (Exception e)
        {
            await Complete(e);
            throw;
        }
    }

    private async Task Complete(Exception? fault)
    {
        foreach (var pipe in _pipes)
        {
            await pipe.Writer.CompleteAsync(fault);
        }
    }

    private sealed class Part(PipeReader reader, long length) : ReadOnlyStream
    {
        private readonly Stream _bytes = reader.AsStream();

        public override long Length => length;

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            _bytes.ReadAsync(buffer, cancellationToken);

        protected override void Dispose(bool disposing)
        {
            _bytes.Dispose();
            base.Dispose(disposing);
        }
    }
}
