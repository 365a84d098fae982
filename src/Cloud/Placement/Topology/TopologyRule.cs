using Daytwo.Cloud.Placement.Sites;

namespace Daytwo.Cloud.Placement.Topology;

internal enum TopologyDemand
{
    /// <summary>At most so many more of them in a domain than in the one with the fewest.</summary>
    Spread,

    /// <summary>In a domain that has one of them.</summary>
    Near,

    /// <summary>In a domain that has none of them.</summary>
    Apart,
}

/// <summary>What a pod wants of the pods that a tally counts, or they of it.</summary>
/// <param name="Key">The label that makes domains.</param>
/// <param name="Self">Whether the pod would count itself.</param>
internal sealed record TopologyRule(TopologyDemand Demand, string Key, Tally Tally, bool Self)
{
    public int MaxSkew { get; init; }

    public int MinDomains { get; init; }

    /// <summary>Whether a machine without other pods may take it, as far as it is a domain of its own.</summary>
    public bool AllowsNewMachine => !Domains.PerMachine || Allows(int.MaxValue, false);

    private DomainMap Domains => Tally.Domains;

    /// <param name="nodesOnly">Whether only domains count that have nodes.</param>
    public bool AllowsMachine(int site, bool nodesOnly) => Allows(Domains.Of(site), nodesOnly);

    /// <summary>Whether a machine to buy may take it, as far as it is a domain of its own.</summary>
    public bool AllowsPurchase(int machine) => !Domains.PerMachine || Allows(Domains.Count + machine, false);

    /// <summary>Takes out machines that could be bought, but in domains that are not allowed now.</summary>
    public void Restrict(SiteSet sites)
    {
        if (!Domains.PerMachine)
        {
            foreach (var domain in Domains.ToBuy)
            {
                if (!Allows(domain, false))
                {
                    sites.Drop(Domains.Sites(domain));
                }
            }
        }
    }

    private bool Allows(int domain, bool nodesOnly) => Demand switch
    {
        TopologyDemand.Spread =>
            (Domains.PerMachine ? domain >= 0 : Domains.Expected.Contains(domain))
            && Tally[domain] + (Self ? 1 : 0) - Fewest(nodesOnly) <= MaxSkew,
        // The first of pods that want to be near each other may go anywhere.
        TopologyDemand.Near => domain >= 0 && (Tally[domain] > 0 || (Self && Tally.Total == 0)),
        _ => domain < 0 || Tally[domain] == 0,
    };

    private int Fewest(bool nodesOnly) => (nodesOnly ? Domains.OnNodes : Domains.Expected.Count) < MinDomains ? 0 : Tally.Fewest(nodesOnly);
}
