using System.Net;
using System.Net.Sockets;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Unit.Tests.LocalCluster.Processes;

public sealed class FreePortTests
{
    [Fact]
    public void Ports_differ_and_lie_below_those_that_the_kernel_picks()
    {
        var ports = Enumerable.Range(0, 100).AsParallel().SelectMany(_ => FreePort.Take(3)).ToList();

        Assert.Equal(300, ports.Distinct().Count());
        Assert.All(ports, port => Assert.InRange(port, 1024, 29999));
    }

    [Fact]
    public void Port_on_which_a_server_listens_is_left_out()
    {
        // Ports are taken in turn, and no block ends right after a round number.
        var last = FreePort.Take();
        while (last % 10 != 0)
        {
            last = FreePort.Take();
        }

        using var server = new TcpListener(IPAddress.Loopback, last + 1);
        server.Start();

        Assert.DoesNotContain(last + 1, FreePort.Take(3));
    }
}
