using System.Net;
using System.Net.Sockets;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.State;
using Daytwo.AgentApi;
using Daytwo.AgentApi.State;

namespace Daytwo.Unit.Tests.Machines.State;

public sealed class PartRemovalTests : IDisposable
{
    private const string Proxy = "kube-proxy.service";
    private const string Unit = "/etc/systemd/system/" + Proxy;
    private const string Bridge = "/etc/cni/net.d/10-bridge.conflist";

    private readonly TestMachine _machine = new("w0", new HurriedClock());

    /// <summary>Stands for the Service of the API.</summary>
    private readonly TcpListener _api = new(IPAddress.Loopback, 0);

    public PartRemovalTests() => _api.Start();

    [Fact]
    public async Task Replaced_part_goes_with_its_rules_and_a_second_time_nothing()
    {
        var state = await RunProxy();

        var plan = await Apply(state);

        Assert.Equal([$"stop {Proxy}", $"remove {Unit}", "remove kube-proxy"], plan.Changes.Select(change => change.ToString()));
        Assert.Equal("--cleanup\n", _machine.Files.Read("/rules"));
        Assert.Equal([Proxy, "without " + Proxy], _machine.Services.Started);
        Assert.Empty((await Keeper().Plan(state, CancellationToken.None)).Changes);
    }

    [Fact]
    public async Task Part_that_nothing_has_replaced_goes_on()
    {
        var state = await RunProxy();
        _api.Stop();

        var refused = await Assert.ThrowsAsync<HostException>(() => Apply(state));

        Assert.StartsWith($"{Proxy} runs again: without it nothing answered at 127.0.0.1:", refused.Message, StringComparison.Ordinal);
        Assert.Equal([Proxy, "without " + Proxy, Proxy], _machine.Services.Started);
        Assert.True(_machine.Files.Exists(Unit));
    }

    [Fact]
    public async Task Bridge_stays_until_there_is_another_network_for_pods()
    {
        var state = new HostState("w0") { Replaced = [new ReplacedPart("daytwo-pod-routes.service", [Bridge])] };
        _machine.Write(Bridge, "{}");
        _machine.Write("/etc/cni/net.d/99-loopback.conf", "{}");

        var refused = await Assert.ThrowsAsync<HostException>(() => Apply(state));
        _machine.Write("/etc/cni/net.d/05-cilium.conflist", "{}");
        await Apply(state);

        Assert.StartsWith($"{Bridge} was not removed: it is the only network for pods on this machine", refused.Message, StringComparison.Ordinal);
        Assert.False(_machine.Files.Exists(Bridge));
    }

    [Fact]
    public async Task Only_parts_of_a_cluster_can_be_removed() => await Assert.ThrowsAsync<HostException>(
        () => Keeper().Plan(new HostState("w0") { Replaced = [new ReplacedPart("ssh.service", [])] }, CancellationToken.None));

    public void Dispose()
    {
        _api.Dispose();
        _machine.Dispose();
    }

    private Task<HostPlan> Apply(HostState state) =>
        Keeper().Apply(state, new Dictionary<string, string>(), _ => { }, CancellationToken.None);

    private HostKeeper Keeper() => new(_machine.Machine, new ProgramStore(_machine.Files), new MachineKeys(_machine.Files));

    /// <returns>The state of a machine where it has been replaced.</returns>
    private async Task<HostState> RunProxy()
    {
        var script = $"#!/bin/sh\necho \"$@\" >> {_machine.Files.Locate("/rules")}\n";
        using var program = new MemoryStream(System.Text.Encoding.ASCII.GetBytes(script));
        var programs = new ProgramStore(_machine.Files);
        programs.Install(new WantedProgram("kube-proxy", await programs.Add(null, program, CancellationToken.None)));
        _machine.Write(Unit, "[Unit]\n");
        await _machine.Services.Enable([Proxy], CancellationToken.None);
        await _machine.Services.Restart(Proxy, CancellationToken.None);
        var part = new ReplacedPart(Proxy, [Unit]) { Program = "kube-proxy", Probe = _api.LocalEndpoint.ToString() };
        return new HostState("w0") { Replaced = [part] };
    }
}
