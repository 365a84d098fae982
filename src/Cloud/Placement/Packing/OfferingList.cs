using System.Collections;
using Daytwo.Cloud.Placement.Sites;

namespace Daytwo.Cloud.Placement.Packing;

/// <summary>
/// Some of all offerings in their order. Thousands of machines have hundreds each, so that lists of their own would take most memory.
/// </summary>
/// <param name="all">By site; those in the set are not null.</param>
internal sealed class OfferingList(Offering?[] all, SiteSet some) : IReadOnlyList<Offering>
{
    public int Count { get; } = some.Count;

    public Offering this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfNegative(index);
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, Count);
            var site = some.Next(0, all.Length);
            for (; index > 0; index--)
            {
                site = some.Next(site + 1, all.Length);
            }

            return all[site]!;
        }
    }

    public IEnumerator<Offering> GetEnumerator()
    {
        for (var site = some.Next(0, all.Length); site < all.Length; site = some.Next(site + 1, all.Length))
        {
            yield return all[site]!;
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
