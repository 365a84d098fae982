namespace Daytwo.Embedded.Apply;

/// <summary>
/// A set of fields as a tree. A field may be a member, have members below it, or both. Operations give new sets and
/// may share branches, so a set is not changed once it has been handed on.
/// </summary>
internal sealed class FieldSet
{
    private readonly HashSet<PathElement> _members = [];
    private readonly Dictionary<PathElement, FieldSet> _children = [];

    public static FieldSet Empty => new();

    public IReadOnlyCollection<PathElement> Members => _members;

    public IReadOnlyCollection<KeyValuePair<PathElement, FieldSet>> Children => _children;

    public bool IsEmpty => _members.Count == 0 && _children.Values.All(c => c.IsEmpty);

    /// <summary>A set of whole paths of field names, such as <c>metadata.name</c>.</summary>
    public static FieldSet Of(params IEnumerable<string> paths)
    {
        var set = new FieldSet();
        foreach (var path in paths)
        {
            set.Add([.. path.Split('.').Select(PathElement.Field)]);
        }

        return set;
    }

    /// <summary>Adds a path, not its parents; the empty path is ignored.</summary>
    public void Add(ReadOnlySpan<PathElement> path)
    {
        switch (path.Length)
        {
            case 0:
                return;
            case 1:
                _members.Add(path[0]);
                return;
            default:
                Descend(path[0]).Add(path[1..]);
                return;
        }
    }

    public bool Has(PathElement element) => _members.Contains(element);

    /// <summary>What lies below an element; empty when nothing does.</summary>
    public FieldSet Below(PathElement element) => _children.TryGetValue(element, out var child) ? child : Empty;

    public bool HasChild(PathElement element) => _children.ContainsKey(element);

    public FieldSet Union(FieldSet other)
    {
        var result = new FieldSet();
        result._members.UnionWith(_members);
        result._members.UnionWith(other._members);
        foreach (var (element, child) in _children)
        {
            result._children[element] = other._children.TryGetValue(element, out var more) ? child.Union(more) : child;
        }

        foreach (var (element, child) in other._children)
        {
            result._children.TryAdd(element, child);
        }

        return result;
    }

    public FieldSet Intersection(FieldSet other)
    {
        var result = new FieldSet();
        result._members.UnionWith(_members.Where(other._members.Contains));
        foreach (var (element, child) in _children)
        {
            if (other._children.TryGetValue(element, out var more))
            {
                result.Take(element, child.Intersection(more));
            }
        }

        return result;
    }

    /// <summary>Without the members of the other; what lies below those stays.</summary>
    public FieldSet Difference(FieldSet other)
    {
        var result = new FieldSet();
        result._members.UnionWith(_members.Where(m => !other._members.Contains(m)));
        foreach (var (element, child) in _children)
        {
            result.Take(element, other._children.TryGetValue(element, out var less) ? child.Difference(less) : child);
        }

        return result;
    }

    /// <summary>Without the members of the other and everything below those.</summary>
    public FieldSet RecursiveDifference(FieldSet other)
    {
        var result = new FieldSet();
        result._members.UnionWith(_members.Where(m => !other._members.Contains(m)));
        foreach (var (element, child) in _children.Where(c => !other._members.Contains(c.Key)))
        {
            result.Take(element, other._children.TryGetValue(element, out var less) ? child.RecursiveDifference(less) : child);
        }

        return result;
    }

    /// <summary>With every declared field that has members below it as a member too, so that it counts as removable.</summary>
    public FieldSet WithDeclaredParents(FieldType? type)
    {
        var result = new FieldSet();
        result._members.UnionWith(_members);
        foreach (var (element, child) in _children)
        {
            if (element.Kind == PathElementKind.Field && type?.Declares(element.Name) == true)
            {
                result._members.Add(element);
            }

            var below = element.Kind switch
            {
                PathElementKind.Field => type?.Field(element.Name),
                PathElementKind.Key => type?.Item,
                _ => null,
            };
            result._children[element] = child.WithDeclaredParents(below);
        }

        return result;
    }

    /// <summary>All paths: of each level its members first, then what lies below.</summary>
    public IEnumerable<PathElement[]> Paths() => Paths([]);

    /// <summary>Puts a whole branch below an element, while the set is being read.</summary>
    internal void Attach(PathElement element, FieldSet child) => _children[element] = child;

    private FieldSet Descend(PathElement element)
    {
        if (!_children.TryGetValue(element, out var child))
        {
            child = _children[element] = new FieldSet();
        }

        return child;
    }

    private IEnumerable<PathElement[]> Paths(PathElement[] prefix) =>
        _members.Order().Select(m => (PathElement[])[.. prefix, m])
            .Concat(_children.OrderBy(c => c.Key).SelectMany(c => c.Value.Paths([.. prefix, c.Key])));

    private void Take(PathElement element, FieldSet child)
    {
        if (!child.IsEmpty)
        {
            _children[element] = child;
        }
    }
}
