namespace Daytwo.Bootstrap.Restoring;

/// <summary>Finds the newest snapshot for which no key is missing. Each look downloads one, so it looks at few.</summary>
/// <param name="missing">The keys that a snapshot lacks, by its place from the newest; null when it could not be read.</param>
internal sealed class ReadableSnapshot(Func<int, Task<IReadOnlyCollection<string>?>> missing)
{
    /// <summary>So few are all looked at: a restore can bring back the use of an old key in between.</summary>
    private const int MaxExhaustive = 8;

    private readonly Dictionary<int, IReadOnlyCollection<string>?> _seen = [];

    /// <returns>Its place; null when none was found.</returns>
    public async Task<int?> Newest(int count)
    {
        var place = 0;
        while (place < count)
        {
            var keys = await Missing(place);
            if (keys is { Count: 0 })
            {
                return place;
            }

            place = keys is null || count <= MaxExhaustive ? place + 1 : await FirstWithout(keys, place, count);
        }

        return null;
    }

    /// <summary>A key is in use for one stretch of time, so what lies between two snapshots that need it needs it, too.</summary>
    /// <param name="needs">The place of a snapshot that needs the keys.</param>
    /// <returns>The first place after it that is not known to need one of them; <paramref name="count"/> when there is none.</returns>
    private async Task<int> FirstWithout(IReadOnlyCollection<string> keys, int needs, int count)
    {
        var without = count;
        while (without - needs > 1)
        {
            var middle = (needs + without) / 2;
            if (await Missing(middle) is { } others && others.Intersect(keys).Any())
            {
                needs = middle;
            }
            else
            {
                without = middle;
            }
        }

        return without;
    }

    private async Task<IReadOnlyCollection<string>?> Missing(int place)
    {
        if (!_seen.TryGetValue(place, out var keys))
        {
            _seen[place] = keys = await missing(place);
        }

        return keys;
    }
}
