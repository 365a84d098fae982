using Daytwo.Kubernetes.Discovery;
using Daytwo.Objects.Layout;
using Daytwo.Objects.Reading;

namespace Daytwo.Cli.Objects;

/// <summary>Finds the words of a selection that mean nothing. A slip in a name must not pass for "nothing has changed".</summary>
internal sealed class UnmatchedWords(ObjectSelection selection)
{
    private readonly HashSet<WantedObjects> _known = [];
    private readonly HashSet<WantedObjects> _matched = [];
    private bool _hasNamespace = selection.Namespace is null;

    /// <summary>As the user would write it.</summary>
    public static string Text(WantedObjects wanted, string? ns)
    {
        var words = wanted.Name is null ? wanted.Resource : $"{wanted.Resource}/{wanted.Name}";
        return ns is null || SavedCluster.MeansNamespaces(wanted) ? words : $"{words} -n {ns}";
    }

    /// <param name="counts">Whether an object of the snapshot counts, such as only those of one revision.</param>
    public void Note(SavedCluster cluster, Func<ObjectKey, bool> counts)
    {
        _known.UnionWith(selection.Wanted.Where(cluster.Knows));
        _matched.UnionWith(selection.Wanted.Where(wanted => cluster.Keys(selection with { Wanted = [wanted] }).Any(counts)));
        _hasNamespace = _hasNamespace || cluster.Keys(ObjectSelection.All).Any(key => IsOfNamespace(key) && counts(key));
    }

    public void Note(ResourceCatalog catalog, IReadOnlyCollection<SavedObject> objects)
    {
        _known.UnionWith(selection.Wanted.Where(wanted => catalog.FindByName(wanted.Resource) is not null));
        _matched.UnionWith(selection.Wanted.Where(wanted => objects.Select(one => one.Key).Any(Keys(wanted).Has)));
        _hasNamespace = _hasNamespace || objects.Any(one => IsOfNamespace(one.Key));

        KeySelection Keys(WantedObjects wanted) => new(selection with { Wanted = [wanted] }, catalog);
    }

    /// <param name="lacking">Says where nothing was found.</param>
    /// <exception cref="CliException">A resource, a name or the namespace matched nothing.</exception>
    public void Check(string lacking, string advice)
    {
        if (selection.Wanted.FirstOrDefault(wanted => !_known.Contains(wanted)) is { } unknown)
        {
            throw new CliException(
                $"the cluster had no resource '{unknown.Resource}'; 'daytwo backup objects' shows what it had", ExitCode.NotFound);
        }

        string[] names = [.. selection.Wanted.Where(wanted => wanted.Name is not null && !_matched.Contains(wanted)).Select(Named)];
        if (names.Length > 0 || (!_hasNamespace && _matched.Count == 0))
        {
            var what = names.Length > 0 ? string.Join(", ", names) : $"namespace/{selection.Namespace}";
            throw new CliException($"{lacking}: {what}; {advice}", ExitCode.NotFound);
        }

        string Named(WantedObjects wanted) => Text(wanted, selection.Namespace);
    }

    private bool IsOfNamespace(ObjectKey key) => (key.IsNamespace ? key.Name : key.Namespace) == selection.Namespace;
}
