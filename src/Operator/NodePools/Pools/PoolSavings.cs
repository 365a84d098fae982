using Daytwo.Cloud.Placement;
using Daytwo.Crds;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>
/// Ends workers that have little to do: one after the other, and only when their pods have a place on other nodes. If a cheaper machine
/// would do, it starts first.
/// </summary>
internal static class PoolSavings
{
    /// <summary>What pods should request of a worker at least, in percent. As cluster-autoscaler has it.</summary>
    public const int UsualPercent = 50;

    /// <summary>For how many workers a place for their pods is looked for at a time.</summary>
    private const int Most = 5;

    /// <summary>What a cheaper machine costs at most: to move pods for less is not worth it.</summary>
    private const decimal Worthwhile = 0.85m;

    /// <param name="request">Nodes and pods as they are.</param>
    /// <param name="working">The workers that stay otherwise.</param>
    public static Replacement Next(PoolSeen seen, PlacementRequest request, IReadOnlyList<NodeClaim> working, DateTimeOffset wall)
    {
        // Another pool may count on the room that this one is about to give up.
        var isMoving = seen.Claims.Where(claim => !ClaimEnd.IsHeld(claim))
            .Any(claim => claim.Metadata.DeletionTimestamp is not null || !ClaimDecisions.IsReady(claim));
        if (isMoving || !WindowState.Of(seen.Pool.Spec.Window, wall).IsOpen)
        {
            return Replacement.None;
        }

        var latest = wall - PoolDecisions.IdleTimeout(seen.Pool);
        var underused = working
            .Where(claim => seen.UnderusedSince.TryGetValue(claim.Metadata.Name, out var since) && since <= latest)
            .OrderByDescending(PoolPlacement.Price)
            .ThenBy(claim => claim.Metadata.Name, StringComparer.Ordinal)
            .Where(claim => Protection.Of(seen, claim.Metadata.Name) is null)
            .Take(Most);
        foreach (var worker in underused)
        {
            var departure = Departure.Of(request, worker.Metadata.Name, seen.Pool.Metadata.Name, new HashSet<string>());
            if (departure is { Homeless: [], Machines: [] } && working.Count > seen.Pool.Spec.Min)
            {
                return new Replacement(worker, []) { Why = ("WorkerUnderused", "is underused, and its pods fit on other nodes") };
            }

            var limit = PoolPlacement.Price(worker) * Worthwhile;
            if (departure is { Homeless: [], Machines: [var one] } && one.Offerings[0].PricePerHour <= limit)
            {
                return new Replacement(null, [[.. one.Offerings.Where(offering => offering.PricePerHour <= limit)]]);
            }
        }

        return Replacement.None;
    }
}
