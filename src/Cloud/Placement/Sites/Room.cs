namespace Daytwo.Cloud.Placement.Sites;

/// <summary>
/// What is free at every site. Amounts are whole thousandths of a core, a byte or a piece, so that sums are exact; a list of amounts has
/// one for each resource that a waiting pod requests.
/// </summary>
internal sealed class Room
{
    /// <summary>The places of the resources that every machine has.</summary>
    public const int Cpu = 0, Memory = 1;

    /// <summary>Machines that name no number of these have no limit that is known: a disk, and volumes of each driver.</summary>
    private static readonly string[] Unlimited = ["ephemeral-storage", "attachable-volumes-"];

    /// <summary>More than any machine has, and so little that sums of it do not overflow.</summary>
    private const long Plenty = 1_000_000_000_000_000_000;

    private readonly List<string> _resources = ["cpu", "memory", "pods"];
    private readonly long[] _free;

    /// <param name="requests">What waiting pods request.</param>
    public Room(SiteTable sites, IEnumerable<IReadOnlyDictionary<string, double>> requests)
    {
        _resources.AddRange(requests.SelectMany(request => request.Keys).Except(_resources).Distinct().Order(StringComparer.Ordinal));
        _free = new long[sites.Count * _resources.Count];
    }

    public IReadOnlyList<string> Resources => _resources;

    /// <summary>Amounts that pods request: fractions count as a whole.</summary>
    public long[] Requested(IReadOnlyDictionary<string, double> amounts) => Amounts(amounts, Math.Ceiling);

    /// <param name="allocatable">What pods can have there; null for a node that does not say, which takes everything.</param>
    public void Offer(int site, IReadOnlyDictionary<string, double>? allocatable)
    {
        var amounts = allocatable is null ? [.. _resources.Select(_ => Plenty)] : Amounts(allocatable, Math.Floor);
        for (var i = 0; i < amounts.Length; i++)
        {
            var isUnknown = allocatable?.ContainsKey(_resources[i]) == false;
            if (isUnknown && Unlimited.Any(name => _resources[i].StartsWith(name, StringComparison.Ordinal)))
            {
                amounts[i] = Plenty;
            }
        }

        amounts.CopyTo(Free(site));
    }

    public void Take(int site, long[] requested)
    {
        var free = Free(site);
        for (var i = 0; i < free.Length; i++)
        {
            free[i] = Math.Max(free[i] - requested[i], -Plenty);
        }
    }

    /// <summary>What is free of every resource; less than nothing where pods were promised more than there is.</summary>
    public Span<long> Free(int site) => _free.AsSpan(site * _resources.Count, _resources.Count);

    /// <summary>Whether pods fit. What they do not request cannot be missing.</summary>
    /// <param name="others">Amounts of others that are to run there too.</param>
    public bool Fits(int site, long[] requested, long[]? others = null)
    {
        var free = Free(site);
        for (var i = 0; i < free.Length; i++)
        {
            var sum = requested[i] + (others is null ? 0 : others[i]);
            if (sum > free[i] && sum > 0)
            {
                return false;
            }
        }

        return true;
    }

    private long[] Amounts(IReadOnlyDictionary<string, double> amounts, Func<double, double> round)
    {
        var found = new long[_resources.Count];
        for (var i = 0; i < found.Length; i++)
        {
            // Rounded to thousandths of a thousandth first, because 0.1 + 0.2 is a little more than 0.3.
            found[i] = (long)Math.Clamp(round(Math.Round(amounts.GetValueOrDefault(_resources[i]) * 1000, 3)), 0, Plenty);
        }

        return found;
    }
}
