using System.Security.Cryptography;
using System.Text;
using Daytwo.Agent.Machines.Programs;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.Agent.Procedures.Swapping;
using Daytwo.AgentApi;
using Daytwo.AgentApi.KeyRotation;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Swapping;
using Daytwo.Unit.Tests.Machines.Changing;

namespace Daytwo.Unit.Tests.Machines.Protocol;

/// <summary>Each test begins on a machine that died while it started a kubelet that does not work.</summary>
public sealed class InterruptedWorkTests : IAsyncLifetime
{
    private const string Kubelet = "kubelet.service";
    private const string Intent = "/var/lib/daytwo/swap.json";

    private readonly TestMachine _machine = new("w0", new HurriedClock());

    private ProgramStore Store => new(_machine.Files);

    public async ValueTask InitializeAsync()
    {
        foreach (var version in new[] { "old", "broken", "new" })
        {
            using var content = new MemoryStream(Encoding.ASCII.GetBytes(version));
            await Store.Add(Digest(version), content, default);
        }

        Store.Install(new WantedProgram("kubelet", Digest("old")));
        _machine.Services.Faults = unit => unit == Kubelet && Store.InstalledDigest("kubelet") == Digest("broken") ? "it exited" : null;
        await Interrupt(Swap("broken"));
    }

    /// <summary>Some of these orders are then refused, because the machine has no apiserver.</summary>
    [Theory]
    [InlineData("reboot")]
    [InlineData("trust-key")]
    [InlineData("prepare-authority")]
    [InlineData("pin-image")]
    [InlineData("swap")]
    public async Task Any_change_finishes_it_first(string verb)
    {
        await using var session = await _machine.Connect();

        await Record.ExceptionAsync(() => verb switch
        {
            "reboot" => session.Ask(Verbs.Reboot, "an earlier boot", default),
            "trust-key" => session.Ask(Verbs.TrustKey, new(SharedKey.Encryption, "new", 0), default),
            "prepare-authority" => session.Ask(Verbs.PrepareAuthority, Authority.Cluster, default),
            "pin-image" => session.Ask(Verbs.PinImage, "pause:1", default),
            _ => (Task)session.Ask(Verbs.Swap, new SwapOrder("containerd.service", [new("containerd", Digest("unsent"))]), default),
        });

        Assert.Equal(Digest("old"), Store.InstalledDigest("kubelet"));
        Assert.False(_machine.Files.Exists(Intent));
    }

    [Fact]
    public async Task Restores_rescues_and_preparations_leave_it_as_it_is()
    {
        await using var session = await _machine.Connect();

        await session.EnterEpoch(7, default);
        await session.Ask(Verbs.RequestCertificates, new HostState("w0"), default);
        await session.Ask(Verbs.Identity, Nothing.Value, default);
        await session.Ask(Verbs.RestartRescued, "containerd.service", default);
        await Refusal(session.Ask(Verbs.InstallCertificate, new("/unknown.pem", "") { Rescue = true }, default));

        Assert.Equal(["containerd.service"], _machine.Services.Started);
        Assert.True(_machine.Files.Exists(Intent));
    }

    [Fact]
    public async Task Swap_that_cannot_be_finished_holds_up_other_changes_but_no_renewal()
    {
        _machine.Services.Faults = _ => "it exited";
        await using var session = await _machine.Connect();

        var change = await Refusal(session.Ask(Verbs.PinImage, "pause:1", default));
        Assert.Contains("does not work with them either", change, StringComparison.Ordinal);
        var renewal = await Refusal(session.Ask(Verbs.InstallCertificate, new("/unknown.pem", ""), default));
        Assert.Contains("no service that runs here uses a certificate /unknown.pem", renewal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Repeated_swap_answers_with_the_result_of_its_first_try()
    {
        await using var session = await _machine.Connect();

        Assert.Equal(new SwapResult(false, "it exited"), await session.Ask(Verbs.Swap, Swap("broken"), default));
        Assert.Equal([Kubelet, Kubelet], _machine.Services.Started);
    }

    [Fact]
    public async Task Swap_that_died_before_it_installed_anything_is_not_called_done()
    {
        await Interrupt(Swap("new"));
        Store.Install(new WantedProgram("kubelet", Digest("old")));
        await using var session = await _machine.Connect();

        Assert.True((await session.Ask(Verbs.Swap, Swap("new"), default)).Stays);
        Assert.Equal(Digest("new"), Store.InstalledDigest("kubelet"));
    }

    [Fact]
    public async Task Agent_that_ends_at_its_own_restart_does_not_begin_that_again()
    {
        Store.Install(new WantedProgram("daytwo", Digest("old")));
        await Interrupt(new SwapOrder(HostAgent.Unit, [new WantedProgram("daytwo", Digest("new"))]));
        var isStillNoted = true;
        _machine.Services.OnRestart = () => isStillNoted = _machine.Files.Exists(Intent);
        await using var session = await _machine.Connect();

        await session.Ask(Verbs.PinImage, "pause:1", default);

        Assert.False(isStillNoted);
    }

    [Fact]
    public async Task Swap_that_a_released_agent_left_is_rolled_back()
    {
        ReleasedJournals.Leave(_machine, "swap.json");
        await using var session = await _machine.Connect();

        await session.Ask(Verbs.FinishInterrupted, Nothing.Value, default);

        Assert.Equal((Digest("old"), false), (Store.InstalledDigest("kubelet"), _machine.Files.Exists(Intent)));
    }

    public ValueTask DisposeAsync()
    {
        _machine.Dispose();
        return ValueTask.CompletedTask;
    }

    private static string Digest(string version) => Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(version)));

    private static SwapOrder Swap(string version) => new(Kubelet, [new WantedProgram("kubelet", Digest(version))]);

    private static async Task<string> Refusal(Task order) => (await Assert.ThrowsAsync<HostException>(() => order)).Message;

    private async Task Interrupt(SwapOrder order)
    {
        using var power = new CancellationTokenSource();
        _machine.Services.OnRestart = power.Cancel;
        var swapper = new SwapOrders(_machine.Machine, Store);
        await Assert.ThrowsAsync<OperationCanceledException>(() => swapper.Swap(order, _ => { }, power.Token));
        _machine.Services.OnRestart = () => { };
        _machine.Services.Started.Clear();
    }
}
