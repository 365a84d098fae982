using System.Buffers;
using System.IO.Pipelines;
using Daytwo.Streams;

namespace Daytwo.Webhooks.Http;

/// <summary>The two pipes of a connection as one stream, for <c>SslStream</c>. Asynchronous use only; it owns neither pipe.</summary>
internal sealed class DuplexStream(IDuplexPipe pipe) : ForwardStream(FileAccess.ReadWrite)
{
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            var result = await pipe.Input.ReadAsync(cancellationToken).ConfigureAwait(false);
            var all = result.Buffer;
            var count = (int)Math.Min(all.Length, buffer.Length);
            if (count > 0 || buffer.Length == 0 || result.IsCompleted)
            {
                var taken = all.Slice(0, count);
                taken.CopyTo(buffer.Span);
                pipe.Input.AdvanceTo(taken.End);
                return count;
            }

            pipe.Input.AdvanceTo(all.Start, all.End);
        }
    }

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        await pipe.Output.WriteAsync(buffer, cancellationToken).ConfigureAwait(false);

    public override async Task FlushAsync(CancellationToken cancellationToken) =>
        await pipe.Output.FlushAsync(cancellationToken).ConfigureAwait(false);
}

internal sealed record DuplexPipe(PipeReader Input, PipeWriter Output) : IDuplexPipe;
