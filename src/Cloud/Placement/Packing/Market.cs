using Daytwo.Cloud.Placement.Sites;

namespace Daytwo.Cloud.Placement.Packing;

/// <summary>What can be bought, by site: nothing for machines that there are.</summary>
internal sealed class Market
{
    private readonly Offering?[] _offerings;

    /// <summary>In billionths, because whole numbers are faster to compare.</summary>
    private readonly long[] _prices;
    private readonly PoolShare[] _pools;

    public Market(SiteTable sites, IReadOnlyList<PoolShare> pools)
    {
        (_offerings, _prices, _pools) = (new Offering?[sites.Count], new long[sites.Count], new PoolShare[sites.Count]);
        var weights = new List<(int From, int To)>();
        for (var site = sites.Machines; site < sites.Count; site++)
        {
            _offerings[site] = sites[site].Offering;
            _prices[site] = (long)(Math.Clamp(_offerings[site]!.PricePerHour, 0, 1_000_000) * 1_000_000_000);
            _pools[site] = pools.First(pool => pool.Offerings[site]);
            if (site == sites.Machines || _pools[site].Pool.Weight != _pools[site - 1].Pool.Weight)
            {
                weights.Add((site, site));
            }

            weights[^1] = (weights[^1].From, site + 1);
        }

        Weights = weights;
    }

    /// <summary>Where the offerings of each weight begin and end.</summary>
    public IReadOnlyList<(int From, int To)> Weights { get; }

    public Offering this[int offering] => _offerings[offering]!;

    public long Price(int offering) => _prices[offering];

    public PoolShare Pool(int offering) => _pools[offering];

    public OfferingList List(SiteSet some) => new(_offerings, some);
}
