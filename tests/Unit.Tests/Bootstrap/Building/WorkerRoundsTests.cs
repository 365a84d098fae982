using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Building;

namespace Daytwo.Unit.Tests.Bootstrap.Building;

public sealed class WorkerRoundsTests
{
    /// <param name="workers">What each restarts: k for kubelet, c for containerd, a for the agent.</param>
    [Theory]
    [InlineData("k k k", "0 1 2")]
    [InlineData("k k k k k k k k k k", "0 12 34 56 78 9")]
    [InlineData("a a a", "012")]
    [InlineData("a c ck ck ck ck ck ck ck c", "1 2 34 56 78 9 0")]
    public void Each_restart_is_tried_on_one_worker_first(string workers, string expected)
    {
        var units = new Dictionary<char, string> { ['k'] = "kubelet.service", ['c'] = "containerd.service", ['a'] = HostAgent.Unit };
        var plans = workers.Split(' ').Select((letters, number) =>
            new HostPlan($"{number}", [.. letters.Select(letter => new HostChange(ChangeKind.RestartService, units[letter]))]));

        Assert.Equal(expected, string.Join(' ', WorkerRounds.Of([.. plans]).Select(round => string.Concat(round))).Trim());
    }
}
