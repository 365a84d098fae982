using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Discovery;

/// <summary>What <c>/api</c> and <c>/apis</c> answer, in any of the three forms.</summary>
public sealed record DiscoveryRootBody
{
    public string? Kind { get; init; }

    /// <summary>Of an APIGroupDiscoveryList.</summary>
    public IReadOnlyList<DiscoveryGroupBody>? Items { get; init; }

    /// <summary>Of an APIVersions.</summary>
    public IReadOnlyList<string>? Versions { get; init; }

    /// <summary>Of an APIGroupList.</summary>
    public IReadOnlyList<ListedGroupBody>? Groups { get; init; }

    /// <summary>The group versions named by the older forms, preferred first within a group.</summary>
    public IEnumerable<string> GroupVersions() => (Versions ?? []).Concat((Groups ?? []).SelectMany(InOrder));

    private static IEnumerable<string> InOrder(ListedGroupBody group)
    {
        var all = (group.Versions ?? []).Select(v => v.GroupVersion).OfType<string>();
        return group.PreferredVersion?.GroupVersion is { } preferred ? all.OrderBy(v => v != preferred) : all;
    }

    public sealed record ListedGroupBody(IReadOnlyList<ListedVersionBody>? Versions, ListedVersionBody? PreferredVersion);

    public sealed record ListedVersionBody(string? GroupVersion);
}

/// <summary>A group of aggregated discovery.</summary>
public sealed record DiscoveryGroupBody(
    DiscoveryGroupBody.MetadataBody? Metadata, IReadOnlyList<DiscoveryGroupBody.DiscoveredVersionBody>? Versions)
{
    public sealed record MetadataBody(string? Name);

    public sealed record DiscoveredVersionBody(string? Version, string? Freshness, IReadOnlyList<DiscoveredResourceBody>? Resources);

    public sealed record DiscoveredKindBody(string? Kind);

    public sealed record DiscoveredSubresourceBody(string? Subresource);

    public sealed record DiscoveredResourceBody
    {
        public string? Resource { get; init; }

        public DiscoveredKindBody? ResponseKind { get; init; }

        public string? Scope { get; init; }

        public string? SingularResource { get; init; }

        public IReadOnlyList<string>? ShortNames { get; init; }

        public IReadOnlyList<string>? Categories { get; init; }

        public IReadOnlyList<string>? Verbs { get; init; }

        public IReadOnlyList<DiscoveredSubresourceBody>? Subresources { get; init; }

        public DiscoveredResource ToResource(string group, string version) =>
            new(new ResourceType(group, version, Resource ?? "", ResponseKind?.Kind ?? "", Scope == "Namespaced"))
            {
                Singular = SingularResource ?? "",
                ShortNames = ShortNames ?? [],
                Categories = Categories ?? [],
                Verbs = Verbs ?? [],
                Subresources = [.. (Subresources ?? []).Select(s => s.Subresource).OfType<string>()],
            };
    }
}

/// <summary>An APIResourceList: the resources of one group version, subresources as <c>pods/status</c> among them.</summary>
public sealed record ResourceListBody(IReadOnlyList<ResourceListBody.ListedResourceBody>? Resources)
{
    public IEnumerable<DiscoveredResource> ToResources(string groupVersion)
    {
        var (group, version) = groupVersion.Split('/') is [var g, var v] ? (g, v) : ("", groupVersion);
        var all = Resources ?? [];
        return all.Where(r => !r.Name.Contains('/', StringComparison.Ordinal))
            .Select(r => new DiscoveredResource(new ResourceType(group, version, r.Name, r.Kind ?? "", r.Namespaced))
            {
                Singular = r.SingularName ?? "",
                ShortNames = r.ShortNames ?? [],
                Categories = r.Categories ?? [],
                Verbs = r.Verbs ?? [],
                Subresources =
                [
                    .. all.Where(s => s.Name.StartsWith(r.Name + "/", StringComparison.Ordinal)).Select(s => s.Name[(r.Name.Length + 1)..]),
                ],
            });
    }

    public sealed record ListedResourceBody
    {
        public string Name { get => field ?? ""; init; }

        public string? SingularName { get; init; }

        public bool Namespaced { get; init; }

        public string? Kind { get; init; }

        public IReadOnlyList<string>? Verbs { get; init; }

        public IReadOnlyList<string>? ShortNames { get; init; }

        public IReadOnlyList<string>? Categories { get; init; }
    }
}
