using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cloud.Placement.Sites;

/// <summary>
/// All sites by number: nodes, then coming machines, then the offerings of all pools, those of higher weight first and the cheapest of a
/// weight first. So the first offering of a set is the one to buy. Answers which sites a pod's rules about nodes allow.
/// </summary>
internal sealed class SiteTable
{
    private readonly Site[] _sites;
    private readonly Dictionary<string, List<(string? Value, SiteSet Sites)>> _labels = new(StringComparer.Ordinal);
    private readonly Dictionary<Taint, SiteSet> _taints = [];

    public SiteTable(PlacementRequest request)
    {
        _sites =
        [
            .. request.Nodes.Select(Site.Of),
            .. request.Coming.Select(machine => Site.Of(machine.Pool, machine.Offering, machine.Name)),
            .. request.Pools
                .SelectMany(pool => pool.Offerings.Select(offering => Site.Of(pool, offering)))
                .OrderByDescending(site => site.Pool!.Weight)
                .ThenBy(site => site.Offering!.PricePerHour),
        ];
        Nodes = request.Nodes.Count;
        Machines = Nodes + request.Coming.Count;
        Everywhere = SiteSet.All(Count);
        for (var site = 0; site < Count; site++)
        {
            foreach (var taint in _sites[site].Taints.Where(taint => taint.Effect != "PreferNoSchedule"))
            {
                if (!_taints.TryGetValue(taint, out var tainted))
                {
                    _taints.Add(taint, tainted = new SiteSet(Count));
                }

                tainted.Add(site);
            }
        }
    }

    /// <summary>How many are nodes.</summary>
    public int Nodes { get; }

    /// <summary>How many are nodes or coming machines; the rest can be bought.</summary>
    public int Machines { get; }

    public int Count => _sites.Length;

    /// <summary>Not to be changed.</summary>
    public SiteSet Everywhere { get; }

    public Site this[int site] => _sites[site];

    /// <summary>Where the pods' node selector and required node affinity hold.</summary>
    public SiteSet Selected(PlacedPodSpec? spec)
    {
        var selected = Everywhere.Copy();
        foreach (var (key, value) in spec?.NodeSelector ?? new Dictionary<string, string>())
        {
            selected.Keep(Where(key, actual => actual == value));
        }

        return spec?.Affinity?.NodeAffinity?.Required is { } required ? selected.Keep(Selected(required)) : selected;
    }

    public SiteSet Selected(NodeSelector selector)
    {
        var selected = new SiteSet(Count);
        foreach (var term in selector.NodeSelectorTerms ?? [])
        {
            if (term.MatchExpressions is not null and not [] || term.MatchFields is not null and not [])
            {
                selected.Include(Selected(term));
            }
        }

        return selected;
    }

    /// <summary>Where no taint keeps pods with these tolerations away.</summary>
    public SiteSet Tolerated(IReadOnlyList<Toleration>? tolerations)
    {
        var tolerated = Everywhere.Copy();
        foreach (var (taint, sites) in _taints)
        {
            if (tolerations?.Any(toleration => toleration.Covers(taint)) != true)
            {
                tolerated.Drop(sites);
            }
        }

        return tolerated;
    }

    private SiteSet Selected(NodeSelectorTerm term)
    {
        var selected = Everywhere.Copy();
        foreach (var requirement in term.MatchExpressions ?? [])
        {
            selected.Keep(Where(requirement.Key, requirement.Accepts));
        }

        foreach (var requirement in term.MatchFields ?? [])
        {
            for (var site = 0; site < Count; site++)
            {
                if (!requirement.Accepts(_sites[site].Name))
                {
                    selected.Remove(site);
                }
            }
        }

        return selected;
    }

    /// <summary>Where a label has an accepted value. The sites of every value are looked up once for all pods.</summary>
    private SiteSet Where(string key, Func<string?, bool> accepts)
    {
        if (!_labels.TryGetValue(key, out var values))
        {
            _labels.Add(key, values = [.. Enumerable.Range(0, Count).GroupBy(site => _sites[site].Label(key)).Select(Values)]);
        }

        var found = new SiteSet(Count);
        foreach (var (_, sites) in values.Where(value => accepts(value.Value)))
        {
            found.Include(sites);
        }

        return found;
    }

    private (string? Value, SiteSet Sites) Values(IGrouping<string?, int> group)
    {
        var sites = new SiteSet(Count);
        foreach (var site in group)
        {
            sites.Add(site);
        }

        return (group.Key, sites);
    }
}
