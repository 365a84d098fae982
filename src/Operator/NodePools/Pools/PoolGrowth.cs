using Daytwo.Cloud.Placement;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Draining;
using Daytwo.Operator.NodePools.Routes;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>The machines that a pool lacks.</summary>
/// <param name="Machines">The best offering of each comes first.</param>
/// <param name="Obstacle">Why there are not as many as are needed.</param>
/// <param name="WakeAt">When more may be started.</param>
internal sealed record PoolGrowth(
    IReadOnlyList<WantedMachine> Machines, (string Reason, string Message)? Obstacle, DateTimeOffset? WakeAt = null)
{
    /// <summary>What happens with workers that the pool would rather not have.</summary>
    public Replacement Replacement { get; private init; } = Replacement.None;

    private static readonly TimeSpan FirstRest = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LongestRest = TimeSpan.FromHours(1);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(30);

    /// <param name="own">All claims of the pool.</param>
    /// <param name="working">Those that stay.</param>
    public static PoolGrowth Of(PoolSeen seen, IReadOnlyList<NodeClaim> own, IReadOnlyList<NodeClaim> working, DateTimeOffset wall)
    {
        var (pool, spec) = (seen.Pool, seen.Pool.Spec);
        if (spec.Paused)
        {
            return new PoolGrowth([], ("Paused", "spec.paused is true"));
        }

        if (seen.Obstacle is { } obstacle)
        {
            // No watched object changes when EC2 answers again or a Secret is corrected.
            return new PoolGrowth([], obstacle, wall + RetryDelay);
        }

        if (seen.Subnets.GetValueOrDefault(pool.Metadata.Name) is [])
        {
            return new PoolGrowth([], SubnetReach.Refusal(spec.Ec2, []));
        }

        var failures = SinceLastReady(pool.Status.Failures ?? [], working);
        if (RestsUntil(failures) is { } until && until > wall)
        {
            var last = failures[^1];
            return new PoolGrowth([], ("WorkersFail", $"{last.Name}: {last.Message}. The next worker starts at {until:HH:mm} UTC"), until);
        }

        var request = PoolPlacement.Request(seen, wall);
        var self = request.Pools.FirstOrDefault(one => one.Name == pool.Metadata.Name);
        if (self is not { Offerings.Count: > 0 })
        {
            var why = pool.Status.SoldOut?.LastOrDefault(none => none.Reason is not null)?.Reason;
            return new PoolGrowth(
                [], why is null ? ("NoOffering", "no type of instance meets spec.instances") : ("Refused", why), SoldOutUntil(pool));
        }

        var plan = Placer.Plan(request);
        var machines = plan.Machines
            .Where(machine => machine.Pool.Name == pool.Metadata.Name)
            .Select(machine => new WantedMachine(machine.Offerings, [.. machine.Pods.Select(pod => pod.Metadata.Uid)]))
            .ToList();
        var missing = spec.Min - working.Count - machines.Count;
        var replacement = PoolRenewal.Next(seen, request, working, isGrowing: machines.Count > 0 || missing > 0, wall);
        if (!replacement.IsUnderWay && machines.Count == 0 && missing <= 0 && seen.UnderusedSince.Count > 0)
        {
            var savings = PoolSavings.Next(seen, request, working, wall);
            replacement = savings with { WakeAt = replacement.WakeAt, Obstacle = replacement.Obstacle };
        }

        machines.AddRange(replacement.Machines.Select(offerings => new WantedMachine(offerings, [])));
        for (; missing > 0 && Affordable(self, machines) is { Count: > 0 } offerings; missing--)
        {
            machines.Add(new WantedMachine(offerings, []));
        }

        var zones = new ZoneSpread(working.Select(claim => PoolPlacement.Offering(claim).Zone));
        HomelessPod[] homeless = [.. plan.Homeless, .. PoolPlacement.Held(seen)];
        // After a failure one shows for the others whether it works now.
        var most = Math.Min(failures.Length > 0 ? 1 : int.MaxValue, seen.FreeRanges?.Count ?? int.MaxValue);
        return new PoolGrowth(
            [.. machines.Take(most).Select(machine => machine with { Offerings = zones.Next(machine.Offerings) })],
            machines.Count > 0 && most == 0
                ? ("PodRangesUsedUp", $"no /24 of network.pods ({seen.PodNetwork}) is left for a new worker: remove Nodes whose machines are gone")
                : homeless.Length > 0 ? ("PodsWait", Homeless(homeless))
                : missing > 0 ? ("LimitReached", $"{missing} more {(missing == 1 ? "worker is" : "workers are")} wanted than spec.max and spec.limits allow")
                : replacement.Obstacle,
            replacement.WakeAt)
        {
            Replacement = replacement,
        };
    }

    /// <summary>What the pool can still buy after some machines; empty when nothing.</summary>
    private static IReadOnlyList<Offering> Affordable(Pool pool, List<WantedMachine> machines)
    {
        var (room, bought) = (pool.Room, machines.Select(machine => machine.Offerings[0]).ToArray());
        return machines.Count >= room.Machines
            ? []
            : [
                .. pool.Offerings.Where(offering =>
                    !(bought.Append(offering).Sum(one => one.PricePerHour) > room.PricePerHour)
                    && !(bought.Append(offering).Sum(one => one.Total["cpu"]) > room.Cpu)
                    && !(bought.Append(offering).Sum(one => one.Total["memory"]) > room.Memory)),
            ];
    }

    /// <summary>After one failure a minute, after each further one twice as long: a broken image should not cost a fortune.</summary>
    private static DateTimeOffset? RestsUntil(FailedWorker[] failures)
    {
        if (failures.Length == 0)
        {
            return null;
        }

        var rest = FirstRest * Math.Pow(2, failures.Length - 1);
        return failures[^1].At + (rest < LongestRest ? rest : LongestRest);
    }

    /// <summary>Workers that did not join, and none did after them.</summary>
    private static FailedWorker[] SinceLastReady(IReadOnlyList<FailedWorker> failures, IReadOnlyList<NodeClaim> working)
    {
        var last = working.Select(claim => claim.Status.ReadyAt).Max();
        return [.. failures.Where(failure => failure.Joined != true && !(failure.At < last))];
    }

    private static DateTimeOffset? SoldOutUntil(NodePool pool) => pool.Status.SoldOut?.Min(none => none.Until);

    private static string Homeless(HomelessPod[] pods)
    {
        var first = pods[0];
        var others = pods.Length > 1 ? $" {pods.Length - 1} more pods wait" : "";
        return $"{DrainedPods.Name(first.Pod)} cannot be scheduled: {string.Join("; ", first.Reasons)}.{others}";
    }
}

/// <summary>A machine that a pool lacks.</summary>
/// <param name="Offerings">What it can be, the best first.</param>
/// <param name="Pods">The UIDs of the pods that it is for; none when the pool wants it for another reason.</param>
internal sealed record WantedMachine(IReadOnlyList<Offering> Offerings, IReadOnlyList<string> Pods);
