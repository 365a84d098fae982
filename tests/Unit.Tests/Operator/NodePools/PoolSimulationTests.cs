using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Unit.Tests.Operator.NodePools;

/// <summary>A week in which the load rises by day and falls by night.</summary>
[Trait("clock", "virtual")]
public sealed class PoolSimulationTests
{
    [Fact, Trait("tier", "long")]
    public void Pool_follows_the_load_without_going_back_and_forth()
    {
        var week = Simulate(max: 60, pricePerHour: "9", underusedPercent: 0, days: 7);

        Assert.Equal(0, week.Disturbed);
        Assert.InRange(week.LongestWait, TimeSpan.Zero, TimeSpan.FromMinutes(3));
        // A pod may end while its worker starts.
        Assert.InRange(week.Useless, 0, week.Started / 20);
    }

    /// <summary>It costs less, and pods wait no longer.</summary>
    [Fact, Trait("tier", "long")]
    public void Pods_move_together_when_workers_are_underused()
    {
        var (apart, together) = (Simulate(max: 60, pricePerHour: "9", underusedPercent: 0), Simulate(max: 60, pricePerHour: "9", underusedPercent: 70));

        Assert.InRange(together.Cost, 0, apart.Cost * 0.95m);
        Assert.InRange(together.Disturbed, 1, together.Pods / 2);
        Assert.InRange(together.LongestWait, TimeSpan.Zero, TimeSpan.FromMinutes(3));
    }

    [Fact]
    public void Pool_that_is_too_small_stays_within_its_limits()
    {
        Assert.Equal(12, Simulate(max: 12, pricePerHour: "9").MostWorkers);
        Assert.InRange(Simulate(max: 60, pricePerHour: "1.5").HighestPrice, 1.3m, 1.5m);
    }

    [Fact, Trait("tier", "long")]
    public void Workers_with_another_image_come_before_the_old_ones_go()
    {
        var week = Simulate(max: 60, pricePerHour: "9");
        week.Change(spec => spec with { Ec2 = spec.Ec2 with { Image = "newer" } });

        week.Run(TimeSpan.FromDays(1));

        Assert.Equal(["newer"], week.Images);
        Assert.InRange(week.LongestWait, TimeSpan.Zero, TimeSpan.FromMinutes(3));
    }

    /// <summary>It costs a few instances, and no pod its node.</summary>
    [Fact]
    public void Image_that_does_not_work_replaces_nobody()
    {
        var week = Simulate(max: 60, pricePerHour: "9");
        var (before, disturbed) = (week.Started, week.Disturbed);
        week.Change(spec => spec with { Ec2 = spec.Ec2 with { Image = "broken" } });

        week.Run(TimeSpan.FromHours(6));

        Assert.Equal(disturbed, week.Disturbed);
        Assert.InRange(week.Started - before, 1, 30);
    }

    private static SimulatedWeek Simulate(int max, string pricePerHour, int? underusedPercent = null, int days = 2)
    {
        var week = new SimulatedWeek(1, new NodePool
        {
            Metadata = new ObjectMeta { Name = "general", Uid = "1", Generation = 1 },
            Spec = new NodePoolSpec
            {
                Max = max,
                UnderusedPercent = underusedPercent,
                Limits = new PoolLimits { PricePerHour = pricePerHour },
                Instances = new InstanceChoice { Types = ["m7i.large", "m7i.xlarge"] },
                Ec2 = new Ec2Spec { Region = "us-east-1", Subnets = ["a", "b"], Image = "ami-1" },
            },
        });
        week.Run(TimeSpan.FromDays(days));
        return week;
    }
}
