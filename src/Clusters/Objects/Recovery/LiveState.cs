using System.Net;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Objects;
using Daytwo.Objects.Layout;

namespace Daytwo.Objects.Recovery;

/// <summary>What a cluster has now, as far as a recovery must know.</summary>
/// <param name="Catalog">What its API serves.</param>
/// <param name="Objects">Those that exist where objects will be recovered, and owners.</param>
/// <param name="Volumes">PersistentVolumes by name.</param>
public sealed record LiveState(
    ResourceCatalog Catalog, IReadOnlyDictionary<ObjectKey, ObjectMeta> Objects, IReadOnlyDictionary<string, JsonObject> Volumes)
{
    /// <summary>Addresses that Services have.</summary>
    public IReadOnlySet<string> ClusterIps { get; init; } = new HashSet<string>();

    /// <summary>Ports of nodes that Services have.</summary>
    public IReadOnlySet<long> NodePorts { get; init; } = new HashSet<long>();

    /// <summary>The objects themselves. One that is only in <see cref="Objects"/> is kept without a comparison.</summary>
    internal IReadOnlyDictionary<ObjectKey, JsonObject> Contents { get; init; } = new Dictionary<ObjectKey, JsonObject>();

    /// <summary>Objects of which the API did not tell whether they exist, each with its words.</summary>
    internal IReadOnlyDictionary<ObjectKey, string> Unread { get; init; } = new Dictionary<ObjectKey, string>();

    /// <summary>Addresses that the load balancers of Services have.</summary>
    internal IReadOnlySet<string> BalancerIps { get; init; } = new HashSet<string>();

    /// <summary>The addresses that Services may have; none when that is not known.</summary>
    internal IReadOnlyList<IPNetwork> ServiceRanges { get; init; } = [];

    /// <summary>Storage classes that make a new volume for each claim, and have none that is free.</summary>
    internal IReadOnlySet<string> ClassesOfNewVolumes { get; init; } = new HashSet<string>();

    /// <summary>The storage class of claims that name none; null when there is none.</summary>
    internal string? DefaultClass { get; init; }

    /// <summary>Classes and cluster roles that the objects name, and that neither exist nor are recovered.</summary>
    internal IReadOnlySet<ObjectKey> AbsentReferences { get; init; } = new HashSet<ObjectKey>();

    /// <summary>Where the owner is that an object of a namespace names; null when its kind is not served.</summary>
    internal ObjectKey? KeyOf(JsonObject owner, string? ns) => Served(owner.Text("apiVersion"), owner.Text("kind")) is { } type
        ? ObjectKey.Of(type, type.Namespaced ? ns : null, owner.Text("name"))
        : null;

    /// <summary>The resource in which the API takes objects of a kind: in their own version, or another of the same group.</summary>
    public ResourceType? Served(string apiVersion, string kind)
    {
        var group = apiVersion.Contains('/', StringComparison.Ordinal) ? apiVersion[..apiVersion.IndexOf('/', StringComparison.Ordinal)] : "";
        ResourceType[] versions = [.. Catalog.Resources.Select(one => one.Type).Where(type => type.Kind == kind && type.Group == group)];
        return versions.FirstOrDefault(type => type.ApiVersion == apiVersion) ?? versions.FirstOrDefault();
    }
}
