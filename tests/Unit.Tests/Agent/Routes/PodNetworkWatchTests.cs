using Daytwo.Agent.Machines.Routes;
using Daytwo.Agent.Reporting;
using Daytwo.Agent.Routes;
using Daytwo.AgentApi;

namespace Daytwo.Unit.Tests.Agent.Routes;

/// <summary>A worker that reaches the pods of another one, until someone removes a part of that from its kernel.</summary>
public sealed class PodNetworkWatchTests : IDisposable
{
    private const string Heading = "Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\tMTU\tWindow\tIRTT\n";
    private const string Route = "eth0\t0001C80A\t1500F00A\t0003\t0\t0\t0\t00FFFFFF\t0\t0\t0\n";
    private const string Rules = "table ip daytwo-pods\ntable ip kube-proxy\n";
    private const string BridgeSetting = "/proc/sys/net/bridge/bridge-nf-call-iptables";

    private readonly TestMachine _machine = new("w0", new FakeTimeProvider(new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero)));
    private readonly RecordedLog _log = new();
    private readonly List<PodNetworkState> _reported = [];
    private readonly PodNetworkWatch _watch;
    private string _tables = Rules;

    public PodNetworkWatchTests()
    {
        _machine.Write(RouteFile.Path, "route replace 10.200.1.0/24 via 10.240.0.21\n");
        _machine.Write(RouteFile.Translation, "");
        _machine.Write("/proc/sys/net/ipv4/ip_forward", "1\n");
        _machine.Write(BridgeSetting, "1\n");
        _machine.Write(KernelRoutes.Path, Heading + Route);
        _machine.Services.Restart("kube-proxy.service", CancellationToken.None);
        _machine.Services.Started.Clear();
        _watch = new PodNetworkWatch(_machine.Machine, _ => Task.FromResult(_tables), _reported.Add, _log);
    }

    [Fact]
    public async Task Complete_network_is_reported_once_and_left_alone()
    {
        Assert.True(await Look());
        Assert.True(await Look());

        Assert.Equal("Complete", Assert.Single(_reported).Reason);
        Assert.Empty(_machine.Services.Started);
    }

    [Fact]
    public async Task Route_that_something_removed_is_set_again_and_the_report_says_so()
    {
        _machine.Write(KernelRoutes.Path, Heading);
        _machine.Services.OnRestart = () => _machine.Write(KernelRoutes.Path, Heading + Route);

        Assert.True(await Look());
        Assert.True(await Look());

        Assert.Equal([RouteFile.Service], _machine.Services.Started);
        var state = Assert.Single(_reported);
        Assert.Equal((true, "Restored"), (state.IsComplete, state.Reason));
        Assert.Contains("lacked the route to 10.200.1.0/24 through 10.240.0.21,", state.Message, StringComparison.Ordinal);
        Assert.Equal("Warning: The kernel lacks the route to 10.200.1.0/24 through 10.240.0.21; setting it again", Assert.Single(_log.Lines));
    }

    /// <summary>As <c>nft flush ruleset</c> does, with which most firewalls begin.</summary>
    [Fact]
    public async Task Rules_that_a_firewall_removed_are_set_again()
    {
        await Look();
        _tables = "table inet filter\n";
        _machine.Services.OnRestart = () => _tables = "table ip daytwo-pods\n";

        Assert.True(await Look());
        // kube-proxy needs a moment until it has its rules.
        Assert.True(await Look());

        Assert.Equal([RouteFile.Service, "kube-proxy.service"], _machine.Services.Started);
        Assert.Contains("the address translation of pods, the rules for Services", _reported[^1].Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Proxy_that_was_stopped_stays_so()
    {
        await Look();
        await _machine.Services.Halt("kube-proxy.service", CancellationToken.None);
        _machine.Services.Started.Clear();
        _tables = "table ip daytwo-pods\n";

        Assert.True(await Look());

        Assert.Empty(_machine.Services.Started);
    }

    [Fact]
    public async Task What_the_kernel_refuses_is_named()
    {
        File.Delete(_machine.Files.Locate(BridgeSetting));

        Assert.False(await Look());

        var state = Assert.Single(_reported);
        Assert.Equal((false, "Incomplete"), (state.IsComplete, state.Reason));
        Assert.StartsWith("The kernel lacks net.bridge.bridge-nf-call-iptables = 1, and refuses it", state.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Service_that_does_not_start_is_named()
    {
        _machine.Write(KernelRoutes.Path, Heading);
        _machine.Services.OnRestart = () => throw new HostException("daytwo-pod-routes.service does not start");

        Assert.False(await Look());

        Assert.Equal(
            "The network of pods cannot be set up: daytwo-pod-routes.service does not start", Assert.Single(_reported).Message);
    }

    [Fact]
    public async Task Controller_needs_routes_only()
    {
        File.Delete(_machine.Files.Locate(RouteFile.Translation));
        File.Delete(_machine.Files.Locate(BridgeSetting));
        _tables = "";

        Assert.True(await Look());

        Assert.Empty(_machine.Services.Started);
    }

    public void Dispose() => _machine.Dispose();

    private Task<bool> Look() => _watch.Look(CancellationToken.None);
}
