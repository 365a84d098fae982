using System.Text.Json.Serialization;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Status.Dashboard;

/// <summary>An Event as the page shows it. Kubelets write theirs through the older API, whose time and count have other fields.</summary>
public sealed record ClusterEvent : IObject
{
    /// <summary>Kubernetes keeps the events of objects without a namespace here.</summary>
    public const string Namespace = "default";

    public static Resource<ClusterEvent> Resource { get; } = new(Event.Resource.Type, ClusterEventJson.Default.ClusterEvent);

    public ObjectMeta Metadata { get => field ?? new(); init; }

    public EventSubject Regarding { get => field ?? new(null, null, null); init; }

    public string? Type { get; init; }

    public string? Reason { get; init; }

    public string? Note { get; init; }

    public string? ReportingController { get; init; }

    public DateTimeOffset? EventTime { get; init; }

    public EventRepeats? Series { get; init; }

    public DateTimeOffset? DeprecatedLastTimestamp { get; init; }

    public int? DeprecatedCount { get; init; }

    public DateTimeOffset? LastSeen() => new[] { Series?.LastObservedTime, DeprecatedLastTimestamp, EventTime }.Max();

    public int Count() => Math.Max(Series?.Count ?? 1, DeprecatedCount ?? 1);

    /// <summary>The group matters: Karpenter has a NodePool, too.</summary>
    public bool IsShown() => Regarding is { ApiVersion: Kinds.ApiVersion } or { Kind: "Node", ApiVersion: null or "" or "v1" };
}

public sealed record EventSubject(string? ApiVersion, string? Kind, string? Name);

public sealed record EventRepeats(int? Count, DateTimeOffset? LastObservedTime);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(ClusterEvent))]
internal sealed partial class ClusterEventJson : JsonSerializerContext;
