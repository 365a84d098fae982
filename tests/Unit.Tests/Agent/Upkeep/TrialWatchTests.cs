using Daytwo.Agent.Upkeep;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Trials;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Agent.Upkeep;

public sealed class TrialWatchTests
{
    [Theory]
    [InlineData(3, "", "Undone")]
    [InlineData(3, "the old scheduler would not start", "Undone")]
    [InlineData(2, "", "Running")]
    [InlineData(9, "the apiserver is down", "Running")]
    [InlineData(9, "the commit has begun", "Prepared")]
    public async Task Machine_goes_back_when_a_program_keeps_crashing_without_an_excuse(int crashes, string circumstance, string expected)
    {
        using var machine = new TrialMachine(new HurriedClock());
        await machine.Begin();
        await machine.Begin("kube-scheduler");
        machine.Test.Services.Faults = _ => circumstance == "the apiserver is down" ? "it exited" : null;
        machine.Test.Services.FlagObjections = program =>
            circumstance == "the old scheduler would not start" && program.Name == "kube-scheduler" ? "unknown flag" : null;
        if (circumstance == "the commit has begun")
        {
            await machine.Ask(UpgradeVerbs.CommitTrial, new TrialRequest("1", null));
        }

        var watch = new TrialWatch(machine.Test.Machine, () => { }, NullLogger.Instance);
        for (var count = 0; count <= crashes; count++)
        {
            machine.Test.Services.Crashes["kube-scheduler.service"] = 40 + count;
            await watch.Look(CancellationToken.None);
        }

        Assert.Equal(expected, $"{machine.Record!.State}");
        Assert.StartsWith(expected == "Undone" ? TrialMachine.Old : TrialMachine.New, machine.Start(), StringComparison.Ordinal);
    }
}
