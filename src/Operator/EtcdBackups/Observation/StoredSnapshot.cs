using System.Globalization;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Pruning;
using Daytwo.Backup.Verification;
using Daytwo.Crds.Snapshots;

namespace Daytwo.Operator.EtcdBackups.Observation;

/// <summary>One snapshot in a store.</summary>
internal sealed record StoredSnapshot
{
    /// <summary>The kind that manifests name as owner.</summary>
    public const string OwnerKind = "EtcdBackup";

    public required string Id { get; init; }

    /// <summary>False when no EtcdBackup ordered it. The copies of other EtcdBackups are not seen.</summary>
    public bool IsOwn { get; init; }

    /// <summary>What its manifest and the store say, as its EtcdSnapshot shows it: times in whole seconds, without conditions.</summary>
    public required EtcdSnapshotStatus Facts { get; init; }

    public DateTimeOffset? CompletedAt { get; init; }

    public SnapshotHealth Health { get; init; }

    /// <summary>What is wrong with a damaged snapshot, for people; null otherwise.</summary>
    public string? Damage { get; init; }

    /// <summary>How to restore it from the archive that the store has moved it to, for people; null when it can be read.</summary>
    public string? Archive { get; init; }

    /// <summary>When the backup started: the data is no older.</summary>
    public DateTimeOffset CreatedAt => Facts.CreatedAt ?? default;

    /// <summary>When it was last found good; null when never.</summary>
    public DateTimeOffset? VerifiedAt => Facts.VerifiedAt;

    /// <summary>Until when the store refuses to delete it; null when it does not.</summary>
    public DateTimeOffset? LockedUntil => Facts.LockedUntil;

    /// <summary>Of the stored bytes: distinguishes this copy from any other with the same id.</summary>
    public string StoredSha256 => Facts.Digests?.Stored ?? "";

    /// <summary>Where in etcd's history it is; null when its revision is not known.</summary>
    public SnapshotPoint? Point => Facts is { Revision: { } revision, ClusterID: { } cluster }
        ? new SnapshotPoint(Id, cluster, revision, CreatedAt)
        : null;

    /// <summary>A copy that a listing found.</summary>
    public static StoredSnapshot Of(InventoryEntry entry) => Of(entry.Manifest, entry.Health, entry.VerifiedAt, entry.LockedUntil) with
    {
        Damage = entry.Damage,
        Archive = entry.Archive?.Remedy,
    };

    /// <summary>A copy just taken, with the verification that was part of it.</summary>
    public static StoredSnapshot Of(SnapshotManifest manifest)
    {
        var verified = manifest.Verification is { Passed: true, Level: > VerificationLevel.None } v ? v.At : (DateTimeOffset?)null;
        return Of(manifest, verified is null ? SnapshotHealth.Unknown : SnapshotHealth.Verified, verified, manifest.Stored.Lock?.Until);
    }

    /// <summary>A time as the API keeps it.</summary>
    public static DateTimeOffset? Seconds(DateTimeOffset? time) =>
        time is { } t ? new DateTimeOffset(t.UtcTicks - (t.UtcTicks % TimeSpan.TicksPerSecond), TimeSpan.Zero) : null;

    private static StoredSnapshot Of(
        SnapshotManifest manifest, SnapshotHealth health, DateTimeOffset? verifiedAt, DateTimeOffset? lockedUntil) =>
        new()
        {
            Id = manifest.Id,
            IsOwn = manifest.Owner is not null,
            CompletedAt = Seconds(manifest.CompletedAt),
            Health = health,
            Facts = new EtcdSnapshotStatus
            {
                CreatedAt = Seconds(manifest.CreatedAt),
                VerifiedAt = Seconds(verifiedAt),
                LockedUntil = Seconds(lockedUntil),
                Revision = manifest.Content?.Revision ?? manifest.Revision,
                TotalKeys = manifest.Content?.TotalKeys,
                Hash = manifest.Content?.Hash.ToString("x", CultureInfo.InvariantCulture),
                DatabaseBytes = manifest.Content?.TotalSize ?? manifest.Plain.Size,
                StoredBytes = manifest.Stored.Size,
                Digests = new SnapshotDigests { Database = manifest.Plain.Sha256, Stored = manifest.Stored.Sha256 },
                Compression = manifest.Compression.ToString(),
                EncryptionKeyID = manifest.KeyId,
                EtcdVersion = manifest.Origin.EtcdVersion,
                StorageVersion = manifest.StorageVersion,
                Member = manifest.Origin.MemberName,
                ClusterID = manifest.Origin.ClusterId,
            },
        };
}
