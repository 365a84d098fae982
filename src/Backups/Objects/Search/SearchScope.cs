using Daytwo.Kubernetes.Discovery;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Objects.Search;

/// <summary>A part of a selection that has its own moment: one name, or everything that is selected without a name.</summary>
internal sealed class SearchScope
{
    private readonly HashSet<ObjectKey> _keys = [];
    private readonly HashSet<string> _knownResources = new(StringComparer.Ordinal);
    private readonly bool _takesContent;

    private SearchScope(ObjectSelection selection)
    {
        Selection = selection;
        _takesContent = selection.Wanted.Any(SavedCluster.MeansNamespaces);
    }

    public ObjectSelection Selection { get; }

    public bool IsNamed => Selection.Wanted is [{ Name: not null }];

    public bool IsOneObject => IsNamed && !_takesContent;

    /// <summary>The namespaces that are selected with all that is in them.</summary>
    public HashSet<string> Namespaces { get; } = new(StringComparer.Ordinal);

    /// <summary>Words that no snapshot so far had a resource for.</summary>
    public IEnumerable<string> UnknownResources => Selection.Wanted.Select(wanted => wanted.Resource).Except(_knownResources);

    public static IReadOnlyList<SearchScope> Of(ObjectSelection selection)
    {
        var parts = selection.Wanted.Where(wanted => wanted.Name is not null).Distinct().Select(wanted => new[] { wanted }).ToList();
        WantedObjects[] unnamed = [.. selection.Wanted.Where(wanted => wanted.Name is null)];
        if (unnamed.Length > 0 || parts.Count == 0)
        {
            parts.Add(unnamed);
        }

        return [.. parts.Select(part => new SearchScope(selection with { Wanted = part }))];
    }

    /// <summary>Learns which objects of a snapshot the words mean.</summary>
    public void Match(IEnumerable<ObjectKey> keys, ResourceCatalog catalog, Func<ObjectKey, IEnumerable<SavedLife>> lives)
    {
        _knownResources.UnionWith(Selection.Wanted.Select(wanted => wanted.Resource).Where(word => catalog.FindByName(word) is not null));
        foreach (var key in keys.Where(new KeySelection(Selection, catalog).Has))
        {
            _keys.Add(key);
            if (_takesContent && key.IsNamespace && (IsNamed || lives(key).Any(HasLabels)))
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
            return !IsNamed || HasLabels(life);
        }

        return _keys.Contains(life.Key) && HasLabels(life);
    }

    private bool IsContent(ObjectKey key) => key.Namespace is { } ns && Namespaces.Contains(ns);

    /// <summary>What cannot be read may have them.</summary>
    private bool HasLabels(SavedLife life) => life.Last.Json is not { } json || Selection.Filter?.Invoke(json) != false;
}
