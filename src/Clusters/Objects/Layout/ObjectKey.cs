using Daytwo.Kubernetes.Objects;

namespace Daytwo.Objects.Layout;

/// <summary>Which object: what stays the same in every version of its kind.</summary>
/// <param name="Group">The API group; empty for the core group.</param>
/// <param name="Plural">The resource's name in paths, such as <c>pods</c>.</param>
/// <param name="Namespace">Null for objects of the cluster.</param>
public sealed record ObjectKey(string Group, string Plural, string? Namespace, string Name)
{
    /// <summary>By resource, namespace and name.</summary>
    public static IComparer<ObjectKey> Order { get; } = Comparer<ObjectKey>.Create(Compare);

    /// <summary>The resource as kubectl names it, such as <c>deployments.apps</c>.</summary>
    public string Resource => Group.Length == 0 ? Plural : $"{Plural}.{Group}";

    public bool IsNamespace => this is { Group: "", Plural: "namespaces" };

    internal bool IsVolume => this is { Group: "", Plural: "persistentvolumes" };

    internal bool IsDefinition => this is { Group: "apiextensions.k8s.io", Plural: "customresourcedefinitions" };

    /// <summary>Where the CustomResourceDefinition of a custom resource is.</summary>
    internal ObjectKey Definition => new("apiextensions.k8s.io", "customresourcedefinitions", null, Resource);

    /// <summary>Whether it holds what an application cannot start without, and a controller would make anew, with other content.</summary>
    internal bool HoldsData => this is { Group: "", Plural: "secrets" or "configmaps" or "persistentvolumeclaims" };

    public static ObjectKey OfNamespace(string name) => new("", "namespaces", null, name);

    public static ObjectKey Of(ResourceType type, string? ns, string name) => new(type.Group, type.Plural, ns, name);

    public bool IsOf(ResourceType type) => type.Group == Group && type.Plural == Plural;

    public override string ToString() => $"{Resource}/{Name}";

    private static int Compare(ObjectKey one, ObjectKey other)
    {
        ReadOnlySpan<int> orders =
        [
            string.CompareOrdinal(one.Plural, other.Plural),
            string.CompareOrdinal(one.Group, other.Group),
            string.CompareOrdinal(one.Namespace, other.Namespace),
            string.CompareOrdinal(one.Name, other.Name),
        ];
        var differs = orders.IndexOfAnyExcept(0);
        return differs < 0 ? 0 : orders[differs];
    }
}
