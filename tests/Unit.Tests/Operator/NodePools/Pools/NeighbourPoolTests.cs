using System.Net;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Operator.NodePools.Pools;
using Daytwo.Operator.NodePools.Routes;
using static Daytwo.Unit.Tests.Operator.NodePools.Pools.PoolScenes;

namespace Daytwo.Unit.Tests.Operator.NodePools.Pools;

/// <summary>What the workers of other pools mean for a pool, and what they do not.</summary>
public sealed class NeighbourPoolTests
{
    private static readonly PoolSeen Needed = Seen(General) with { Waiting = [Pod("web", "1")] };
    private static readonly NodeClaim Foreign = Worker("b", "other");

    [Fact]
    public void Pod_gets_no_worker_if_one_of_another_pool_starts_for_it_or_has_not_helped()
    {
        var tried = Other(General.Spec) with { Status = new() { StuckPods = [new() { Uid = "web" }] } };

        Assert.Equal(0, (Needed with { Claims = [Worker("b", "other pool's starting")] }).Starts);
        Assert.Equal(0, (Needed with { Pools = [General, tried] }).Starts);
    }

    [Fact]
    public void Worker_that_joins_another_pool_ends_no_delay_after_a_failure() => Assert.Equal(
        "WorkersFail",
        (Needed.With(new NodePoolStatus { Failures = [Failure(0)] }) with
        {
            Claims = [Foreign with { Status = Foreign.Status with { ReadyAt = Now.AddSeconds(1) } }],
        }).Reason);

    [Fact]
    public void Refusals_and_launches_of_another_pool_are_not_recorded()
    {
        var launched = Foreign.Status with { SoldOut = [new() { Until = Now.AddHours(1) }], LaunchedAt = Now, Attempt = new() };

        var status = Seen(General, Foreign with { Status = launched }).Decision.Status;

        Assert.Equal((null, null), (status.SoldOut, status.Recent));
    }

    [Theory]
    [InlineData("Ready", "b"), InlineData("other pool's Ready", "a"), InlineData("draining", "a")]
    public void Only_workers_that_stay_in_the_pool_count_for_their_zone(string state, string zone)
    {
        Subnet[] zones = [new("a", "us-east-1a", 9), new("b", "us-east-1b", 9)];
        var seen = Needed with { Subnets = new Dictionary<string, IReadOnlyList<Subnet>> { ["general"] = zones } };

        Assert.Equal(zone, Assert.Single(Bought(seen with { Claims = [Worker("a", state)] })).Spec.Offerings[0].Subnet);
    }

    [Fact]
    public void Route_tables_of_a_pool_lead_to_the_workers_of_other_pools_too()
    {
        var worker = Foreign with { Spec = Foreign.Spec with { PodRange = "10.200.1.0/24" } };
        worker = worker with { Status = worker.Status with { InstanceID = "i-2" } };
        var seen = Seen(General, worker) with { Routes = new RoutesSeen(IPNetwork.Parse("10.200.0.0/16"), ["rtb-1"], [], Map("w9=i-9")) };

        Assert.Equal("i-2", Assert.Single(Assert.IsType<PoolEffect.ChangeRoutes>(seen.Decision.Effect).Plan.Add).InstanceId);
    }
}
