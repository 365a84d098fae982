using System.Net;
using Daytwo.LocalCloud;
using Daytwo.LocalCloud.Faults;

namespace Daytwo.Unit.Tests.Operator.NodePools;

public sealed class ClaimSimulationTests
{
    private const int Machines = 100;

    private static readonly LocalSubnet[] Subnets =
        [new("subnet-a", "a", IPNetwork.Parse("10.0.0.0/20")), new("subnet-b", "b", IPNetwork.Parse("10.0.16.0/20"))];

    /// <summary>Answers are lost, instances are hidden, zones, quotas and images fail, and the operator dies at every step.</summary>
    [Fact]
    public Task Machines_have_one_instance_each_and_none_is_left() => Simulate(clusters: 10);

    [Fact, Trait("tier", "long")]
    public Task Ten_thousand_machines_have_one_instance_each_and_none_is_left() => Simulate(clusters: 100);

    private static async Task Simulate(int clusters)
    {
        var wrongs = new List<string>();
        var joined = 0;
        for (var seed = 0; seed < clusters; seed++)
        {
            var clock = new FakeTimeProvider(SimulatedWeek.Start);
            var ec2 = new Ec2Model(Subnets, clock, new SeededFaults(seed));
            var trouble = new CloudTrouble(ec2, seed, calm: TimeSpan.FromMinutes(20));
            var machines = new SimulatedMachines(seed, Machines, deaths: 0.05, ec2, clock, () =>
            {
                trouble.Advance(clock.GetUtcNow() - clock.Start);
                return Task.FromResult(ec2.Instances);
            })
            {
                Tick = TimeSpan.FromSeconds(5),
            };

            await machines.Run(TimeSpan.FromHours(3), lifetime: TimeSpan.FromHours(1));

            wrongs.AddRange(machines.Wrongs);
            wrongs.AddRange(machines.Running.Select(instance => $"seed {seed}: {instance.Id} is left"));
            joined += machines.Joined;
            Assert.Equal(0, machines.Left);
        }

        Assert.Equal([], wrongs.Take(10));
        Assert.InRange(joined, clusters * Machines * 3 / 4, clusters * Machines);
    }
}
