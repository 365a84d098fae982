using Daytwo.Crds.Hosts;
using Daytwo.LocalCloud.Faults;

namespace Daytwo.Unit.Tests.Operator.Repairs;

public sealed class PartitionTests
{
    private static readonly string[] Requests = ["DescribeInstances", "RebootInstances", "TerminateInstances"];

    /// <summary>Meanwhile the operator dies, EC2's answers are lost, the load balancer fails, and people delete claims.</summary>
    [Fact]
    public async Task Shared_log_never_has_two_writers_in_a_thousand_partitions()
    {
        var moves = 0;
        for (var seed = 0; seed < 1000; seed++)
        {
            var world = await Partition(new Random(seed));

            var story = $"seed {seed}:\n{string.Join('\n', world.Happened)}";
            Assert.True(world.SharedLog.All(writers => writers.Length <= 1), story);
            Assert.True(world.SharedLog[^1] is [var writer] && world.Workers.Single(one => one.Name == writer).IsReady(world.Now), story);
            Assert.True(world.Workers.Skip(1).All(healthy => healthy.Repair?.Attempts is null or []), story);
            moves += world.SharedLog[^1] is ["p0"] ? 0 : 1;
        }

        Assert.InRange(moves, 300, 900);
    }

    [Fact]
    public async Task Shared_log_shows_two_writers_when_a_running_machine_is_fenced()
    {
        var world = new RepairWorld();
        await world.Add("p0", "p1");
        await world.Pass(TimeSpan.FromMinutes(1));

        (world.Workers[0].Ailment, world.Workers[0].IsFenced) = (Ailment.CutOff, true);
        await world.Pass(TimeSpan.FromMinutes(1));

        Assert.Equal(["p0", "p1"], world.SharedLog[^1]);
    }

    private static async Task<RepairWorld> Partition(Random random)
    {
        var world = new RepairWorld { OperatorDies = () => random.Next(10) == 0, BalancerHasAgent = random.Next(2) == 0 };
        var repair = new RepairSpec { After = TimeSpan.FromSeconds(random.Next(1, 240)), MaxUnhealthy = new(random.Next(1, 4)) };
        world.Pool = world.Pool with { Spec = new() { Repair = repair } };
        await world.Add("p0", "p1", "p2");
        await world.Pass(TimeSpan.FromSeconds(10));
        var victim = world.Workers[0];
        victim.Ailment = random.Next(4) == 0 ? Ailment.RoutesLost : Ailment.CutOff;
        for (var turn = 0; turn < 6; turn++)
        {
            await world.Pass(TimeSpan.FromSeconds(random.Next(120)));
            world.BalancerWorks = random.Next(6) > 0;
            world.Ec2Faults.Add(Requests[random.Next(Requests.Length)], Fault.AnswerLost);
            victim.Ailment = random.Next(10) == 0 ? Ailment.None : victim.Ailment;
            if (random.Next(20) == 0)
            {
                world.DeleteClaim(victim);
            }
        }

        world.BalancerWorks = true;
        await world.Pass(TimeSpan.FromMinutes(12));
        return world;
    }
}
