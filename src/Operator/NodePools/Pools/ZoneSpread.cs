using Daytwo.Cloud.Placement;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>Spreads machines over zones where that costs nothing, so that a fault of one zone does not take them all.</summary>
/// <param name="present">The zones of the machines that there are.</param>
internal sealed class ZoneSpread(IEnumerable<string> present)
{
    private readonly Dictionary<string, int> _machines = present.CountBy(zone => zone).ToDictionary(StringComparer.Ordinal);

    /// <param name="offerings">What the next machine can be, the best first.</param>
    /// <returns>The same, beginning with the zone that has the fewest machines among those that are as good.</returns>
    public IReadOnlyList<Offering> Next(IReadOnlyList<Offering> offerings)
    {
        var best = offerings[0];
        var chosen = offerings
            .TakeWhile(offering => offering.PricePerHour == best.PricePerHour)
            .Where(offering => (offering.Type, offering.Capacity) == (best.Type, best.Capacity))
            .MinBy(offering => _machines.GetValueOrDefault(offering.Zone))!;
        _machines[chosen.Zone] = _machines.GetValueOrDefault(chosen.Zone) + 1;
        return chosen == best ? offerings : [chosen, .. offerings.Where(offering => offering != chosen)];
    }
}
