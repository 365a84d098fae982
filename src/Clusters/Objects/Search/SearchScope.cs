using Daytwo.Kubernetes.Discovery;
using Daytwo.Objects.Helm;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Search;

/// <summary>A part of a selection that has its own moment: one name, or everything that is selected without a name.</summary>
public sealed class SearchScope
{
    private readonly HashSet<ObjectKey> _keys = [];
    private readonly HashSet<string> _knownResources = new(StringComparer.Ordinal);
    private readonly bool _takesContent;

    /// <summary>The uids of objects that did not fit in a newer snapshot. That they did earlier does not count.</summary>
    private readonly HashSet<string> _unfit = [];

    private SearchScope(ObjectSelection selection)
    {
        Selection = selection;
        _takesContent = selection.Wanted.Any(SavedCluster.MeansNamespaces);
    }

    public ObjectSelection Selection { get; }

    public bool IsNamed => Selection.Wanted is [{ Name: not null }];

    public bool IsOneObject => IsNamed && !_takesContent && !IsRelease;

    /// <summary>Whether it names a release of Helm. A resource of the cluster that has the same word comes first.</summary>
    public bool IsRelease =>
        Selection.Wanted is [{ Name: not null, Resource: var word }] && HelmRelease.IsWord(word) && !_knownResources.Contains(word);

    /// <summary>Whether only what is in the namespace of a release counts, as for a copy.</summary>
    public bool IsConfined { get; private init; }

    /// <summary>The objects of the release that do not count, because the scope is confined.</summary>
    public HashSet<ObjectKey> Outside { get; } = [];

    /// <summary>The namespaces that are selected with all that is in them.</summary>
    public HashSet<string> Namespaces { get; } = new(StringComparer.Ordinal);

    /// <summary>Words that no snapshot so far had a resource for.</summary>
    public IEnumerable<string> UnknownResources =>
        IsRelease ? [] : Selection.Wanted.Select(wanted => wanted.Resource).Except(_knownResources);

    public static IReadOnlyList<SearchScope> Of(SearchRequest request)
    {
        var selection = request.Selection;
        var parts = selection.Wanted.Where(wanted => wanted.Name is not null).Distinct().Select(wanted => new[] { wanted }).ToList();
        WantedObjects[] unnamed = [.. selection.Wanted.Where(wanted => wanted.Name is null)];
        if (unnamed.Length > 0 || parts.Count == 0)
        {
            parts.Add(unnamed);
        }

        return [.. parts.Select(part => new SearchScope(selection with { Wanted = part }) { IsConfined = request.Into is not null })];
    }

    /// <summary>Learns which of the words are resources.</summary>
    public void Learn(ResourceCatalog catalog)
    {
        var wasRelease = IsRelease;
        _knownResources.UnionWith(Selection.Wanted.Select(wanted => wanted.Resource).Where(word => catalog.FindByName(word) is not null));
        if (wasRelease && !IsRelease)
        {
            _keys.Clear();
        }
    }

    /// <summary>Learns which objects of a snapshot the words mean.</summary>
    public void Match(IEnumerable<ObjectKey> keys, ResourceCatalog catalog, Func<ObjectKey, IEnumerable<SavedLife>> lives)
    {
        Learn(catalog);
        var candidates = IsRelease ? keys : keys.Where(new KeySelection(Selection, catalog).Has);
        if (IsRelease && IsConfined)
        {
            Outside.UnionWith(keys.Where(key => lives(key).Take(1).Any(life => IsOutside(life.Last))));
        }

        // These may be any object of the cluster, and only those that fit are kept in memory.
        var isOfAnyKind = IsRelease || (Selection.Wanted.Count == 0 && Selection.Filter is not null);
        foreach (var key in candidates.Where(key => !isOfAnyKind || EverFitted([.. lives(key)])))
        {
            _keys.Add(key);
            if (_takesContent && key.IsNamespace && (IsNamed || lives(key).Any(Fits)))
            {
                Namespaces.Add(key.Name);
            }
        }
    }

    /// <summary>Whether an object may be selected, before its labels are read.</summary>
    public bool MayHave(ObjectKey key) => _keys.Contains(key) || IsContent(key);

    /// <summary>Labels select within a namespace that is named, and among namespaces that are not.</summary>
    public bool Has(SavedLife life)
    {
        if (_takesContent && life.Key.IsNamespace)
        {
            return Namespaces.Contains(life.Key.Name);
        }

        if (IsContent(life.Key))
        {
            return !IsNamed || Fits(life);
        }

        return _keys.Contains(life.Key) && Fits(life);
    }

    private bool IsContent(ObjectKey key) => key.Namespace is { } ns && Namespaces.Contains(ns);

    private bool EverFitted(SavedLife[] lives)
    {
        _unfit.UnionWith(lives.Where(life => life.Uid.Length > 0 && !Fits(life)).Select(life => life.Uid));
        return lives.Any(life => Fits(life) && !_unfit.Contains(life.Uid));
    }

    /// <summary>What cannot be read may have the labels.</summary>
    private bool Fits(SavedLife life) =>
        (life.Last.Json is not { } json || Selection.Filter?.Invoke(json) != false) && (!IsRelease || IsOfRelease(life.Last));

    private bool IsOfRelease(SavedObject saved)
    {
        if (HelmRelease.Of(saved) is not { } release)
        {
            // What cannot be read may have the annotations.
            return saved.Json is null && saved.Key.Namespace == Selection.Namespace;
        }

        return IsSelected(release) && !(IsConfined && IsOutside(saved));
    }

    private bool IsOutside(SavedObject saved) =>
        HelmRelease.Of(saved) is { } release && IsSelected(release) && saved.Key.Namespace != release.Namespace;

    private bool IsSelected(HelmRelease release) =>
        release.Name == Selection.Wanted[0].Name && release.Namespace == (Selection.Namespace ?? release.Namespace);
}
