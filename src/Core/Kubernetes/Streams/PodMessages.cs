using System.Net.WebSockets;
using Daytwo.Streams;

namespace Daytwo.Kubernetes.Streams;

/// <summary>The messages of one connection to a pod. Callers keep them all, so the limit is for their sum.</summary>
internal sealed class PodMessages(WebSocket socket, string pod)
{
    private const int MaxBytes = 16 << 20;

    private readonly SizeLimit _limit = new($"what pod {pod} sends", MaxBytes, "check that pod, and the worker that runs it");
    private readonly byte[] _frame = new byte[16 << 10];
    private long _received;

    /// <summary>The next message, which begins with the number of its channel; empty at the end.</summary>
    /// <exception cref="InputTooLargeException">The pod has sent too much.</exception>
    public async Task<byte[]> Read(CancellationToken ct)
    {
        var message = new MemoryStream();
        while (true)
        {
            var read = await socket.ReceiveAsync(_frame, ct).ConfigureAwait(false);
            if (read.MessageType == WebSocketMessageType.Close)
            {
                return [];
            }

            _received += read.Count;
            _limit.Check(_received);
            message.Write(_frame, 0, read.Count);
            if (read.EndOfMessage)
            {
                return message.ToArray();
            }
        }
    }
}
