using Daytwo.Cloud.Placement.Sites;

namespace Daytwo.Cloud.Placement.Topology;

/// <summary>
/// The values of a label over all sites: domains, by number, those that nodes have first. A machine to buy is a domain of its own when the
/// label is the hostname.
/// </summary>
internal sealed class DomainMap
{
    private const int None = -1;

    private readonly int[] _domains;
    private readonly Dictionary<int, SiteSet> _sites = [];

    /// <param name="among">Sites that count.</param>
    public DomainMap(SiteTable sites, string key, SiteSet among)
    {
        var numbers = new Dictionary<string, int>(StringComparer.Ordinal);
        _domains = new int[sites.Count];
        PerMachine = key == Site.Hostname;
        for (var site = 0; site < sites.Count; site++)
        {
            var own = PerMachine && site >= sites.Machines;
            if (!among[site] || (!own && sites[site].Label(key) is null))
            {
                _domains[site] = None;
            }
            else if (own)
            {
                _domains[site] = numbers.Count;
            }
            else
            {
                var value = sites[site].Label(key)!;
                numbers.TryAdd(value, numbers.Count);
                _domains[site] = numbers[value];
            }

            OnNodes = site < sites.Nodes ? numbers.Count : OnNodes;
        }

        Count = numbers.Count;
        Expected = [.. Enumerable.Range(0, Count)];
        ToBuy = [.. _domains.Skip(sites.Machines).Distinct()];
    }

    /// <summary>Whether every machine is a domain of its own.</summary>
    public bool PerMachine { get; }

    public int Count { get; }

    /// <summary>How many of the domains have nodes.</summary>
    public int OnNodes { get; }

    /// <summary>The domains that will have machines, as far as is known: at first all.</summary>
    public IReadOnlyList<int> Expected { get; private set; }

    /// <summary>The domains of machines that can be bought; a negative number where they have none.</summary>
    public IReadOnlyList<int> ToBuy { get; }

    /// <returns>The domain of a node or a coming machine; a negative number for none.</returns>
    public int Of(int site) => _domains[site];

    /// <returns>The domain of a machine to buy.</returns>
    /// <param name="machine">Its number among those to buy.</param>
    public int Of(int offering, int machine) => PerMachine && _domains[offering] != None ? Count + machine : _domains[offering];

    /// <summary>Leaves out domains that will have none of these machines.</summary>
    public void Expect(SiteSet machines) => Expected = [.. Expected.Where(domain => Sites(domain).Overlaps(machines))];

    /// <summary>The sites of a domain, as <see cref="Of(int)"/> has it.</summary>
    public SiteSet Sites(int domain)
    {
        if (!_sites.TryGetValue(domain, out var sites))
        {
            _sites.Add(domain, sites = new SiteSet(_domains.Length));
            for (var site = 0; site < _domains.Length; site++)
            {
                if (_domains[site] == domain)
                {
                    sites.Add(site);
                }
            }
        }

        return sites;
    }
}
