using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Services;

namespace Daytwo.Unit.Tests.Machines.Services;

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
        using var passedOn = await Accept(other);
        await AssertTalk(client, passedOn);

        await relay.DisposeAsync();
        using var restarted = Server(address.Port);
        using var next = await Connect(address);
        using var own2 = await Accept(restarted);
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
        using var passedOn = await Accept(other);

        using var second = await Connect(address);

        Assert.True(await IsClosed(second));
        await AssertTalk(first, passedOn);

        first.Close();
        var accepting = other.AcceptTcpClientAsync(Stop).AsTask();
        while (!accepting.IsCompleted)
        {
            // Until the relay has noticed that the place is free.
            using var next = await Connect(address);
            await Task.WhenAny(accepting, IsClosed(next));
        }

        (await accepting).Dispose();
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(5)]
    public async Task Connection_that_comes_back_through_other_relays_is_closed_after_one_round(int machines)
    {
        var servers = Enumerable.Range(0, machines).Select(_ => Server(0)).ToList();
        var addresses = servers.Select(server => (IPEndPoint)server.LocalEndpoint).ToArray();
        using var watcher = Server(0);
        IPEndPoint[] next = [.. addresses[1..], (IPEndPoint)watcher.LocalEndpoint];
        var relays = addresses.Zip(next, (address, other) => ApiRelay.Start(address, [other], TimeProvider.System)).ToList();
        servers.ForEach(server => server.Dispose());
        foreach (var address in addresses)
        {
            (await Connect(address, opening: [])).Dispose();
        }

        using var client = await Connect(addresses[0]);
        using var lastHop = await watcher.AcceptTcpClientAsync(Stop);
        var opening = new byte[ApiRelay.OpeningLength];
        await lastHop.GetStream().ReadExactlyAsync(opening, Stop);
        using var returned = await Connect(addresses[0], opening);

        Assert.True(await IsClosed(returned));
        Assert.False(watcher.Pending());
        await AssertTalk(client, lastHop);
        await Task.WhenAll(relays.Select(relay => relay.DisposeAsync().AsTask()));
    }

    [Theory]
    [InlineData("1024", 256)]
    [InlineData("524288", 4096)]
    [InlineData("unlimited", 4096)]
    public void Relay_leaves_half_of_the_open_files_to_its_process(string limit, int places)
    {
        var root = Directory.CreateTempSubdirectory();
        var limits = $"Max processes   100   100   processes\nMax open files    {limit}    524288    files\n";
        File.WriteAllText(Path.Join(root.CreateSubdirectory("proc/self").FullName, "limits"), limits);

        Assert.Equal(places, ApiRelay.Places(new MachineFiles(root.FullName)));
        root.Delete(recursive: true);
    }

    private static async Task<TcpClient> Accept(TcpListener server)
    {
        var accepted = await server.AcceptTcpClientAsync(Stop);
        await accepted.GetStream().ReadExactlyAsync(new byte[ApiRelay.OpeningLength], Stop);
        return accepted;
    }

    /// <summary>A socket that is closed with unread bytes resets its connection.</summary>
    private static async Task<bool> IsClosed(TcpClient client)
    {
        try
        {
            return await client.GetStream().ReadAsync(new byte[1], Stop) == 0;
        }
        catch (IOException)
        {
            return true;
        }
    }

    private static TcpListener Server(int port)
    {
        var server = new TcpListener(IPAddress.Loopback, port);
        server.Start();
        return server;
    }

    /// <summary>The port is closed for a moment, and clients try again.</summary>
    private static async Task<TcpClient> Connect(IPEndPoint address, byte[]? opening = null)
    {
        while (true)
        {
            var client = new TcpClient();
            try
            {
                await client.ConnectAsync(address, Stop);
                await client.Client.SendAsync(opening ?? RandomNumberGenerator.GetBytes(ApiRelay.OpeningLength), Stop);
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
