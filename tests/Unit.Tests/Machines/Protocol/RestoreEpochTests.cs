using Daytwo.Agent.Machines.State;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;

namespace Daytwo.Unit.Tests.Machines.Protocol;

public sealed class RestoreEpochTests : IDisposable
{
    private readonly TestMachine _machine = new("w0", new HurriedClock());

    [Fact]
    public async Task Machine_in_the_middle_of_a_task_learns_of_a_restore_and_refuses_the_rest_of_the_task()
    {
        await using var task = await _machine.Connect();
        await task.Ask(Verbs.RequestCertificates, new HostState("w0"), default);
        await using var restore = await _machine.Connect();

        await restore.EnterEpoch(7, default);

        Assert.Equal(7, RestoreEpoch.Read(_machine.Files));
        var refusal = await Assert.ThrowsAsync<HostException>(() => task.Ask(Verbs.Restart, "kubelet.service", default));
        Assert.Contains("restored from a backup since this was decided", refusal.Message, StringComparison.Ordinal);
        Assert.Equal((task.Host, "Restored"), (refusal.Blocker.Subject, refusal.Blocker.Reason));
        Assert.Empty(_machine.Services.Started);
    }

    public void Dispose() => _machine.Dispose();
}
