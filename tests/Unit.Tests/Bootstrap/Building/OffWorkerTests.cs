using System.Net;
using System.Net.Sockets;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Procedures.Ssh;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Tests.Support.RealPrograms;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Building;

public sealed class OffWorkerTests : IDisposable
{
    private readonly TestCluster _cluster = new();

    [Theory]
    [InlineData("ssh: connect to host 10.240.0.21 port 22: No route to host")]
    [InlineData("ssh: connect to host 10.240.0.21 port 22: Connection timed out")]
    [InlineData("Connection timed out during banner exchange; Connection to UNKNOWN port 65535 timed out")]
    [InlineData("channel 0: open failed: connect failed: No route to host; stdio forwarding failed; "
        + "Connection closed by UNKNOWN port 65535")]
    [InlineData("daytwo: Connection refused; kex_exchange_identification: Connection closed by remote host")]
    public async Task Worker_that_does_not_answer_is_skipped_with_a_warning(string said)
    {
        var warnings = new List<string>();

        var (plans, _) = await Builder(_ => throw SshErrors.ConnectionLost("w1", said), warnings).PlanCluster(default);

        Assert.Equal(["lb", "c0", "c1", "c2", "w0"], plans.Select(plan => plan.Host));
        Assert.Contains(said, Assert.Single(warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("admin@10.240.0.21: Permission denied (publickey).")]
    [InlineData("@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @; Host key verification failed.")]
    [InlineData("ssh: Could not resolve hostname w1.example.com: Name or service not known")]
    [InlineData("sudo: unable to resolve host w1: Connection timed out; sudo: a password is required")]
    [InlineData("jump@bastion: Permission denied (publickey).; kex_exchange_identification: Connection closed by remote host")]
    [InlineData("/bin/bash: line 1: exec: proxy: not found; kex_exchange_identification: Connection closed by remote host")]
    public async Task Other_failures_of_ssh_are_not_taken_for_a_worker_that_is_off(string said)
    {
        var builder = Builder(_ => throw SshErrors.ConnectionLost("w1", said), []);

        var refused = await Assert.ThrowsAsync<BootstrapException>(() => builder.PlanCluster(default));
        Assert.EndsWith(said, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Words_of_the_real_ssh_for_a_closed_port_mean_off()
    {
        Programs.Require("ssh");
        // Bound, so that nothing else gets the port, and not listening.
        using var closed = new Socket(SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var target = new SshTarget("w1", "127.0.0.1") { Port = ((IPEndPoint)closed.LocalEndPoint!).Port, Configuration = "none" };
        var ssh = new SshConnection(_cluster["w1"].Files.Locate("/etc/hostname"));

        var (plans, _) = await Builder(ct => ssh.Open(target, ct), []).PlanCluster(default);

        Assert.DoesNotContain(plans, plan => plan.Host == "w1");
    }

    /// <summary>The worker that is off is not the first of the spec, and has the first range.</summary>
    [Fact]
    public async Task New_worker_does_not_get_the_addresses_of_one_that_is_off_and_has_a_route_to_them()
    {
        await _cluster.Apply(spec: _cluster.Spec with { Workers = [_cluster.Spec.Workers[1]] });
        _cluster.Unreachable.Add("w1");

        var built = await _cluster.Apply();

        Assert.Equal(KeyValuePair.Create("w0", "10.200.1.0/24"), Assert.Single(built.PodRanges));
        Assert.Equal("route replace 10.200.0.0/24 via 10.240.0.21\n", _cluster["w0"].Files.Read("/etc/kubernetes/pod-routes"));
        _cluster.Unreachable.Clear();
        Assert.All(await _cluster.Plan(), plan => Assert.Empty(plan.Changes));
    }

    [Fact]
    public async Task Worker_that_was_off_when_the_cluster_was_built_gets_the_addresses_that_are_routed_to_it()
    {
        _cluster.Unreachable.Add("w0");
        await _cluster.Apply();
        _cluster.Unreachable.Clear();

        var built = await _cluster.Apply();

        Assert.Equal(["w0"], built.Done.Where(plan => plan.Changes.Count > 0).Select(plan => plan.Host));
        Assert.Contains(
            $"{built.PodRanges["w0"]} via 10.240.0.20", _cluster["c0"].Files.Read("/etc/kubernetes/pod-routes"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Worker_that_is_also_a_controller_of_an_adopted_cluster_must_answer()
    {
        _cluster.Unreachable.Add("c1");

        await Assert.ThrowsAsync<BootstrapException>(() =>
            _cluster.Destroy(_cluster.Spec with { Adopted = true, Workers = [_cluster.Spec.Controllers[1]] }));
    }

    public void Dispose() => _cluster.Dispose();

    private ClusterBuilder Builder(Func<CancellationToken, Task<HostSession>> openW1, List<string> warnings)
    {
        return new ClusterBuilder(_cluster.Spec, Open, _cluster, TimeProvider.System, (_, _) => { }) { Warn = warnings.Add };

        Task<HostSession> Open(MachineSpec machine, CancellationToken ct) =>
            machine.Name == "w1" ? openW1(ct) : _cluster.Open(machine, ct);
    }
}
