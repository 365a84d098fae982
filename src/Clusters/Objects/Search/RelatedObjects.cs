using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Search;

/// <summary>Finds what went in the same accident as the selected objects and probably belongs to them, but was not selected.</summary>
internal sealed class RelatedObjects(SearchRequest request, LiveLookup cluster)
{
    private readonly Dictionary<ObjectKey, SavedLife> _found = [];

    /// <summary>Looks around the objects that come from one snapshot.</summary>
    public void Add(string name, SavedCluster snapshot, LifeReader reader, SearchResult result)
    {
        SavedLife[] lost = [.. result.Lives.Where(life => life.Snapshot == name && (life.Deletion is not null || request.IsMomentChosen))];
        // A copy is meant to take nothing outside of its namespace.
        if (lost.Length == 0 || request.Into is not null)
        {
            return;
        }

        var kinship = new Kinship([.. lost.Select(life => life.Last)]);
        var since = lost.Min(life => life.Deletion?.After) - DeletionWindow.Together;
        HashSet<ObjectKey> chosen = [.. result.Lives.Select(life => life.Key)];
        var leftOut = LeftOut.Among(lost.Select(life => life.Last));
        HashSet<long?> teardowns = [.. lost.Select(life => life.Deletion?.Revision).Where(start => start is not null)];
        SavedLife[] kin =
        [
            .. snapshot.AllKeys.Where(kinship.MayHave).SelectMany(Candidate)
                .Where(life => kinship.Has(life.Last) || teardowns.Contains(life.Deletion?.Revision)),
        ];
        // A binding is of no use without its role.
        var roles = kin.Where(life => life.Last.Json.Map("roleRef") is not null).SelectMany(life => Kinship.NamedBy(life.Last));
        foreach (var life in kin.Concat(roles.SelectMany(Candidate)))
        {
            _found.TryAdd(life.Key, life);
        }

        IEnumerable<SavedLife> Candidate(ObjectKey key) => reader.Of(key).Take(chosen.Contains(key) ? 0 : 1)
            .Where(life => life.Deletion is null || life.Deletion.By >= since)
            .Where(life => leftOut.Keeps(life.Last) && life.Last.Json?.Controller() is null);
    }

    /// <returns>Those that the cluster lacks. Where the API does not tell, the backup decides.</returns>
    public async Task<IReadOnlyList<SavedLife>> StillGone(SearchResult result, CancellationToken ct)
    {
        var told = result.Lives.Concat(result.Earlier).Select(life => life.Key);
        SavedLife[] others = [.. _found.Values.ExceptBy(told, life => life.Key).OrderBy(life => life.Key, ObjectKey.Order)];
        var live = await cluster.Find(others.Select(life => (life.Key, life.Last.Json.Text("apiVersion"))), ct);
        return [.. others.Where(life => cluster.Unread.ContainsKey(life.Key) ? life.Deletion is not null : !live.ContainsKey(life.Key))];
    }
}
