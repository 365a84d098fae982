using Daytwo.Kubernetes.Encryption;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Agent.Rehearsing;

/// <summary>What one release has made of the copy.</summary>
/// <param name="Release">Such as <c>v1.37.1</c>.</param>
internal sealed record ReleaseView(string Release)
{
    /// <summary>Why it did not get ready, or ended; null when it has worked. The rest is incomplete then.</summary>
    public string? Fault { get; set; }

    /// <summary>The resources of Kubernetes that it serves, in all versions.</summary>
    public IReadOnlyList<ResourceType> BuiltIn { get; set; } = [];

    /// <summary>The CustomResourceDefinitions with a conversion webhook, by name.</summary>
    public HashSet<string> Converted { get; } = [];

    /// <summary>The resource that serves each folder of etcd.</summary>
    public Dictionary<string, ResourceType> Served { get; } = [];

    public long Objects { get; set; }

    /// <summary>They are deleted from the copy, because one of them can keep an apiserver from getting ready.</summary>
    public HashSet<StoredKey> Unreadable { get; } = [];

    /// <summary>The paths in the API of the releases that Helm has deployed.</summary>
    public HashSet<string> HelmRecords { get; } = [];

    /// <summary>The fields of policies and definitions that it refuses, with the reason. Objects are named as KIND/NAME.</summary>
    public Dictionary<(string Object, string Field), string> Refused { get; } = [];

    /// <summary>Why it refuses new pods of workloads, which are named as KIND/NAMESPACE/NAME. The field is empty for admission.</summary>
    public Dictionary<(string Workload, string Field), string> RefusedPods { get; } = [];

    /// <summary>The policies and definitions that it would not create. It may have stopped before their expressions.</summary>
    public List<string> NotAccepted { get; } = [];

    public IReadOnlyList<FirstWrite> Writes { get; set; } = [];
}

/// <summary>What both releases are judged against. The running one has read it.</summary>
internal sealed record ClusterContent(IReadOnlyList<StoredKey> Stored)
{
    public IReadOnlyList<HelmRelease> HelmReleases { get; init; } = [];

    public StoredWebhooks Webhooks { get; init; } = new([], []);

    public IReadOnlyList<ConfiguredEntry> Encryption { get; init; } = [];

    /// <summary>An edited file whose flags could not be tried; null when there is none.</summary>
    public string? UntriedFile { get; init; }

    /// <summary>Of the real apiserver.</summary>
    public IReadOnlyDictionary<string, string> Flags { get; init; } = new Dictionary<string, string>();
}
