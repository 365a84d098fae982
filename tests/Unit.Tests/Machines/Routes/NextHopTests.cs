using System.Net;
using Daytwo.Agent.Machines.Routes;

namespace Daytwo.Unit.Tests.Machines.Routes;

public sealed class NextHopTests
{
    /// <summary>A machine in 10.240.0.0/24 with the router 10.240.0.1.</summary>
    private const string Table = "Iface\nens5\t00000000\t0100F00A\t0003\t0\t0\t100\t00000000\nens5\t0000F00A\t00000000\t0001\t0\t0\t100\t00FFFFFF\n";

    [Theory]
    [InlineData("10.240.0.20", "10.240.0.20")]
    [InlineData("10.240.1.20", "10.240.0.1")]
    public void Only_other_subnets_are_reached_through_the_router(string worker, string hop) =>
        Assert.Equal(hop, KernelRoutes.NextHop(Table, IPAddress.Parse(worker)).ToString());
}
