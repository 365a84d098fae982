using System.Text.Json.Serialization;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Ownership;
using Daytwo.Backup.Reading;

namespace Daytwo.Cli.Backups;

/// <summary>What <c>backup list -o json</c> prints.</summary>
internal sealed record InventoryReport(string Store, IReadOnlyList<SnapshotRow> Snapshots, IReadOnlyList<InventoryProblem> Problems)
{
    /// <summary>Snapshots whose manifests must be restored from an archive first; absent when there are none.</summary>
    public IReadOnlyList<ArchivedRow>? Archived { get; init; }

    /// <summary>The times in which every moment can be restored, oldest first; absent without a continuous backup.</summary>
    public IReadOnlyList<WindowRow>? Windows { get; init; }

    /// <summary>The times between and after these that cannot be restored; absent when there are none.</summary>
    public IReadOnlyList<MomentGap>? Gaps { get; init; }
}

/// <summary>A time in which every moment can be restored, in <c>backup list -o json</c>.</summary>
internal sealed record WindowRow(DateTimeOffset Since, DateTimeOffset Until, long FirstRevision, long LastRevision)
{
    public static WindowRow Of(RestorableWindow window) =>
        new(window.Since, window.Until > window.Since ? window.Until : window.Since, window.FirstRevision, window.Changes.Last);
}

/// <summary>One stored snapshot in <c>backup list -o json</c>.</summary>
internal sealed record SnapshotRow(
    string Id,
    DateTimeOffset CreatedAt,
    long? Revision,
    long PlainBytes,
    long StoredBytes,
    string Sha256,
    string Compression,
    string? KeyId,
    string Health,
    DateTimeOffset? VerifiedAt,
    string? StorageVersion,
    string Member,
    string ClusterId)
{
    /// <summary>How to restore the data when it is archived; absent when it can be read.</summary>
    public string? Archived { get; init; }

    /// <inheritdoc cref="OwnerName"/>
    public required string Owner { get; init; }

    /// <summary>The year 9999 for a pin without an end; absent without any.</summary>
    public DateTimeOffset? PinnedUntil { get; init; }

    public string? Note { get; init; }

    public static SnapshotRow Of(InventoryEntry entry) =>
        new(
            entry.Id.Value,
            entry.Manifest.CreatedAt,
            entry.Manifest.Revision,
            entry.Manifest.Plain.Size,
            entry.Manifest.Stored.Size,
            entry.Manifest.Plain.Sha256,
            entry.Manifest.Compression.ToString(),
            entry.Manifest.KeyId,
            entry.Health.ToString(),
            entry.VerifiedAt,
            entry.Manifest.StorageVersion,
            entry.Manifest.Origin.MemberName,
            entry.Manifest.Origin.ClusterId)
        {
            Archived = entry.Archive?.Remedy,
            Owner = OwnerName.Of(entry.Manifest),
            PinnedUntil = entry.PinnedUntil,
            Note = entry.Manifest.Note,
        };
}

/// <summary>One snapshot whose manifest is archived too, in <c>backup list -o json</c>.</summary>
/// <param name="Restore">What to do, for a person.</param>
internal sealed record ArchivedRow(string Id, DateTimeOffset StoredAt, long StoredBytes, string Restore)
{
    public static ArchivedRow Of(ArchivedSnapshot archived) =>
        new(archived.Id.Value, archived.StoredAt, archived.StoredBytes, archived.Remedy);
}

/// <summary>What <c>backup verify -o json</c> prints.</summary>
internal sealed record VerifyReport(string Id, string Store, bool Passed, SnapshotFault? Fault, string? Detail, SnapshotContent? Content)
{
    /// <summary>False when anyone who can write to the store may have made the snapshot.</summary>
    public required bool Signed { get; init; }

    /// <summary>The files of changes; absent when there are none. With a fault among them, <see cref="Passed"/> is false.</summary>
    public ChangesOutcome? Changes { get; init; }
}

/// <summary>What <c>backup get</c> and <c>backup decrypt</c> print with <c>-o json</c>.</summary>
internal sealed record FetchReport(string? Id, string File, long Bytes)
{
    /// <summary>False when anyone who can write to the store may have made the snapshot; absent when it came from no store.</summary>
    public bool? Signed { get; init; }

    /// <summary>The last revision of a moment; absent for a snapshot.</summary>
    public long? Revision { get; init; }

    /// <summary>When that revision arrived; absent for a snapshot.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>What is not certain about the time of a moment; absent when nothing is.</summary>
    public string? Uncertain { get; init; }

    /// <summary>Why changes that are stored, and are newer than all that can be restored, cannot be used; absent without any.</summary>
    public string? Gap { get; init; }
}

/// <summary>What <c>backup prune</c> and <c>backup delete</c> print with <c>-o json</c>.</summary>
internal sealed record PruneReport(string Store, bool DryRun, IReadOnlyList<PruneRow> Snapshots)
{
    /// <summary>The changes that go; absent when none do.</summary>
    public IReadOnlyList<string>? Changes { get; init; }
}

/// <summary>Whether one snapshot is kept, and why.</summary>
internal sealed record PruneRow(string Id, DateTimeOffset CreatedAt, bool Keep, IReadOnlyList<string> Reasons);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(InventoryReport))]
[JsonSerializable(typeof(VerifyReport))]
[JsonSerializable(typeof(FetchReport))]
[JsonSerializable(typeof(PruneReport))]
internal sealed partial class BackupReportsJson : JsonSerializerContext;
