using Daytwo.Cloud.Placement.Sites;

namespace Daytwo.Cloud.Placement.Packing;

/// <summary>A pool with its offerings among all sites, and what it may still buy.</summary>
internal sealed record PoolShare(Pool Pool, SiteSet Offerings, Budget Budget)
{
    public static PoolShare Of(Pool pool, SiteTable sites)
    {
        var offerings = new SiteSet(sites.Count);
        for (var site = sites.Machines; site < sites.Count; site++)
        {
            if (ReferenceEquals(sites[site].Pool, pool))
            {
                offerings.Add(site);
            }
        }

        return new PoolShare(pool, offerings, new Budget(pool.Room));
    }
}
