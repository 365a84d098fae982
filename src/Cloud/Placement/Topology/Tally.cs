namespace Daytwo.Cloud.Placement.Topology;

/// <summary>How many pods of a selection there are in each domain, those included that were placed so far.</summary>
internal sealed class Tally(DomainMap domains)
{
    private int[] _counts = new int[domains.Count];
    private int? _fewestOnNodes;
    private (IReadOnlyList<int> Among, int Count)? _fewest;

    public DomainMap Domains { get; } = domains;

    public int Total { get; private set; }

    public int this[int domain] => domain < _counts.Length ? _counts[domain] : 0;

    /// <param name="domain">A negative number for none, which counts for nothing.</param>
    public void Add(int domain)
    {
        if (domain < 0)
        {
            return;
        }

        if (domain >= _counts.Length)
        {
            Array.Resize(ref _counts, Math.Max(domain + 1, _counts.Length * 2));
        }

        _counts[domain]++;
        Total++;
        (_fewest, _fewestOnNodes) = (null, null);
    }

    /// <summary>How many the domain with the fewest has.</summary>
    /// <param name="nodesOnly">Whether only domains count that have nodes: what the scheduler sees before other machines have come.</param>
    public int Fewest(bool nodesOnly)
    {
        if (nodesOnly)
        {
            return _fewestOnNodes ??= Least(_counts.AsSpan(0, Domains.OnNodes));
        }

        if (_fewest?.Among != Domains.Expected)
        {
            // Another machine can always come, and is a domain without pods then.
            var counts = Domains.PerMachine ? [0] : Domains.Expected.Select(domain => _counts[domain]);
            _fewest = (Domains.Expected, counts.DefaultIfEmpty().Min());
        }

        return _fewest!.Value.Count;
    }

    private static int Least(ReadOnlySpan<int> counts)
    {
        var least = int.MaxValue;
        foreach (var count in counts)
        {
            least = Math.Min(least, count);
        }

        return counts.IsEmpty ? 0 : least;
    }
}
