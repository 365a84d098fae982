using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Objects.Comparison;
using Daytwo.Objects.Helm;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Search;

/// <summary>Looks for what is to be recovered, in one snapshot after the other and in the cluster.</summary>
public sealed class ObjectSearch(SearchRequest request, LiveLookup cluster)
{
    private readonly IReadOnlyList<SearchScope> _scopes = SearchScope.Of(request);
    private readonly LifeHistory _history = new();
    private readonly Dictionary<ObjectKey, SavedLife> _survivors = [];
    private readonly RelatedObjects _related = new(request, cluster);
    private readonly LaterDefaults _defaults = new();
    private bool _hasReleaseResource;

    /// <summary>Takes the next snapshot, which is older than the one before.</summary>
    /// <param name="snapshot">With all objects: what went with the selected ones may be anywhere.</param>
    /// <returns>What is found so far.</returns>
    /// <exception cref="ApiErrorException">The API refuses to say what exists.</exception>
    public async Task<SearchResult> Add(string name, SavedCluster snapshot, long revision, DateTimeOffset? takenAt, CancellationToken ct)
    {
        var reader = new LifeReader(name, snapshot, revision, takenAt ?? request.Now);
        var served = await cluster.Catalog(ct);
        _hasReleaseResource |= (served.FindByName(HelmRelease.Word) ?? snapshot.Api.Catalog.FindByName(HelmRelease.Word)) is not null;
        foreach (var scope in _scopes.Where(scope => scope.IsRelease))
        {
            scope.Learn(served);
        }

        _history.Add(reader.Span, Lives(snapshot, reader));
        var live = request.IsMomentChosen ? [] : await Live(ct);
        var result = LifeChoice.Of(request, _scopes, _history, live);
        FindSurvivors(name, snapshot, revision, result);
        _related.Add(name, snapshot, reader, result);
        _defaults.Add(snapshot.Definitions);
        _defaults.AddFormer(snapshot, result.Lives.Where(life => life.Snapshot == name).Select(life => (life.Key, life.Revision)));
        // One that was deleted later has its own moment.
        var lives = result.Lives.Where(life => life.Deletion is not null).Concat(_survivors.Values).Concat(result.Lives);
        return result with { Lives = [.. lives.DistinctBy(life => life.Key).OrderBy(life => life.Key, ObjectKey.Order)] };
    }

    /// <summary>Adds to the last result what is asked of the cluster only once.</summary>
    public async Task<SearchResult> Complete(SearchResult result, CancellationToken ct)
    {
        SavedObject[] states = [.. result.Lives.Select(life => life.Last)];
        await _defaults.Ask(cluster, states, ct);
        return result with
        {
            Lives = [.. result.Lives.Zip(_defaults.Fill(states), (life, state) => life with { Last = state })],
            Related = await _related.StillGone(result, ct),
            NotCopied = [.. _scopes.SelectMany(scope => scope.Outside).Distinct().Order(ObjectKey.Order)],
            HasReleaseResource = _hasReleaseResource,
        };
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
        foreach (var key in snapshot.AllKeys.Where(key => namespaces.Contains(key.Namespace) && !gone.Contains(key)))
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

    /// <summary>The lives of the selected objects, and of all that may have gone with them.</summary>
    private List<SavedLife> Lives(SavedCluster snapshot, LifeReader reader)
    {
        ObjectKey[] keys = [.. snapshot.AllKeys];
        foreach (var scope in _scopes)
        {
            scope.Match(keys, snapshot.Api.Catalog, reader.Of);
        }

        HashSet<ObjectKey> selected = [.. keys.Where(key => _scopes.Any(scope => scope.MayHave(key)))];
        HashSet<string?> namespaces = [.. selected.Select(key => key.Namespace)];
        List<SavedLife> lives = [.. keys.Where(key => key.Namespace is null).SelectMany(reader.Of).Where(IsNeededOfCluster)];
        var leading = Leading(lives, selected);
        var ownsAnywhere = leading.Any(key => !key.IsNamespace && !key.IsVolume);
        foreach (var key in keys.Where(key => key.Namespace is not null))
        {
            if (selected.Contains(key) || leading.Contains(ObjectKey.OfNamespace(key.Namespace!)) || leading.Contains(key.Definition))
            {
                lives.AddRange(reader.Of(key));
            }
            else if (ownsAnywhere || namespaces.Contains(key.Namespace))
            {
                lives.AddRange(reader.Of(key).Where(MayBeOwned));
            }
        }

        return lives;

        bool IsNeededOfCluster(SavedLife life) =>
            selected.Contains(life.Key) || life.Key.IsNamespace || life.Key.IsVolume
            || !SavedCluster.IsBuiltIn(life.Key) || MayBeOwned(life);
    }

    /// <summary>The cluster-wide objects that are selected, and those that these own at any depth.</summary>
    private static HashSet<ObjectKey> Leading(List<SavedLife> ofCluster, HashSet<ObjectKey> selected)
    {
        var byOwner = SavedLife.ByOwner(ofCluster);
        var byDefinition = ofCluster.ToLookup(life => life.Key.Definition);
        var (found, waiting) = (new HashSet<SavedLife>(), new Queue<SavedLife>(ofCluster.Where(life => selected.Contains(life.Key))));
        while (waiting.TryDequeue(out var life))
        {
            if (found.Add(life))
            {
                byOwner[life.Uid].Concat(byDefinition[life.Key]).ToList().ForEach(waiting.Enqueue);
            }
        }

        return [.. found.Select(life => life.Key)];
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

        var live = (await cluster.FindNeeded(wanted, ct)).ToDictionary(found => found.Key, found => found.Value.Metadata);
        // Refused is not absent: what the API does not show is taken to be as the backup has it.
        foreach (var life in _history.Lives.Where(life => life.Deletion is null && cluster.Unread.ContainsKey(life.Key)))
        {
            live.TryAdd(life.Key, new ObjectMeta { Uid = life.Uid, ResourceVersion = life.Metadata.Text("resourceVersion") });
        }

        return live;
    }
}
