using Daytwo.Crds.Upgrades;
using Daytwo.Hosts.Joining;
using Daytwo.Operator.NodePools.Joining;

namespace Daytwo.Operator.Tests.NodeUpgrades;

public sealed class TrialWorkerTests
{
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
