using System.Security.Cryptography;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Swapping;
using Daytwo.AgentApi;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Swapping;

namespace Daytwo.Unit.Tests.Machines.Swapping;

public sealed class ProgramChangeTests : IDisposable
{
    private const string Service = "kubelet.service";
    private readonly HurriedClock _time = new();
    private readonly TestMachine _machine;
    private readonly ProgramStore _store;

    public ProgramChangeTests()
    {
        _machine = new TestMachine("w0", _time);
        _store = new ProgramStore(_machine.Files);
        _machine.Services.Faults = _ => Installed == Digest("broken") ? "it exited" : null;
    }

    private string Installed => _store.InstalledDigest("kubelet");

    [Fact]
    public async Task Version_that_works_stays()
    {
        await Add("old", "new");

        var result = await Swap("new");

        Assert.Equal(new SwapResult(true, null), result);
        Assert.Equal(Digest("new"), Installed);
        Assert.Equal([Service], _machine.Services.Started);
    }

    /// <summary>Clients of an apiserver would wait for its etcd; without it they go to another one.</summary>
    [Fact]
    public async Task What_depends_on_a_service_ends_first_and_starts_when_it_works()
    {
        await Add("old", "new");
        _machine.Services.Dependents = name => name == Service ? "dependent.service" : null;

        await Swap("new");

        Assert.Equal(["without dependent.service", Service, "dependent.service"], _machine.Services.Started);
    }

    [Fact]
    public async Task Version_that_does_not_take_the_flags_is_refused_before_anything_stops()
    {
        await Add("old", "new");
        _machine.Services.FlagObjections = program => program.Digest == Digest("new") ? "unknown flag: --containerd" : null;

        var refused = await Assert.ThrowsAsync<HostException>(() => Swap("new"));

        Assert.Contains("was not stopped, because the other version does not take its flags: unknown flag: --containerd", refused.Message, StringComparison.Ordinal);
        Assert.Equal(Digest("old"), Installed);
        Assert.Empty(_machine.Services.Started);
    }

    [Theory]
    [InlineData(Service), InlineData("dependent.service")]
    public async Task Health_check_that_fails_already_stops_the_swap_with_nothing_touched(string failing)
    {
        await Add("old", "new");
        _machine.Services.Dependents = _ => "dependent.service";
        _machine.Services.Faults = name => name == failing ? "/readyz answers 401" : null;

        var refused = await Assert.ThrowsAsync<HostException>(() => Swap("new"));

        Assert.Contains($"{failing} already fails its health check: /readyz answers 401", refused.Message, StringComparison.Ordinal);
        Assert.Equal(Digest("old"), Installed);
        Assert.Empty(_machine.Services.Started);
        Assert.False(_machine.Files.Exists("/var/lib/daytwo/swap.json"));
    }

    [Theory]
    [InlineData("it exited", "v1.36.4")]
    [InlineData("/healthz answers 500", "v1.35.4")]
    public async Task Service_that_has_ended_can_be_repaired_and_an_unhealthy_worker_rolled_back(string fault, string release)
    {
        var (running, wanted) = ("#!/bin/sh\necho v1.36.3\n", $"#!/bin/sh\necho {release}\n");
        await Add(running, wanted);
        _machine.Services.Faults = _ => Installed == Digest(running) ? fault : null;

        Assert.True((await Swap(wanted)).Stays);
    }

    [Fact]
    public async Task Version_that_does_not_work_is_taken_back()
    {
        await Add("old", "broken");

        var result = await Swap("broken");

        Assert.Equal(new SwapResult(false, "it exited"), result);
        Assert.Equal(Digest("old"), Installed);
        Assert.Equal([Service, Service], _machine.Services.Started);
    }

    [Theory]
    [InlineData("new", "new")]
    [InlineData("broken", "old")]
    public async Task Interrupted_swap_is_ended_by_whoever_comes_next(string version, string stays)
    {
        await Add("old", version);
        await Assert.ThrowsAsync<OperationCanceledException>(() => Swap(version, killed: true));

        await ProgramChange.FinishInterrupted(_machine.Machine, _ => { }, CancellationToken.None);

        Assert.Equal(Digest(stays), Installed);
        Assert.False(_machine.Files.Exists("/var/lib/daytwo/swap.json"));
    }

    /// <summary>It must be there when Daytwo is not.</summary>
    [Theory]
    [InlineData("new", "new")]
    [InlineData("broken", "by hand")]
    public async Task Program_that_others_installed_stays_a_file_of_its_own(string version, string stays)
    {
        await Add("old", version);
        _store.Uninstall("kubelet");
        _machine.Write("/usr/local/bin/kubelet", "by hand");

        await Swap(version);

        Assert.Null(_machine.Files.LinkTarget("/usr/local/bin/kubelet"));
        Assert.Equal(stays, _machine.Files.Read("/usr/local/bin/kubelet"));
    }

    [Fact]
    public async Task Program_that_was_not_sent_changes_nothing()
    {
        await Add("old");

        var refused = await Assert.ThrowsAsync<HostException>(() => Swap("new"));

        Assert.Equal($"the binary with the SHA-256 {Digest("new")} has not been sent to this machine", refused.Message);
        Assert.Equal(Digest("old"), Installed);
        Assert.Empty(_machine.Services.Started);
    }

    /// <summary>A task may name any unit but the agent's.</summary>
    [Fact]
    public async Task Older_agent_does_not_come_back_with_the_unit_of_another_program()
    {
        await Add("new", "old");
        _store.Install(new WantedProgram("daytwo", Digest("new")));
        var order = new SwapOrder(Service, [new WantedProgram("daytwo", Digest("old"))]);

        var refused = await Assert.ThrowsAsync<HostException>(() => Swapper().Swap(order, _ => { }, CancellationToken.None));

        Assert.Contains("no task replaces it", refused.Message, StringComparison.Ordinal);
        Assert.Equal(Digest("new"), _store.InstalledDigest("daytwo"));
        Assert.Empty(_machine.Services.Started);
    }

    public void Dispose() => _machine.Dispose();

    private static string Digest(string version) => Convert.ToHexStringLower(SHA256.HashData(System.Text.Encoding.ASCII.GetBytes(version)));

    /// <summary>Stores versions, and installs the first.</summary>
    private async Task Add(params string[] versions)
    {
        foreach (var version in versions)
        {
            using var content = new MemoryStream(System.Text.Encoding.ASCII.GetBytes(version));
            await _store.Add(Digest(version), content, CancellationToken.None);
        }

        _store.Install(new WantedProgram("kubelet", Digest(versions[0])));
    }

    private SwapOrders Swapper() => new(_machine.Machine, _store);

    private async Task<SwapResult> Swap(string version, bool killed = false)
    {
        using var power = new CancellationTokenSource();
        _machine.Services.OnRestart = killed ? power.Cancel : () => { };
        try
        {
            return await Swapper().Swap(
                new SwapOrder(Service, [new WantedProgram("kubelet", Digest(version))]), _ => { }, power.Token);
        }
        finally
        {
            _machine.Services.OnRestart = () => { };
        }
    }
}
