using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

/// <summary>A controller that others set up, whose control plane is down, and that never had an agent.</summary>
public sealed class AdoptedRestoreTests : IDisposable
{
    private readonly TestMachine _controller = new("c0");
    private readonly TaskCompletionSource<string> _progress = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public AdoptedRestoreTests()
    {
        SetUp("etcd-member", "etcd --listen-client-urls=https://10.0.0.10:2379,https://127.0.0.1:2379");
        SetUp("api", "kube-apiserver --etcd-cafile=/pki/ca.crt --etcd-certfile=/pki/api.crt --etcd-keyfile=/pki/api.key");
    }

    [Fact]
    public async Task Controller_notes_how_its_etcd_is_reached_before_anything_stops()
    {
        var fault = await Assert.ThrowsAsync<BootstrapException>(Apply);

        Assert.Contains("was not prepared on this machine", fault.Message, StringComparison.Ordinal);
        await using var session = await _controller.Connect();
        var profile = (await session.Ask(Verbs.Facts, Nothing.Value, CancellationToken.None)).Profile!;
        Assert.Equal(new EtcdAccess("https://127.0.0.1:2379", "/pki/ca.crt", "/pki/api.crt", "/pki/api.key"), profile.Etcd);
        Assert.Equal(("etcd-member.service", "api.service"), (profile.UnitOf("etcd"), profile.UnitOf("kube-apiserver")));
        Assert.True(profile.Adopted);
    }

    [Fact]
    public async Task Controller_whose_apiserver_is_disabled_is_refused_with_the_remedy()
    {
        await _controller.Services.Disable("api.service", CancellationToken.None);

        var fault = await Assert.ThrowsAsync<BootstrapException>(Apply);

        Assert.Contains("c0 does not say how its etcd is reached", fault.Message, StringComparison.Ordinal);
        Assert.False(_controller.Files.Exists(HostProfile.Path));
    }

    [Fact]
    public async Task Restore_waits_for_the_step_that_the_agent_has_begun()
    {
        Task restore;
        await using (var agent = await _controller.Connect())
        {
            await agent.Ask(Verbs.Identity, Nothing.Value, CancellationToken.None);
            restore = Apply();
            await Task.WhenAny(_progress.Task, restore);
        }

        var fault = await Assert.ThrowsAsync<BootstrapException>(() => restore);
        Assert.Contains("was not prepared on this machine", fault.Message, StringComparison.Ordinal);
        Assert.Equal("wait for another daytwo to finish", await _progress.Task);
    }

    public void Dispose() => _controller.Dispose();

    private void SetUp(string unit, string command)
    {
        _controller.Write($"/etc/systemd/system/{unit}.service", $"[Service]\nExecStart=/usr/bin/{command}\n");
        _ = _controller.Services.Enable([unit + ".service"], CancellationToken.None);
    }

    private Task Apply()
    {
        var controller = new MachineSpec { Name = "c0", Address = "10.0.0.10" };
        var spec = new ClusterSpec
        {
            Name = "kthw",
            Adopted = true,
            Balancer = controller,
            Controllers = [controller],
            Workers = [new MachineSpec { Name = "w0", Address = "10.0.0.20" }],
            Network = new NetworkSpec { Services = "10.32.0.0/24", Pods = "10.200.0.0/16" },
        };
        var order = new RestoreOrder
        {
            Id = "20261222t041500z",
            Snapshot = "newest",
            Digest = "",
            Epoch = 1,
            RevisionRaise = 1,
            Revision = 1,
            Peers = new Dictionary<string, string>(),
            Restorer = "",
        };
        var plan = new RestorePlan(order, new ProgramFile("etcdutl", "/etcdutl", "digest"), RestoreDecisionsTests.Snapshot, Receivers: [], Continues: false)
        {
            LostTime = TimeSpan.Zero,
            Kept = "/var/lib/etcd/restore",
        };
        var restore = new ClusterRestore(
            spec, (_, _) => _controller.Connect(), new NoPrograms(), TimeProvider.System, (_, step) => _progress.TrySetResult(step));
        return restore.Apply(plan, _ => Task.FromResult(Stream.Null), CancellationToken.None);
    }

    private sealed class NoPrograms : IProgramSource
    {
        public Task<ProgramFile> Find(string name, string? version, CancellationToken ct) => throw new BootstrapException("there are none");
    }
}
