using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Search;

/// <summary>Looks for what is to be recovered, in one snapshot after the other and in the cluster.</summary>
internal sealed class ObjectSearch(SearchRequest request, LiveLookup cluster)
{
    private static readonly ObjectSelection Volumes = new() { Wanted = [new("persistentvolumes")] };

    private readonly IReadOnlyList<SearchScope> _scopes = SearchScope.Of(request.Selection);
    private readonly LifeHistory _history = new();
    private readonly Dictionary<ObjectKey, SavedLife> _survivors = [];

    /// <summary>What a snapshot must be read for: the selected objects, and all that they may own or claim.</summary>
    public IReadOnlyList<ObjectSelection> Area
    {
        get
        {
            var selection = request.Selection;
            if (selection.Wanted.Count > 0
                && selection.Wanted.All(wanted => wanted.Name is not null && SavedCluster.MeansNamespaces(wanted)))
            {
                return [Volumes, .. selection.Wanted.Select(wanted => new ObjectSelection { Namespace = wanted.Name })];
            }

            var isConfined = selection.Namespace is not null
                && selection.Wanted.All(wanted => SavedCluster.MeansBuiltIn(wanted) && !SavedCluster.MeansNamespaces(wanted));
            return isConfined ? [Volumes, selection, new ObjectSelection { Namespace = selection.Namespace }] : [ObjectSelection.All];
        }
    }

    /// <summary>Takes the next snapshot, which is older than the one before.</summary>
    /// <returns>What is found so far.</returns>
    /// <exception cref="ApiErrorException">The API refuses to say what exists.</exception>
    public async Task<SearchResult> Add(string name, SavedCluster snapshot, long revision, DateTimeOffset? takenAt, CancellationToken ct)
    {
        var reader = new LifeReader(name, snapshot, revision, takenAt ?? request.Now);
        _history.Add(reader.Span, Lives(snapshot, reader));
        var live = request.IsMomentChosen ? [] : await Live(ct);
        var result = LifeChoice.Of(request, _scopes, _history, live);
        FindSurvivors(name, snapshot, revision, result);
        // One that was deleted later has its own moment.
        var lives = result.Lives.Where(life => life.Deletion is not null).Concat(_survivors.Values).Concat(result.Lives);
        return result with { Lives = [.. lives.DistinctBy(life => life.Key).OrderBy(life => life.Key, ObjectKey.Order)] };
    }

    /// <summary>
    /// An object that outlives an owner loses its reference to it. It is taken as it was before, so that the plan shows the difference.
    /// </summary>
    private void FindSurvivors(string name, SavedCluster snapshot, long revision, SearchResult result)
    {
        SavedLife[] deleted = [.. result.Lives.Where(life => life.Snapshot == name && life.Deletion is not null && life.Uid.Length > 0)];
        if (deleted.Length == 0)
        {
            return;
        }

        var (before, uids) = (deleted.Min(life => life.Revision), deleted.Select(life => life.Uid).ToHashSet());
        var gone = result.Lives.Where(life => life.Deletion is not null).Select(life => life.Key).ToHashSet();
        HashSet<string?> namespaces = [.. result.Lives.Select(life => life.Key.Namespace)];
        foreach (var key in snapshot.Keys(ObjectSelection.All).Where(key => namespaces.Contains(key.Namespace) && !gone.Contains(key)))
        {
            var hasChanged = snapshot.ChangesOf(key).Any(change => change.Revision > before && change.Revision <= revision);
            if (hasChanged && snapshot.At(key, before) is { } was && IsOwned(was) && snapshot.At(key, revision) is { } now && !IsOwned(now)
                && now.Json.Map("metadata").Text("uid") == was.Json.Map("metadata").Text("uid"))
            {
                _survivors.TryAdd(key, new SavedLife(was, name, before, Deletion: null));
            }
        }

        bool IsOwned(SavedObject saved) =>
            saved.Json.Map("metadata").Items("ownerReferences").Any(owner => uids.Contains(owner.Text("uid")));
    }

    private IEnumerable<SavedLife> Lives(SavedCluster snapshot, LifeReader reader)
    {
        ObjectKey[] keys = [.. snapshot.Keys(ObjectSelection.All)];
        var catalog = snapshot.Api.Catalog;
        foreach (var scope in _scopes)
        {
            scope.Match(keys, catalog, reader.Of);
        }

        HashSet<ObjectKey> selected = [.. keys.Where(key => _scopes.Any(scope => scope.MayHave(key)))];
        HashSet<string?> namespaces = [.. selected.Select(key => key.Namespace).OfType<string>()];
        var ownsAnywhere = selected.Any(key => key.Namespace is null && !SavedCluster.IsBuiltIn(key));
        foreach (var key in keys)
        {
            if (selected.Contains(key) || key.IsNamespace || key.IsVolume)
            {
                foreach (var life in reader.Of(key))
                {
                    yield return life;
                }
            }
            else if (ownsAnywhere || namespaces.Contains(key.Namespace))
            {
                foreach (var life in reader.Of(key).Where(MayBeOwned))
                {
                    yield return life;
                }
            }
        }
    }

    private static bool MayBeOwned(SavedLife life) => life.Last.Json is null || life.Metadata.Items("ownerReferences").Any();

    private async Task<Dictionary<ObjectKey, ObjectMeta>> Live(CancellationToken ct)
    {
        var leftOut = LeftOut.Among(_history.Lives.Select(life => life.Last));
        var wanted = _history.Lives
            .Where(life => _scopes.Any(scope => scope.Has(life)) && leftOut.Keeps(life.Last))
            .Select(life => (life.Key, life.Last.Json.Text("apiVersion")))
            .ToList();
        if (request.Into is { } into)
        {
            wanted.Add((ObjectKey.OfNamespace(into), "v1"));
        }

        return (await cluster.Find(wanted, ct)).ToDictionary(found => found.Key, found => found.Value.Metadata);
    }
}
