using Daytwo.Agent.Machines.Routes;

namespace Daytwo.Unit.Tests.Machines.Routes;

public sealed class KernelRoutesTests
{
    private const string Table =
        "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT                                                       \n"
        + "eth0\t00000000\t0100F00A\t0003\t0\t0\t0\t00000000\t0\t0\t0                                                                               \n"
        + "cni0\t0000C80A\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0                                                                               \n"
        + "eth0\t0001C80A\t1500F00A\t0003\t0\t0\t0\t00FFFFFF\t0\t0\t0                                                                               \n";

    [Fact]
    public void Routes_by_way_of_other_machines_are_read() => Assert.Equal(
        ["0.0.0.0/0 10.240.0.1", "10.200.1.0/24 10.240.0.21"], KernelRoutes.Read(Table).Select(route => $"{route.Range} {route.Address}"));

    [Fact]
    public void Empty_table_has_no_routes() => Assert.Empty(KernelRoutes.Read(""));
}
