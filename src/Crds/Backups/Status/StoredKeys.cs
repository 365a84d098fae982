namespace Daytwo.Crds.Backups.Status;

/// <summary>The newest sealed copy of the cluster's keys that lies beside the snapshots.</summary>
public sealed record StoredKeys
{
    /// <summary>The metadata.generation whose store was looked at.</summary>
    public long? ObservedGeneration { get; init; }

    /// <summary>Its name in the store. Absent when the store has none.</summary>
    public string? File { get; init; }

    /// <summary>When it was sealed.</summary>
    public DateTimeOffset? SealedAt { get; init; }

    /// <summary>The status.keyCopy.contents of the Host that made it. Absent when no Host reports this copy.</summary>
    public string? Contents { get; init; }

    /// <summary>Why the current copy could not be stored.</summary>
    public string? Problem { get; init; }
}
