using Daytwo.Agent.Machines.Units;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Unit.Tests.Machines.Changing;

namespace Daytwo.Unit.Tests.Machines.State;

public sealed class SettingsChangeTests : IDisposable
{
    private const string Etcd = "/etc/systemd/system/etcd.service";
    private const string Server = "/etc/systemd/system/kube-apiserver.service";

    private readonly TestMachine _machine = new("c0", new HurriedClock());

    public SettingsChangeTests() =>
        _machine.Services.Faults = service => _machine.Files.Read("/etc/systemd/system/" + service) == "bad" ? ServiceFault.Exited : null;

    private string Files => $"{_machine.Files.Read(Etcd)} {_machine.Files.Read(Server)}";

    [Theory]
    [InlineData("bad", "new", "etcd etcd")]
    [InlineData("new", "bad", "etcd kube-apiserver kube-apiserver etcd")]
    public async Task All_files_come_back_and_only_services_that_had_read_them_restart(string etcd, string server, string restarts)
    {
        await Apply("old", "old");
        var written = File.GetLastWriteTimeUtc(_machine.Files.Locate(Server));

        var failure = await Assert.ThrowsAsync<HostException>(() => Apply(etcd, server));

        Assert.EndsWith("c0 has rolled back to its old files, and works with them", failure.Message, StringComparison.Ordinal);
        Assert.Equal(("old old", restarts), (Files, string.Join(' ', _machine.Services.Started.Select(Path.GetFileNameWithoutExtension))));
        Assert.Equal(written, File.GetLastWriteTimeUtc(_machine.Files.Locate(Server)));
        Assert.Empty((await Apply("old", "old")).Changes);
    }

    [Theory]
    [InlineData(1), InlineData(2), InlineData(3), InlineData(4)]
    public async Task Crash_at_any_restart_ends_with_the_old_files(int restart)
    {
        await Apply("old", "old");
        _machine.Services.OnRestart = () => ObjectDisposedException.ThrowIf(--restart == 0, this);
        await Assert.ThrowsAsync<HostException>(() => Apply("new", "bad"));

        await using (var session = await _machine.Connect())
        {
            await session.Ask(Verbs.FinishInterrupted, Nothing.Value, default);
        }

        Assert.Equal("old old", Files);
        Assert.Empty((await Apply("old", "old")).Changes);
    }

    /// <summary>All files are written before the first restart, so whatever starts after that has the new ones.</summary>
    [Theory]
    [InlineData("/proc/sys/kernel/random/boot_id", 7, "etcd kube-apiserver")]
    [InlineData("/unrelated", 8, "etcd kube-apiserver")]
    [InlineData("/unrelated", 7, "etcd")]
    public async Task Service_that_started_meanwhile_is_restarted_with_the_old_files(string changed, int process, string restarts)
    {
        await Apply("old", "old");
        _machine.Services.MainProcesses["kube-apiserver.service"] = 7;
        _machine.Services.OnRestart = () => throw new ObjectDisposedException("the power");
        await Assert.ThrowsAsync<HostException>(() => Apply("new", "new"));
        _machine.Services.OnRestart = () => { };
        _machine.Services.Started.Clear();

        _machine.Write(changed, "another");
        _machine.Services.MainProcesses["kube-apiserver.service"] = process;
        await using var session = await _machine.Connect();
        await session.Ask(Verbs.FinishInterrupted, Nothing.Value, default);

        Assert.Equal(("old old", restarts), (Files, string.Join(' ', _machine.Services.Started.Select(Path.GetFileNameWithoutExtension))));
    }

    [Fact]
    public async Task Change_that_an_earlier_release_left_open_is_rolled_back()
    {
        await Apply("new", "old");
        _machine.Write(
            "/var/lib/daytwo/configuration.json",
            $$"""{"files":[{"path":"{{Etcd}}","content":"old","changedAt":"2026-12-01T00:00:00Z"}],"affected":["etcd.service"],"restarted":[]}""");

        await using var session = await _machine.Connect();
        await session.Ask(Verbs.FinishInterrupted, Nothing.Value, default);

        Assert.Equal("old old", Files);
    }

    [Fact]
    public async Task Restart_that_a_released_agent_began_is_repeated_with_the_old_files()
    {
        await Apply("new", "new");
        _machine.Services.Started.Clear();
        ReleasedJournals.Leave(_machine, "configuration.json");

        await using var session = await _machine.Connect();
        await session.Ask(Verbs.FinishInterrupted, Nothing.Value, default);

        Assert.Equal(("old old", "etcd.service"), (Files, _machine.Services.Started[0]));
    }

    /// <summary>With a mistake on all members, the first that is corrected has no quorum yet.</summary>
    [Fact]
    public async Task Service_that_did_not_work_before_keeps_its_new_file()
    {
        await Apply("old", "old");
        _machine.Services.Faults = _ => "no leader";

        await Assert.ThrowsAsync<HostException>(() => Apply("new", "old"));

        Assert.Equal("new old", Files);
    }

    [Fact]
    public async Task Member_that_the_quorum_needs_is_not_restarted_by_the_rollback_either()
    {
        await Apply("old", "old");
        _machine.Services.Objections = _ => "etcd would lose its quorum";

        await Assert.ThrowsAsync<HostException>(() => Apply("new", "old"));

        Assert.Equal(("old old", 0), (Files, _machine.Services.Started.Count));
    }

    [Theory]
    [InlineData(Etcd, "--data-dir=/a", "--data-dir=/b", true)]
    [InlineData(Etcd, "--data-dir=/a", "--data-dir=/a \\\n  --name=b", false)]
    [InlineData(Etcd, "--name=a", "--quota-backend-bytes=8", true)]
    [InlineData(Etcd, "--name=a", "--quota-backend-bytes=8589934592", false)]
    [InlineData(Server, "--v=2", "\"--etcd-prefix=/a b\"", true)]
    public void Harm_that_no_rollback_undoes_is_refused(string unit, string before, string after, bool isRefused) => Assert.Equal(
        isRefused,
        FixedSettings.Objection(new HostPlan("c0", [new(ChangeKind.WriteFile, unit) { Before = before, After = after }]), 1 << 20) is not null);

    public void Dispose() => _machine.Dispose();

    private async Task<HostPlan> Apply(string etcd, string server)
    {
        _machine.Services.Started.Clear();
        var state = new HostState("c0")
        {
            Files = [new(Etcd, etcd), new(Server, server)],
            Services = [new("etcd.service", [Etcd]), new("kube-apiserver.service", [Server])],
        };
        await using var session = await _machine.Connect();
        return await session.Ask(Verbs.ApplyOrRollBack, new ApplyOrder(state, []), default);
    }
}
