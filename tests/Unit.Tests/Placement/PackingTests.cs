using Daytwo.Bench.Placement;
using Daytwo.Cloud.Placement;

namespace Daytwo.Unit.Tests.Placement;

public sealed class PackingTests
{
    /// <summary>
    /// The price of exactly the cores and the memory that pods request is a floor that no plan reaches. Putting each pod on the machine
    /// with the fewest pods, as Karpenter does, ends two thirds above it.
    /// </summary>
    [Fact]
    public void Machines_for_pods_of_all_sorts_cost_at_most_a_quarter_more_than_what_the_pods_request()
    {
        var request = DiversePods.Request(1000);
        var largest = request.Pools[0].Offerings.MaxBy(offering => offering.PricePerHour)!;
        var pods = request.Waiting.Select(pod => Daytwo.Kubernetes.Kinds.PodRequests.Of(pod.Spec)).ToArray();
        var share = Math.Max(pods.Sum(pod => pod["cpu"]) / largest.Total["cpu"], pods.Sum(pod => pod["memory"]) / largest.Total["memory"]);

        var plan = Placer.Plan(request);

        Assert.Empty(plan.Homeless);
        Assert.InRange((double)plan.Machines.Sum(machine => machine.Offerings[0].PricePerHour / largest.PricePerHour) / share, 1, 1.25);
    }
}
