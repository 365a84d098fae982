using System.Net;
using System.Net.Sockets;
using Daytwo.Agent.Machines.Services;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class LocalHealthTests
{
    [Fact]
    public async Task Answer_that_is_too_large_is_a_fault_that_names_the_limit()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var address = new Uri($"http://{server.LocalEndpoint}/healthz");

        var asking = LocalHealth.Get(address, default);
        using var client = await server.AcceptSocketAsync();
        await client.ReceiveAsync(new byte[4096]);
        await client.SendAsync("HTTP/1.1 200 OK\r\nContent-Length: 1048577\r\n\r\n"u8.ToArray());

        var fault = await Assert.ThrowsAsync<HttpRequestException>(() => asking);
        Assert.StartsWith($"the answer of {address} is larger than the limit of 1 MiB: ", fault.Message, StringComparison.Ordinal);
    }
}
