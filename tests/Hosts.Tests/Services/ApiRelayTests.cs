using System.Net;
using System.Net.Sockets;
using Daytwo.Hosts.Services;

namespace Daytwo.Hosts.Tests.Services;

public sealed class ApiRelayTests
{
    private static readonly CancellationToken Stop = TestContext.Current.CancellationToken;

    [Fact]
    public async Task Clients_of_a_stopped_server_reach_another_one_until_it_starts_again()
    {
        using var other = Server(0);
        using var own = Server(0);
        var address = (IPEndPoint)own.LocalEndpoint;

        using var stopped = Server(0);
        var gone = (IPEndPoint)stopped.LocalEndpoint;
        stopped.Stop();

        var relay = ApiRelay.Start(address, [gone, (IPEndPoint)other.LocalEndpoint], TimeProvider.System);
        own.Stop();
        using var client = await Connect(address);
        using var passedOn = await other.AcceptTcpClientAsync(Stop);
        await AssertTalk(client, passedOn);

        await relay.DisposeAsync();
        using var restarted = Server(address.Port);
        using var next = await Connect(address);
        using var own2 = await restarted.AcceptTcpClientAsync(Stop);
        await AssertTalk(next, own2);
        await AssertTalk(passedOn, client);
    }

    [Fact]
    public async Task Connection_above_the_limit_is_closed_and_the_others_go_on()
    {
        using var other = Server(0);
        using var own = Server(0);
        var address = (IPEndPoint)own.LocalEndpoint;
        await using var relay = ApiRelay.Start(address, [(IPEndPoint)other.LocalEndpoint], TimeProvider.System, maxConnections: 1);
        own.Stop();
        using var first = await Connect(address);
        using var passedOn = await other.AcceptTcpClientAsync(Stop);

        using var second = await Connect(address);

        Assert.Equal(0, await second.GetStream().ReadAsync(new byte[1], Stop));
        await AssertTalk(first, passedOn);

        first.Close();
        var accepting = other.AcceptTcpClientAsync(Stop).AsTask();
        while (!accepting.IsCompleted)
        {
            // Until the relay has noticed that the place is free.
            using var next = await Connect(address);
            await Task.WhenAny(accepting, next.GetStream().ReadAsync(new byte[1], Stop).AsTask());
        }

        (await accepting).Dispose();
    }

    private static TcpListener Server(int port)
    {
        var server = new TcpListener(IPAddress.Loopback, port);
        server.Start();
        return server;
    }

    /// <summary>The port is closed for a moment, and clients try again.</summary>
    private static async Task<TcpClient> Connect(IPEndPoint address)
    {
        while (true)
        {
            var client = new TcpClient();
            try
            {
                await client.ConnectAsync(address, Stop);
                return client;
            }
            catch (SocketException)
            {
                client.Dispose();
                await Task.Yield();
            }
        }
    }

    private static async Task AssertTalk(TcpClient from, TcpClient to)
    {
        await from.GetStream().WriteAsync("hello"u8.ToArray(), Stop);
        var heard = new byte[5];
        await to.GetStream().ReadExactlyAsync(heard, Stop);
        Assert.Equal("hello"u8, heard);
    }
}
