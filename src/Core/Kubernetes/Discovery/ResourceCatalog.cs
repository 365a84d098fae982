using Daytwo.Blockers;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Discovery;

/// <summary>What the API serves. Groups and versions stand in the API's order of preference.</summary>
/// <param name="Problems">What could not be learned, and why. The subject is a group with its version, such as <c>apps/v1</c>.</param>
public sealed record ResourceCatalog(IReadOnlyList<DiscoveredResource> Resources, IReadOnlyList<Blocker> Problems)
{
    /// <summary>The resource whose objects say this apiVersion and kind.</summary>
    public DiscoveredResource? FindByKind(string apiVersion, string kind) =>
        Resources.FirstOrDefault(r => r.Type.ApiVersion == apiVersion && r.Type.Kind == kind);

    /// <summary>
    /// The resource a person means: plural, singular, short name or kind in any case, alone or with <c>.group</c> or
    /// <c>.version.group</c> behind it. Of several the first; full names win over short ones.
    /// </summary>
    public DiscoveredResource? FindByName(string name)
    {
        var text = name.ToLowerInvariant();
        return Resources.FirstOrDefault(r => Spellings(r, r.Type.Plural).Contains(text))
            ?? Resources.FirstOrDefault(r =>
                Spellings(r, r.Singular).Contains(text) || Spellings(r, r.Type.Kind.ToLowerInvariant()).Contains(text))
            ?? Resources.FirstOrDefault(r => r.ShortNames.Any(s => Spellings(r, s).Contains(text)));
    }

    private static string[] Spellings(DiscoveredResource resource, string name) =>
        name.Length == 0 ? [] : [name, $"{name}.{resource.Type.Group}", $"{name}.{resource.Type.Version}.{resource.Type.Group}"];
}

/// <summary>A resource that the API serves.</summary>
public sealed record DiscoveredResource(ResourceType Type)
{
    /// <summary>The name of one, such as <c>pod</c>; may be empty.</summary>
    public string Singular { get; init; } = "";

    public IReadOnlyList<string> ShortNames { get; init; } = [];

    public IReadOnlyList<string> Categories { get; init; } = [];

    public IReadOnlyList<string> Verbs { get; init; } = [];

    /// <summary>Such as <c>status</c> and <c>scale</c>.</summary>
    public IReadOnlyList<string> Subresources { get; init; } = [];
}
