using Daytwo.Cloud.Placement;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Unit.Tests.Placement;

/// <summary>What holds for every plan, tried on many small clusters.</summary>
public sealed class PlanProperties
{
    private const int Seeds = 1000;

    [Fact]
    public void Plan_breaks_no_rule() => ForAll((request, plan) =>
        new PlanCheck(request, plan).Broken().FirstOrDefault());

    [Fact]
    public void Every_pod_is_in_the_plan_once() => ForAll((request, plan) =>
    {
        PlacedPod[] planned =
            [.. plan.Fitting.Select(fitting => fitting.Pod), .. plan.Machines.SelectMany(m => m.Pods), .. plan.Homeless.Select(h => h.Pod)];
        return planned.Length == request.Waiting.Count && planned.ToHashSet(ReferenceEqualityComparer.Instance).Count == planned.Length
            ? null
            : "pods are missing, or in it twice";
    });

    [Fact]
    public void Pools_stay_within_their_limits() => ForAll((request, plan) => request.Pools
        .Where(pool =>
        {
            var bought = plan.Machines.Where(machine => machine.Pool == pool).Select(machine => machine.Offerings[0]).ToArray();
            return bought.Length > (pool.Room.Machines ?? int.MaxValue)
                || bought.Sum(offering => offering.Total["cpu"]) > (pool.Room.Cpu ?? double.MaxValue)
                || bought.Sum(offering => offering.Total["memory"]) > (pool.Room.Memory ?? double.MaxValue)
                || bought.Sum(offering => offering.PricePerHour) > (pool.Room.PricePerHour ?? decimal.MaxValue);
        })
        .Select(pool => $"pool {pool.Name} buys too much")
        .FirstOrDefault());

    [Fact]
    public void Every_offering_of_a_machine_suits_its_pods_and_the_cheapest_is_first() => ForAll((request, plan) =>
    {
        foreach (var (machine, i) in plan.Machines.Select((machine, i) => (machine, i)))
        {
            if (!machine.Offerings.SequenceEqual(machine.Offerings.OrderBy(offering => offering.PricePerHour)))
            {
                return "a cheaper offering comes later";
            }

            foreach (var offering in machine.Offerings)
            {
                var other = plan with { Machines = [.. plan.Machines.Select((m, j) => i == j ? m with { Offerings = [offering] } : m)] };
                if (new PlanCheck(request, other).Broken().FirstOrDefault() is { } broken)
                {
                    return $"with {offering.Type} in {offering.Zone}: {broken}";
                }
            }
        }

        return null;
    });

    /// <summary>Pods with spread constraints left aside: they wait for zones in which there is no machine yet.</summary>
    [Fact]
    public void Pod_without_a_place_would_break_a_rule_wherever_it_went() => ForAll((request, plan) =>
    {
        foreach (var pod in plan.Homeless.Select(homeless => homeless.Pod).Where(pod => pod.Spec!.TopologySpreadConstraints is []))
        {
            var machines = request.Nodes.Where(node => node.Spec!.Unschedulable != true).Select(node => node.Metadata.Name);
            foreach (var machine in machines)
            {
                if (!new PlanCheck(request, plan with { Fitting = [.. plan.Fitting, (pod, machine)] }).Broken().Any())
                {
                    return $"{pod.Metadata.Name} fits on {machine}";
                }
            }

            foreach (var pool in request.Pools.Where(pool => pool.Room == new PoolRoom()))
            {
                foreach (var offering in pool.Offerings)
                {
                    var bought = new PlannedMachine(pool, [offering], [pod]);
                    if (!new PlanCheck(request, plan with { Machines = [.. plan.Machines, bought] }).Broken().Any())
                    {
                        return $"{pod.Metadata.Name} fits on a new {offering.Type} in {offering.Zone}";
                    }
                }
            }
        }

        return null;
    });

    private static void ForAll(Func<PlacementRequest, PlacementPlan, string?> broken)
    {
        for (var seed = 0; seed < Seeds; seed++)
        {
            var lines = RandomStory.Lines(seed);
            var request = lines.Aggregate(new PlacementRequest(), (sum, line) => StoryWords.Add(sum, line.Split(' ')));
            if (broken(request, Placer.Plan(request)) is { } problem)
            {
                Assert.Fail($"Seed {seed}: {problem}\n{Story.Play(string.Join('\n', lines.Append("plan")))}");
            }
        }
    }
}
