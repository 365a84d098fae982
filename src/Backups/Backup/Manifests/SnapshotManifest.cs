using System.Text.Json.Serialization;
using Daytwo.Backup.Sources;
using Daytwo.Backup.Verification;
using Daytwo.Storage;

namespace Daytwo.Backup.Manifests;

/// <summary>
/// Everything known about one stored snapshot. Written last, so that a snapshot exists exactly when its manifest does; never changed after.
/// The format is described in docs/reference/backup-format.md.
/// </summary>
public sealed record SnapshotManifest
{
    /// <summary>The format of the manifest; readers refuse a higher one.</summary>
    public int FormatVersion { get; init; } = 1;

    public required string Id { get; init; }

    /// <summary>When the snapshot was begun: it holds everything etcd had committed to this member by then.</summary>
    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>When the snapshot was stored and verified.</summary>
    public required DateTimeOffset CompletedAt { get; init; }

    public required SnapshotOrigin Origin { get; init; }

    /// <summary>etcd's storage version; null below 3.6.</summary>
    public string? StorageVersion { get; init; }

    /// <summary>The release of the kube-apiserver that used this etcd, such as <c>v1.36.3</c>; null when it was not known.</summary>
    public string? KubernetesVersion { get; init; }

    /// <summary>etcd's revision in the snapshot; null when it was neither seen in passing nor by a full verification.</summary>
    public long? Revision { get; init; }

    /// <summary>Null unless the snapshot was fully verified when taken.</summary>
    public SnapshotContent? Content { get; init; }

    public required PlainBytes Plain { get; init; }

    public required StoredBytes Stored { get; init; }

    public required Compression Compression { get; init; }

    /// <summary>Id of the key that encrypts the snapshot and signs this manifest; null when it is neither.</summary>
    public string? KeyId { get; init; }

    /// <summary>Program and version that wrote it.</summary>
    public required string Tool { get; init; }

    public SnapshotOwner? Owner { get; init; }

    public required SnapshotTrigger Trigger { get; init; }

    public DateTimeOffset? ScheduledAt { get; init; }

    /// <summary>What the person who asked for it wants to remember.</summary>
    public string? Note { get; init; }

    /// <summary>The verification when taken; later ones are stored with the manifest.</summary>
    public VerificationRecord? Verification { get; init; }
}

/// <summary>The Kubernetes object that ordered a backup.</summary>
public sealed record SnapshotOwner(string Kind, string Name, string Uid)
{
    /// <summary>The UID of its cluster's namespace kube-system; null when that was not known.</summary>
    public string? Cluster { get; init; }

    /// <summary>The id of its generation in the store; null when it knew none.</summary>
    public string? Generation { get; init; }
}

/// <summary>What caused a backup.</summary>
public enum SnapshotTrigger
{
    Manual,
    Scheduled,
}

/// <summary>Facts about the snapshot's database; equal to what <c>etcdutl snapshot status</c> prints.</summary>
/// <param name="Hash">CRC32-C over buckets, keys and values.</param>
/// <param name="TotalKeys">Records, as etcdutl counts them.</param>
/// <param name="TotalSize">Bytes of the database.</param>
public sealed record SnapshotContent(uint Hash, long Revision, long TotalKeys, long TotalSize);

/// <summary>The snapshot as etcd sent it, its trailing digest included.</summary>
/// <param name="Sha256">Lowercase hexadecimal.</param>
public sealed record PlainBytes(long Size, string Sha256);

/// <summary>The object in the store: compressed, encrypted.</summary>
/// <param name="Name">File name beside the manifest.</param>
/// <param name="Sha256">Lowercase hexadecimal.</param>
public sealed record StoredBytes(string Name, long Size, string Sha256)
{
    /// <summary>They show where in the object a damage begins; null for very small objects.</summary>
    public DigestCheckpoints? Checkpoints { get; init; }

    /// <summary>Forbids deletion until then, if the store was asked to.</summary>
    public RetentionLock? Lock { get; init; }
}

/// <summary>The running SHA-256 of an object at regular intervals, to locate damage.</summary>
/// <param name="Interval">Bytes between two checkpoints.</param>
/// <param name="Sha256">The first 16 hexadecimal digits of the digest of the first <c>Interval</c>
/// bytes, of the first <c>2 × Interval</c>, and so on.</param>
public sealed record DigestCheckpoints(long Interval, IReadOnlyList<string> Sha256);

/// <summary>The result of one verification.</summary>
/// <param name="Detail">What was wrong and where; null when nothing was.</param>
public sealed record VerificationRecord(VerificationLevel Level, DateTimeOffset At, bool Passed, string? Detail = null);

/// <summary>JSON of a manifest.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true,
    WriteIndented = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(SnapshotManifest))]
public sealed partial class BackupJson : JsonSerializerContext;
