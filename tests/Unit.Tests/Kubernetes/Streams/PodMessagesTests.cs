using System.Net.WebSockets;
using Daytwo.Kubernetes.Streams;
using Daytwo.Streams;

namespace Daytwo.Unit.Tests.Kubernetes.Streams;

public sealed class PodMessagesTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Pod_that_sends_too_much_in_many_messages_or_in_one_is_refused_by_name(bool inMany)
    {
        var wire = new MemoryStream();
        using var pod = WebSocket.CreateFromStream(wire, new WebSocketCreationOptions { IsServer = true });
        for (var i = 0; i < 20; i++)
        {
            await pod.SendAsync(new byte[1 << 20], WebSocketMessageType.Binary, endOfMessage: inMany, default);
        }

        wire.Position = 0;
        using var socket = WebSocket.CreateFromStream(wire, new WebSocketCreationOptions());
        var messages = new PodMessages(socket, "probe");

        var refusal = await Assert.ThrowsAsync<InputTooLargeException>(async () =>
        {
            while (true)
            {
                Assert.Equal(1 << 20, (await messages.Read(default)).Length);
            }
        });

        Assert.StartsWith("what pod probe sends is larger than the limit of 16 MiB: ", refusal.Message, StringComparison.Ordinal);
        Assert.InRange(wire.Position, 16 << 20, 17 << 20);
    }
}
