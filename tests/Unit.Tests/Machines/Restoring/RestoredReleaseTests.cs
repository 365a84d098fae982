using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Machines.Trials;
using Daytwo.Agent.Procedures.Programs;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Restoring;
using Daytwo.AgentApi.Trials;
using Daytwo.Releases;
using Daytwo.Unit.Tests.Machines.Pods;
using static Daytwo.Unit.Tests.Machines.Restoring.RestoringMachine;

namespace Daytwo.Unit.Tests.Machines.Restoring;

public sealed class RestoredReleaseTests : IAsyncDisposable
{
    private const string Release = "v1.35.4";
    private const string Block = "/etc/systemd/system/kube-apiserver.service.d/daytwo-unfinished-restore.conf";

    private readonly RestoringMachine _machine = Published(Both + " kubelet kube-proxy");

    private ReleaseOrders Orders => OrdersOf(_machine.Machine);

    [Fact]
    public async Task Programs_of_Kubernetes_change_behind_a_block_and_only_those_of_workers_start()
    {
        _machine.End("kube-proxy");
        await Orders.Check(Release, default);
        await Prepare();
        Assert.Equal(("old old old old old old", 0), (Installed(), _machine.Services.Calls.Count));
        string? whenBlocked = null;
        _machine.Services.OnCall = _ => whenBlocked ??= Installed();
        var said = new List<string>();

        await Orders.Switch(new ReleaseOrder("one", Release, Undo: false), said.Add, default);

        Assert.Equal(("old old old old old old", "old new new new new new"), (whenBlocked, Installed()));
        Assert.Equal(
            ["read units", "read units", "halt kubelet", "launch kubelet", "halt kube-proxy", "launch kube-proxy"],
            _machine.Services.Calls);
        Assert.Contains("AssertPathExists=!" + Block, _machine.Files.Read(Block), StringComparison.Ordinal);
        Assert.Contains(Release, Assert.Single(said), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Undo_blocks_again_and_brings_back_the_first_binaries_also_after_a_repetition()
    {
        await Prepare();
        await Switch();
        await Prepare();
        await Switch();
        await new StartBlock(_machine.Machine).Lift(default);
        _machine.Services.Calls.Clear();

        await Switch(undo: true);

        Assert.Equal(("old old old old old old", true), (Installed(), _machine.Files.Exists(Block)));
        Assert.Contains("launch kubelet", _machine.Services.Calls);
    }

    [Fact]
    public async Task Restore_that_has_not_switched_has_nothing_to_undo_and_another_one_cannot_switch()
    {
        await Switch(undo: true);
        await Prepare();
        await Switch(undo: true);
        await Assert.ThrowsAsync<HostException>(() => Switch(id: "two"));

        Assert.Equal(("old old old old old old", 0), (Installed(), _machine.Services.Calls.Count));
    }

    [Fact]
    public async Task Undo_does_not_announce_the_release_that_it_removes()
    {
        await Prepare();
        await Switch();
        var said = new List<string>();

        await Orders.Switch(new ReleaseOrder("one", Release, Undo: true), said.Add, default);

        Assert.DoesNotContain(Release, Assert.Single(said), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Disabled_program_keeps_its_release()
    {
        _machine.End("kube-proxy");
        await _machine.Test.Services.Disable("kube-proxy.service", default);
        await Prepare();

        await Switch();

        Assert.Equal("old new new new new old", Installed());
    }

    [Fact]
    public async Task Worker_gets_no_block_and_is_restarted_whatever_systemd_has_counted()
    {
        await using var worker = Published("kubelet");
        var (orders, order) = (OrdersOf(worker.Machine), new ReleaseOrder("one", Release, Undo: false));
        await orders.Prepare(order, _ => { }, default);

        await orders.Switch(order, _ => { }, default);
        await orders.AwaitWorker(default);

        Assert.Equal(["read units", "halt kubelet", "launch kubelet", "forget kubelet", "restart kubelet"], worker.Services.Calls);
        Assert.False(worker.Files.Exists(Block));
    }

    [Fact]
    public async Task Release_that_does_not_take_the_flags_of_one_program_is_not_prepared()
    {
        _machine.Test.Services.FlagObjections = program => program.Name == "kubelet" ? "fault 17" : null;

        Assert.Matches("kubelet.service.*fault 17", (await Assert.ThrowsAsync<HostException>(Prepare)).Message);
        Assert.False(ReleaseChange.Journal.Exists(_machine.Files));
    }

    [Theory]
    [InlineData("v1.34.0", "/opt/kubelet", "v1.34.0"), InlineData(Release, "/snap/bin/kubelet", "/snap/bin/kubelet")]
    public async Task Check_refuses_a_release_that_cannot_be_had_or_installed(string release, string kubelet, string named)
    {
        _machine.Test.Run(14, "kubelet.service", kubelet);

        var refusal = await Assert.ThrowsAsync<HostException>(() => Orders.Check(release, default));

        Assert.Contains(named, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Control_plane_in_static_pods_gets_no_other_release()
    {
        using var machine = KubeadmMachine.Create();

        var refusal = await Assert.ThrowsAsync<HostException>(() => OrdersOf(machine.Machine).AwaitWorker(default));

        Assert.Contains("--with-versions", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Release, "Committed"), InlineData("v1.36.3", "Undone")]
    public async Task Trial_ends_as_the_restored_release_says_and_goes_on_after_an_undo(string target, string state)
    {
        BeginTrial(target);
        await Prepare();

        await Switch();
        Assert.Equal((state, 0), Trial());
        await Switch(undo: true);
        Assert.Equal(("Running", 1), Trial());
    }

    [Fact]
    public async Task Trial_that_began_on_the_restored_data_ends_with_the_undo()
    {
        await Prepare();
        await Switch();
        BeginTrial("v1.36.3");

        await Switch(undo: true);

        Assert.Equal(("Undone", 0), Trial());
    }

    [Fact]
    public async Task Machine_whose_kubelet_fails_does_not_go_back_alone()
    {
        await Prepare();
        _machine.Services.OnCall = call => _ = call == "launch kubelet" ? throw new HostException("fault 17") : call;

        Assert.Equal("fault 17", (await Assert.ThrowsAsync<HostException>(() => Switch())).Message);
        Assert.Equal("old new new new new new", Installed());
    }

    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    private static RestoringMachine Published(string programs)
    {
        var machine = new RestoringMachine(programs);
        foreach (var program in programs.Split(' ').Except(["etcd"]))
        {
            var release = OfficialRelease.Of(program, Release, RuntimeInformation.OSArchitecture)!;
            machine.Test.Write(release.Address.In("/mirror"), "new " + program);
            var digest = SHA256.HashData(Encoding.UTF8.GetBytes("new " + program));
            machine.Test.Write(release.Checksums.In("/mirror"), Convert.ToHexStringLower(digest));
        }

        return machine;
    }

    private static ReleaseOrders OrdersOf(Machine machine) =>
        new(machine, new ProgramStore(machine.Files), new ReleaseSource(machine.Files, new ProgramStore(machine.Files)));

    private Task Prepare() => Orders.Prepare(new ReleaseOrder("one", Release, Undo: false), _ => { }, default);

    private Task Switch(bool undo = false, string id = "one") => Orders.Switch(new ReleaseOrder(id, Release, undo), _ => { }, default);

    /// <summary>Of etcd, the three programs of the control plane, kubelet and kube-proxy.</summary>
    private string Installed() =>
        string.Join(' ', $"{Both} kubelet kube-proxy".Split(' ').Select(name => _machine.Files.Read("/opt/" + name)![..3]));

    private void BeginTrial(string target) => new TrialFiles(_machine.Files).Write(
        new TrialRecord("1", "v1.34.0", target, TrialState.Running, [new("kube-apiserver", "kube-apiserver.service", "", "", "")]));

    private (string State, int Programs) Trial() =>
        new TrialFiles(_machine.Files).Read() is { } trial ? ($"{trial.State}", trial.Programs.Length) : default;
}
