using System.Text.Json.Serialization;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Kubernetes.Kinds;

/// <summary>What is kept of a volume: whose it is, and which nodes can use it.</summary>
public sealed record PersistentVolume : IObject
{
    public static Resource<PersistentVolume> Resource { get; } = new(
        new ResourceType("", "v1", "persistentvolumes", "PersistentVolume", Namespaced: false), KubernetesJson.Default.PersistentVolume);

    [JsonConverter(typeof(BriefMetaConverter))]
    public ObjectMeta Metadata { get => field ?? ObjectMeta.Empty; init; }

    public PersistentVolumeSpec? Spec { get; init; }
}

public sealed record PersistentVolumeSpec
{
    /// <summary>The claim that it belongs to; null while it is free.</summary>
    public VolumeClaimReference? ClaimRef { get; init; }

    /// <summary>Null for volumes that no driver attaches to nodes, and for those of drivers that were part of Kubernetes.</summary>
    public CsiVolume? Csi { get; init; }

    /// <summary>Its <c>path</c> on a node; null for other kinds of volumes.</summary>
    public IReadOnlyDictionary<string, string>? HostPath { get; init; }

    /// <inheritdoc cref="HostPath"/>
    public IReadOnlyDictionary<string, string>? Local { get; init; }

    /// <summary>Null when every node can use it.</summary>
    public VolumeNodeAffinity? NodeAffinity { get; init; }
}

public sealed record VolumeClaimReference(string Namespace, string Name)
{
    /// <summary>The claim's UID: one that was made anew has another. Null while the volume is only reserved for it.</summary>
    public string? Uid { get; init; }
}

/// <param name="Driver">Such as <c>ebs.csi.aws.com</c>.</param>
public sealed record CsiVolume(string Driver);

public sealed record VolumeNodeAffinity
{
    public NodeSelector? Required { get; init; }
}
