using System.Text.Json.Serialization;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Kinds;

/// <summary>What is kept of a Node.</summary>
public sealed record Node : IObject
{
    public static Resource<Node> Resource { get; } =
        new(new ResourceType("", "v1", "nodes", "Node", Namespaced: false), KubernetesJson.Default.Node);

    /// <summary>Without annotations longer than 128 bytes.</summary>
    [JsonConverter(typeof(BriefMetaConverter))]
    public ObjectMeta Metadata { get => field ?? ObjectMeta.Empty; init; }

    public NodeSpec? Spec { get; init; }

    public NodeStatus? Status { get; init; }
}

public sealed record NodeSpec
{
    /// <summary>Whether the node is cordoned.</summary>
    public bool? Unschedulable { get; init; }

    [JsonPropertyName("providerID")]
    public string? ProviderId { get; init; }

    /// <summary>The addresses of its pods, such as <c>10.200.1.0/24</c>. Cannot be changed.</summary>
    [JsonPropertyName("podCIDR")]
    public string? PodCidr { get; init; }

    public IReadOnlyList<Taint>? Taints { get; init; }
}

/// <summary>A Node to apply: only what is set is sent, and what an earlier apply of the same manager set is taken back.</summary>
public sealed record NodeWrite(ObjectMetaWrite Metadata, NodeSpec? Spec)
{
    public string ApiVersion { get; } = Node.Resource.Type.ApiVersion;

    public string Kind { get; } = Node.Resource.Type.Kind;
}

public sealed record NodeStatus
{
    /// <summary>Whether the condition Ready is True.</summary>
    [JsonIgnore]
    public bool Ready
    {
        get => ReadyCondition?.Status == "True";
        init => ReadyCondition = value ? NodeConditionConverter.Ready : null;
    }

    /// <summary>Its status, and unless that is True, the time of its last change; null when the kubelet has not reported.</summary>
    [JsonPropertyName("conditions")]
    [JsonConverter(typeof(NodeConditionConverter))]
    public Condition? ReadyCondition { get; init; }

    /// <summary>What pods can have of it: quantities by the names of resources.</summary>
    public IReadOnlyDictionary<string, string>? Allocatable { get; init; }

    public IReadOnlyList<NodeAddress>? Addresses { get; init; }

    public NodeSystemInfo? NodeInfo { get; init; }
}

public sealed record NodeAddress
{
    /// <summary>Such as <c>InternalIP</c> or <c>Hostname</c>.</summary>
    [JsonConverter(typeof(PooledStringConverter))]
    public string? Type { get; init; }

    public string? Address { get; init; }
}

public sealed record NodeSystemInfo
{
    [JsonConverter(typeof(PooledStringConverter))]
    public string? KubeletVersion { get; init; }

    [JsonConverter(typeof(PooledStringConverter))]
    public string? ContainerRuntimeVersion { get; init; }

    [JsonConverter(typeof(PooledStringConverter))]
    public string? KernelVersion { get; init; }

    [JsonConverter(typeof(PooledStringConverter))]
    public string? OsImage { get; init; }

    /// <summary>Changes whenever the machine starts.</summary>
    [JsonPropertyName("bootID")]
    public string? BootId { get; init; }
}
