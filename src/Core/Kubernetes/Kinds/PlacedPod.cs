using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Kinds;

/// <summary>A Pod with what decides where it can run. Where many are kept for long, <see cref="Pod"/> takes less memory.</summary>
public sealed record PlacedPod : IObject
{
    public static Resource<PlacedPod> Resource { get; } = new(Pod.Resource.Type, KubernetesJson.Default.PlacedPod);

    [JsonConverter(typeof(BriefMetaConverter))]
    public ObjectMeta Metadata { get => field ?? ObjectMeta.Empty; init; }

    public PlacedPodSpec? Spec { get; init; }

    public PodStatus? Status { get; init; }
}

public sealed record PlacedPodSpec
{
    /// <summary>Null until the pod is scheduled.</summary>
    public string? NodeName { get; init; }

    /// <summary>Pods with a higher one come first; zero when null.</summary>
    public int? Priority { get; init; }

    /// <summary>How long it may take to stop; 30 when null.</summary>
    public long? TerminationGracePeriodSeconds { get; init; }

    /// <summary>Whether it has the network of its node, where its ports are then taken.</summary>
    public bool? HostNetwork { get; init; }

    /// <summary>What runs its containers; null for the usual.</summary>
    public string? RuntimeClassName { get; init; }

    /// <summary>Devices that it claims.</summary>
    public IReadOnlyList<PodResourceClaim>? ResourceClaims { get; init; }

    /// <summary>While there are any, the pod is not scheduled.</summary>
    public IReadOnlyList<SchedulingGate>? SchedulingGates { get; init; }

    public IReadOnlyDictionary<string, string>? NodeSelector { get; init; }

    public Affinity? Affinity { get; init; }

    public IReadOnlyList<TopologySpreadConstraint>? TopologySpreadConstraints { get; init; }

    public IReadOnlyList<Toleration>? Tolerations { get; init; }

    /// <summary>They run one after another before the containers, or beside them when they restart always.</summary>
    public IReadOnlyList<PodContainer>? InitContainers { get; init; }

    public IReadOnlyList<PodContainer>? Containers { get; init; }

    /// <summary>Requests of the pod as a whole. They stand in for those of its containers.</summary>
    public PodResources? Resources { get; init; }

    /// <summary>What its runtime needs besides: quantities by the names of resources.</summary>
    public IReadOnlyDictionary<string, string>? Overhead { get; init; }

    public IReadOnlyList<PodVolume>? Volumes { get; init; }
}

public sealed record SchedulingGate(string Name);

public sealed record PodResourceClaim(string Name);

public sealed record PodContainer
{
    /// <summary><c>Always</c> for an init container that keeps running: a sidecar.</summary>
    public string? RestartPolicy { get; init; }

    public PodResources? Resources { get; init; }

    public IReadOnlyList<ContainerPort>? Ports { get; init; }

    /// <summary>Only those that it may write to. The random names of token volumes would make equal pods differ.</summary>
    public IReadOnlyList<JsonElement>? VolumeMounts { get; init => field = value?.Where(IsWritable).ToArray() is [_, ..] all ? all : null; }

    internal bool Writes(string? volume) =>
        VolumeMounts?.Any(mount => mount.TryGetProperty("name", out var name) && name.ValueEquals(volume)) == true;

    private static bool IsWritable(JsonElement mount) => mount.ValueKind == JsonValueKind.Object
        && !(mount.TryGetProperty("readOnly", out var flag) && flag.ValueKind == JsonValueKind.True);
}

public sealed record ContainerPort
{
    /// <summary>The port in the pod.</summary>
    [JsonPropertyName("containerPort")]
    public int? Number { get; init; }

    /// <summary>The port it takes on its node; null or zero for none.</summary>
    public int? HostPort { get; init; }

    /// <summary>The address it takes there; null for all.</summary>
    [JsonPropertyName("hostIP")]
    public string? HostIp { get; init; }

    /// <summary><c>TCP</c> when null.</summary>
    public string? Protocol { get; init; }
}

/// <remarks>Limits are requests where there are no others: the API writes that into pods, but not into templates.</remarks>
[JsonConverter(typeof(PodResourcesConverter))]
public sealed record PodResources
{
    /// <summary>Quantities by the names of resources, such as <c>cpu</c>: <c>100m</c>.</summary>
    public IReadOnlyDictionary<string, string>? Requests { get; init; }
}

public sealed record PodVolume
{
    private const string TemplateField = "volumeClaimTemplate";

    /// <summary>Null for other kinds of volumes.</summary>
    public EmptyDirVolume? EmptyDir { get; init; }

    /// <summary>Null for other kinds of volumes.</summary>
    public ClaimedVolume? PersistentVolumeClaim { get; init; }

    /// <summary>Its <c>path</c> and <c>type</c>; null for other kinds of volumes.</summary>
    public IReadOnlyDictionary<string, string>? HostPath { get; init; }

    /// <summary>A volume whose claim is created and deleted with its pod; null for other kinds of volumes.</summary>
    public JsonElement? Ephemeral { get; init; }

    /// <summary>
    /// Only of a hostPath or an ephemeral volume. The random names of token volumes would make equal pods differ.
    /// </summary>
    public string? Name { get => Ephemeral is null && HostPath is null ? null : field; init; }

    /// <summary>What the claim of an ephemeral volume is made from; null for other kinds of volumes.</summary>
    public PersistentVolumeClaim? ClaimTemplate()
    {
        if (Ephemeral is { ValueKind: JsonValueKind.Object } source && source.TryGetProperty(TemplateField, out var template))
        {
            return template.Deserialize(KubernetesJson.Default.PersistentVolumeClaim);
        }

        return null;
    }

    public PodVolume WithClaimTemplate(PersistentVolumeClaim template)
    {
        var source = new JsonObject
        {
            [TemplateField] = JsonSerializer.SerializeToNode(template, KubernetesJson.Default.PersistentVolumeClaim),
        };
        return this with { Ephemeral = JsonSerializer.SerializeToElement(source, KubernetesJson.Default.JsonObject) };
    }
}

/// <summary>A volume that a claim in the pod's namespace stands for.</summary>
public sealed record ClaimedVolume
{
    public string? ClaimName { get; init; }
}

/// <summary>A volume that ends with its pod.</summary>
public sealed record EmptyDirVolume
{
    /// <summary>Such as <c>Memory</c>; null or empty for the disk of the node.</summary>
    public string? Medium { get; init; }
}

/// <summary>A taint that a pod puts up with.</summary>
public sealed record Toleration
{
    public string? Key { get; init; }

    /// <summary><c>Exists</c> for every value; otherwise the value must be the same.</summary>
    public string? Operator { get; init; }

    public string? Value { get; init; }

    /// <summary>Null for every effect.</summary>
    public string? Effect { get; init; }

    public bool Covers(Taint taint) =>
        (string.IsNullOrEmpty(Effect) || Effect == taint.Effect)
        && (string.IsNullOrEmpty(Key) ? Operator == "Exists" : Key == taint.Key && (Operator == "Exists" || (Value ?? "") == (taint.Value ?? "")));
}
