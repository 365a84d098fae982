using System.Numerics;

namespace Daytwo.Cloud.Placement.Sites;

/// <summary>Some of all sites, a bit each.</summary>
internal sealed class SiteSet : IEquatable<SiteSet>
{
    private readonly ulong[] _words;

    /// <param name="count">How many sites there are at all.</param>
    public SiteSet(int count) => _words = new ulong[(count + 63) / 64];

    private SiteSet(ulong[] words) => _words = words;

    public bool IsEmpty => _words.AsSpan().IndexOfAnyExcept(0ul) < 0;

    public int Count
    {
        get
        {
            var count = 0;
            foreach (var word in _words)
            {
                count += BitOperations.PopCount(word);
            }

            return count;
        }
    }

    public bool this[int site] => (_words[site >> 6] >> site & 1) != 0;

    public static SiteSet All(int count)
    {
        var all = new SiteSet(count);
        for (var site = 0; site < count; site++)
        {
            all.Add(site);
        }

        return all;
    }

    public void Add(int site) => _words[site >> 6] |= 1ul << site;

    public void Remove(int site) => _words[site >> 6] &= ~(1ul << site);

    public SiteSet Copy() => new([.. _words]);

    public SiteSet Become(SiteSet other)
    {
        other._words.CopyTo(_words);
        return this;
    }

    /// <summary>Removes what is not in <paramref name="others"/>.</summary>
    public SiteSet Keep(SiteSet others)
    {
        for (var i = 0; i < _words.Length; i++)
        {
            _words[i] &= others._words[i];
        }

        return this;
    }

    public SiteSet Drop(SiteSet others)
    {
        for (var i = 0; i < _words.Length; i++)
        {
            _words[i] &= ~others._words[i];
        }

        return this;
    }

    public bool Overlaps(SiteSet others)
    {
        for (var i = 0; i < _words.Length; i++)
        {
            if ((_words[i] & others._words[i]) != 0)
            {
                return true;
            }
        }

        return false;
    }

    public SiteSet Include(SiteSet others)
    {
        for (var i = 0; i < _words.Length; i++)
        {
            _words[i] |= others._words[i];
        }

        return this;
    }

    /// <returns>The first site from <paramref name="from"/> on and before <paramref name="to"/>; <paramref name="to"/> for none.</returns>
    public int Next(int from, int to) => NextOfBoth(this, this, from, to);

    /// <summary>As <see cref="Next"/>, of the sites that are in both sets.</summary>
    public static int NextOfBoth(SiteSet one, SiteSet other, int from, int to)
    {
        if (from >= to)
        {
            return to;
        }

        var word = one._words[from >> 6] & other._words[from >> 6] & (ulong.MaxValue << from);
        for (var i = from >> 6; ; word = one._words[i] & other._words[i])
        {
            if (word != 0)
            {
                return Math.Min(to, (i << 6) + BitOperations.TrailingZeroCount(word));
            }

            if (++i << 6 >= to)
            {
                return to;
            }
        }
    }

    public bool Equals(SiteSet? other) => other is not null && _words.AsSpan().SequenceEqual(other._words);

    public override bool Equals(object? obj) => Equals(obj as SiteSet);

    public override int GetHashCode()
    {
        var hash = new HashCode();
        foreach (var word in _words)
        {
            hash.Add(word);
        }

        return hash.ToHashCode();
    }
}
