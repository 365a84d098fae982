using Daytwo.Cloud;
using Daytwo.Cloud.Placement;
using Daytwo.Crds;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>What pools would do for the pods that wait now.</summary>
/// <param name="Machines">Machines that would start.</param>
/// <param name="Pods">Every pod that waits.</param>
public sealed record PoolForecast(IReadOnlyList<ForecastMachine> Machines, IReadOnlyList<ForecastPod> Pods)
{
    /// <param name="pods">All of them.</param>
    /// <param name="load">The rest of what decides.</param>
    /// <remarks>Subnets of pools that EC2 was not asked about are taken for zones of their own, with room.</remarks>
    public static PoolForecast Of(
        IReadOnlyList<NodePool> pools,
        IReadOnlyList<NodeClaim> claims,
        IReadOnlyList<Node> nodes,
        IReadOnlyList<PlacedPod> pods,
        PoolLoad load,
        DateTimeOffset wall)
    {
        var waiting = pods.Where(ClusterPods.Waits).ToArray();
        if (pools.Count == 0)
        {
            return new PoolForecast([], [.. waiting.Select(pod => new ForecastPod(DrainedPods.Name(pod), null, ["there is no NodePool"]))]);
        }

        var seen = new PoolSeen(pools[0], pools, claims, nodes)
        {
            Waiting = waiting,
            Load = load with { Running = [.. pods.Where(pod => !ClusterPods.Waits(pod))] },
            Subnets = pools.ToDictionary(pool => pool.Metadata.Name, pool => Subnets(pool, claims), StringComparer.Ordinal),
        };
        var plan = Placer.Plan(PoolPlacement.Request(seen, wall));
        var present = claims.ToLookup(claim => claim.Spec.Pool, claim => PoolPlacement.Offering(claim).Zone, StringComparer.Ordinal);
        var zones = pools.ToDictionary(
            pool => pool.Metadata.Name, pool => new ZoneSpread(present[pool.Metadata.Name]), StringComparer.Ordinal);
        var machines = plan.Machines
            .Select((machine, index) => (
                Name: $"new {machine.Pool.Name} {index + 1}",
                Pool: machine.Pool.Name,
                Best: zones[machine.Pool.Name].Next(machine.Offerings)[0],
                machine.Pods))
            .ToArray();
        return new PoolForecast(
            [
                .. machines.Select(machine => new ForecastMachine(
                    machine.Name,
                    machine.Pool,
                    machine.Best.Type,
                    machine.Best.Zone,
                    machine.Best.Capacity,
                    machine.Best.PricePerHour,
                    [.. machine.Pods.Select(DrainedPods.Name)])),
            ],
            [
                .. plan.Fitting.Select(fitting => new ForecastPod(DrainedPods.Name(fitting.Pod), fitting.Place, [])),
                .. machines.SelectMany(machine => machine.Pods.Select(pod => new ForecastPod(DrainedPods.Name(pod), machine.Name, []))),
                .. PoolPlacement.Nominated(seen).Select(pod => new ForecastPod(DrainedPods.Name(pod), pod.Status!.NominatedNodeName, [])),
                .. plan.Homeless.Concat(PoolPlacement.Held(seen))
                    .Select(homeless => new ForecastPod(DrainedPods.Name(homeless.Pod), null, homeless.Reasons)),
            ]);
    }

    /// <summary>The zones of subnets are known from machines that were there.</summary>
    private static IReadOnlyList<Subnet> Subnets(NodePool pool, IReadOnlyList<NodeClaim> claims)
    {
        var known = claims
            .SelectMany(claim => claim.Spec.Offerings)
            .DistinctBy(offering => offering.Subnet)
            .ToDictionary(offering => offering.Subnet, offering => offering.Zone);
        return [.. pool.Spec.Ec2.Subnets.Select(subnet => new Subnet(subnet, known.GetValueOrDefault(subnet) ?? subnet, int.MaxValue))];
    }
}

/// <param name="Name">Names it among the others of the forecast.</param>
/// <param name="PricePerHour">In dollars.</param>
/// <param name="Pods">Those that it would be for.</param>
public sealed record ForecastMachine(
    string Name, string Pool, string Type, string Zone, string Capacity, decimal PricePerHour, IReadOnlyList<string> Pods);

/// <param name="Place">The node or machine that has room for it; null when it would go on waiting.</param>
/// <param name="Reasons">Why it would.</param>
public sealed record ForecastPod(string Name, string? Place, IReadOnlyList<string> Reasons);
