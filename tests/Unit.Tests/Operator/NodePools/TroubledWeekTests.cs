using System.Net;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Objects;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Operator.NodePools.Pools;

namespace Daytwo.Unit.Tests.Operator.NodePools;

/// <summary>A pool and its machines together, for a week in which EC2 fails in every way and the operator dies now and then.</summary>
public sealed class TroubledWeekTests
{
    private static readonly NodePool Pool = new()
    {
        Metadata = new ObjectMeta { Name = "general", Uid = "1", Generation = 1 },
        Spec = new NodePoolSpec
        {
            Max = 60,
            Instances = new InstanceChoice { Types = ["m7i.large", "m7i.xlarge"], Capacity = [CapacityType.Spot, CapacityType.OnDemand] },
            Ec2 = new Ec2Spec { Region = "us-east-1", Subnets = ["a", "b"], Image = "ami-1" },
        },
    };

    [Fact, Trait("tier", "long")]
    public async Task Pool_buys_the_cheapest_that_there_is_and_loses_no_instance()
    {
        var clock = new FakeTimeProvider(SimulatedWeek.Start);
        LocalSubnet[] subnets = [new("a", "a", IPNetwork.Parse("10.0.0.0/20")), new("b", "b", IPNetwork.Parse("10.0.16.0/20"))];
        // Capacity is short for minutes here, not for single requests: only so can one say what EC2 had at a moment.
        var ec2 = new Ec2Model(subnets, clock, new SeededFaults(1) { ShareWithoutCapacity = 0 });
        var trouble = new CloudTrouble(ec2, seed: 1, calm: TimeSpan.FromHours(4));
        var machines = new SimulatedMachines(1, 0, deaths: 0.05, ec2, clock, () => Task.FromResult(ec2.Instances))
        {
            Tick = SimulatedWeek.Tick,
        };
        var week = new SimulatedWeek(1, Pool, machines);
        var bought = new Dictionary<string, (NodeClaim Claim, decimal Cheapest)>();
        while (machines.Passed < TimeSpan.FromDays(7))
        {
            if (machines.Passed == TimeSpan.FromHours(12))
            {
                week.AddStubbornPod();
            }

            trouble.Advance(machines.Passed);
            week.Run(machines.Tick);
            await machines.Run(machines.Passed + machines.Tick, lifetime: null);
            foreach (var instance in machines.Running.Where(instance => !bought.ContainsKey(instance.Id)))
            {
                var claim = machines.Claims.Single(claim => claim.Metadata.Uid == instance.Tags[InstanceTags.Claim]);
                bought[instance.Id] = (claim, Cheapest(claim.Spec.Offerings.Min(offering => offering.Cpu), trouble));
            }
        }

        await machines.Run(machines.Passed + TimeSpan.FromHours(1), lifetime: TimeSpan.Zero);
        Assert.Empty(machines.Wrongs);
        Assert.Empty(machines.Running);
        Assert.InRange(bought.Count, 100, 2000);
        Assert.Single(bought.Values, machine => machine.Claim.Spec.Pods?.Contains(SimulatedWeek.Stubborn) == true);
        Assert.InRange(bought.Values.Sum(one => PoolPlacement.Price(one.Claim)) / bought.Values.Sum(one => one.Cheapest), 1, 1.02m);
    }

    private static decimal Cheapest(int cores, CloudTrouble trouble) =>
        PoolOfferings.Of(Pool, [new("a", "a", 1), new("b", "b", 1)], RegionPrices.Estimates, SimulatedWeek.Start)
            .Where(offering => offering.Total["cpu"] >= cores && trouble.Has(PoolOfferings.Claimed(offering, [])))
            .Min(offering => Math.Round(offering.PricePerHour, 4));
}
