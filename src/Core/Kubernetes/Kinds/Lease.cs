using System.Text.Json.Serialization;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Kinds;

/// <summary>A <c>coordination.k8s.io/v1</c> Lease: its holder, and when it expires unless renewed.</summary>
public sealed record Lease : IObject
{
    public static Resource<Lease> Resource { get; } =
        new(new ResourceType("coordination.k8s.io", "v1", "leases", "Lease", Namespaced: true), KubernetesJson.Default.Lease);

    public ObjectMeta Metadata { get => field ?? ObjectMeta.Empty; init; }

    public LeaseSpec Spec { get => field ?? LeaseSpec.Empty; init; }
}

/// <summary>A lease's spec; read and written as it is.</summary>
public sealed record LeaseSpec
{
    internal static LeaseSpec Empty { get; } = new();

    public string? HolderIdentity { get; init; }

    public int? LeaseDurationSeconds { get; init; }

    [JsonConverter(typeof(MicroTimeConverter))]
    public DateTimeOffset? AcquireTime { get; init; }

    [JsonConverter(typeof(MicroTimeConverter))]
    public DateTimeOffset? RenewTime { get; init; }

    /// <summary>How often the holder changed.</summary>
    public int? LeaseTransitions { get; init; }
}

/// <summary>A whole Lease to create or replace.</summary>
public sealed record LeaseWrite(ObjectMetaWrite Metadata, LeaseSpec Spec)
{
    public string ApiVersion { get; } = Lease.Resource.Type.ApiVersion;

    public string Kind { get; } = Lease.Resource.Type.Kind;
}
