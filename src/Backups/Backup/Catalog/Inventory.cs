using System.Text.Json.Serialization;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Backup.Verification;
using Daytwo.Storage;

namespace Daytwo.Backup.Catalog;

/// <summary>The snapshots of a store, as found in the store itself. Objects with other names are ignored.</summary>
/// <param name="Snapshots">Newest first.</param>
/// <param name="Problems">Manifests that cannot be read or trusted, whose snapshots are not listed,
/// and verification results that do not match.</param>
public sealed record Inventory(IReadOnlyList<InventoryEntry> Snapshots, IReadOnlyList<InventoryProblem> Problems)
{
    /// <summary>Snapshots whose manifests are archived too. Newest first.</summary>
    public IReadOnlyList<ArchivedSnapshot> Archived { get; init; } = [];

    /// <summary>The newest snapshot that is not listed because of its manifest, if it was stored after this one.</summary>
    public InventoryProblem? UnusableAfter(SnapshotManifest snapshot) =>
        Problems.Where(problem => problem.StoredAt > snapshot.CompletedAt).MaxBy(problem => problem.StoredAt);
}

/// <summary>A finished snapshot in a store.</summary>
/// <param name="Signature">Of the manifest; never <see cref="SignatureState.Invalid"/>, which is a problem and not a snapshot.</param>
/// <param name="LatestVerification">When taken or later; null when never verified.</param>
public sealed record InventoryEntry(
    SnapshotId Id, SnapshotManifest Manifest, SignatureState Signature, VerificationRecord? LatestVerification)
{
    /// <summary>
    /// Why the snapshot cannot be restored whatever was verified before: its data is gone or has another length. Null when neither.
    /// </summary>
    public string? DataFault { get; init; }

    /// <summary>The archive to restore its data from before the snapshot can be read; null when it can be read.</summary>
    public ObjectArchive? Archive { get; init; }

    /// <summary>Until when the store refuses to delete it; null when it does not refuse, or does not say.</summary>
    public DateTimeOffset? LockedUntil { get; init; } = Manifest.Stored.Lock?.Until;

    /// <summary>When its last pin ends; null without any. Only a whole inventory knows it.</summary>
    public DateTimeOffset? PinnedUntil { get; init; }

    /// <summary>What is wrong with a damaged snapshot, for a person; null otherwise.</summary>
    public string? Damage => Health == SnapshotHealth.Damaged ? DataFault ?? LatestVerification?.Detail : null;

    public DateTimeOffset? VerifiedAt =>
        DataFault is null && LatestVerification is { Passed: true, Level: > VerificationLevel.None } v ? v.At : null;

    public SnapshotHealth Health => LatestVerification switch
    {
        _ when Signature is SignatureState.Missing or SignatureState.OtherKey => SnapshotHealth.Untrusted,
        _ when DataFault is not null => SnapshotHealth.Damaged,
        { Passed: false } => SnapshotHealth.Damaged,
        { Level: > VerificationLevel.None } => SnapshotHealth.Verified,
        _ => SnapshotHealth.Unknown,
    };

    public RetainedSnapshot ForRetention() => new(Id, Manifest.CreatedAt, Health, LockedUntil)
    {
        Owner = OwnerName.Of(Manifest),
        NamesCluster = Manifest.Owner?.Cluster is not null,
        Generation = Manifest.Owner?.Generation,
        EtcdId = Manifest.Origin.ClusterId,
        Revision = Manifest.Revision,
        KubernetesVersion = Manifest.KubernetesVersion,
        EtcdVersion = Manifest.Origin.EtcdVersion,
        KeyId = Manifest.KeyId,
        FitsKey = Signature is SignatureState.Valid or SignatureState.Absent,
        IsRequested = Manifest.Trigger == SnapshotTrigger.Manual,
        IsScheduled = Manifest.ScheduledAt is not null,
        IsArchived = Archive is not null,
        PinnedUntil = PinnedUntil,
    };
}

/// <summary>
/// A snapshot that the store has archived together with its manifest, so that its details are unknown until it is restored.
/// </summary>
/// <param name="StoredAt">When it was stored, by the store's clock.</param>
/// <param name="StoredBytes">Size of its data in the store.</param>
/// <param name="Archives">The archives of its objects, and how to restore each.</param>
public sealed record ArchivedSnapshot(SnapshotId Id, DateTimeOffset StoredAt, long StoredBytes, IReadOnlyList<ObjectArchive> Archives)
{
    /// <summary>What to do, for a person.</summary>
    public string Remedy =>
        $"It is archived as {Archives[0].Name}. Restore it first, which takes minutes to days: {string.Join(" && ", Archives.Select(a => a.Restore))}";
}

/// <summary>Something in the store that should be a snapshot but cannot be used as one.</summary>
/// <param name="Key">The object concerned.</param>
/// <param name="Message">What is wrong with it, for a person.</param>
public sealed record InventoryProblem(string Key, string Message)
{
    /// <summary>For a manifest in a whole inventory: when it was stored, by the store's clock.</summary>
    [JsonIgnore]
    public DateTimeOffset? StoredAt { get; init; }
}
