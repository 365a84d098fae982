using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;

namespace Daytwo.Unit.Tests.Machines.Services;

public sealed class MachineRebootTests : IDisposable
{
    private const string Boot = "/proc/sys/kernel/random/boot_id";
    private readonly TestMachine _machine = new("w0", new HurriedClock());

    public MachineRebootTests() => _machine.Write(Boot, "first\n");

    /// <summary>The process that asked ends with the machine. Whoever asks again finds another boot.</summary>
    [Fact]
    public async Task Machine_restarts_once_however_often_it_is_asked()
    {
        _machine.Services.OnRestart = () => throw new OperationCanceledException();

        await Assert.ThrowsAsync<HostException>(() => Restart("first"));
        _machine.Write(Boot, "second\n");
        await Restart("first");

        Assert.Equal(["the machine"], _machine.Services.Started);
    }

    [Fact]
    public async Task Machine_that_stays_up_is_an_error() =>
        Assert.Contains("is still up after 10 min", (await Assert.ThrowsAsync<HostException>(() => Restart("first"))).Message, StringComparison.Ordinal);

    public void Dispose() => _machine.Dispose();

    private async Task Restart(string boot)
    {
        await using var session = await _machine.Connect();
        await session.Ask(Verbs.Reboot, boot, CancellationToken.None);
    }
}
