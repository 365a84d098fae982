using Daytwo.Agent.Machines.Services;
using Daytwo.Agent.Procedures.Health;

namespace Daytwo.Unit.Tests.Machines.Health;

public sealed class SchedulerSyncTests
{
    [Theory]
    [InlineData("sched-handler-sync", null, true)]
    [InlineData("sched-handler-sync", "leaderElection: {leaderElect: true}", true)]
    [InlineData("sched-handler-sync", "delayCacheUntilActive: true", false)]
    [InlineData("shutdown", null, false)]
    public void Scheduler_is_at_fault_when_it_should_have_read_the_cluster_and_has_not(string check, string? configuration, bool isFault)
    {
        var answer = LocalHealth.Describe("/readyz", 500, $"[+]leaderElection ok\n[-]{check} failed: reason withheld\n");

        Assert.Equal(isFault, SchedulerSync.Of("kube-scheduler.service", answer, configuration) is not null);
    }
}
