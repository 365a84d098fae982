using Daytwo.AgentApi.Joining;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodePools.Joining;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

public sealed class TrialTests
{
    [Fact]
    public void Undo_takes_back_the_task_of_a_machine_that_has_fallen_silent()
    {
        var world = new RunWorld { Machines = { new("c0"), new("c1") } };
        world.Apply(new NodeUpgradeSpec { Version = "v1.37.1", Trial = TimeSpan.FromHours(1) });
        world.Pass(TimeSpan.FromMinutes(5));
        world.Ask("undo");
        world.Pass(TimeSpan.FromSeconds(1));
        world.Named("c0").IsDown = true;
        var untaken = world.Seen().Tasks.Single() with { Status = new() };

        var decision = UpgradeDecisions.Decide(world.Seen() with { Tasks = [untaken] }, untaken.Metadata.CreationTimestamp!.Value);

        Assert.Equal(new MachineEffect.Clear(untaken), decision.Effect);
    }

    [Theory]
    [InlineData(30, "v1.36.3")]
    [InlineData(90, "v1.37.1")]
    public void Pools_start_workers_of_the_old_release_until_the_commit(int minutes, string expected)
    {
        var world = new RunWorld { Machines = { new("c0") } };
        world.Apply(new NodeUpgradeSpec { Version = "v1.37.1", Trial = TimeSpan.FromHours(1) });
        world.Pass(TimeSpan.FromMinutes(minutes));
        var cluster = new RecordedCluster { Balancer = new("lb", ""), Controllers = [new("c0", "")], Network = new("", "", null) };

        Assert.Equal(expected, new WorkerReleases(cluster, [world.Named("c0").Host(DateTimeOffset.UnixEpoch)]).Kubernetes);
    }
}
