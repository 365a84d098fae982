namespace Daytwo.Backup.Pruning;

/// <summary>
/// Which snapshots to keep. A snapshot is kept when any rule keeps it, unless it is older than <see cref="MaxAge"/>. Without any rule but
/// <see cref="MaxAge"/> every younger one is kept; without any rule at all, every one.
/// </summary>
public sealed record RetentionPolicy
{
    /// <summary>The newest N.</summary>
    public int? Last { get; init; }

    /// <summary>The newest of each of the newest N hours that have one.</summary>
    public int? Hourly { get; init; }

    /// <summary>The newest of each of the newest N days that have one.</summary>
    public int? Daily { get; init; }

    /// <summary>The newest of each of the newest N weeks (from Monday) that have one.</summary>
    public int? Weekly { get; init; }

    /// <summary>The newest of each of the newest N months that have one.</summary>
    public int? Monthly { get; init; }

    /// <summary>Older ones are deleted, even if a rule would keep them.</summary>
    public TimeSpan? MaxAge { get; init; }

    /// <summary>Where hours, days, weeks and months begin.</summary>
    public TimeZoneInfo TimeZone { get; init; } = TimeZoneInfo.Utc;
}

/// <summary>What retention must know about a snapshot.</summary>
/// <param name="LockedUntil">The store refuses to delete it before.</param>
public sealed record RetainedSnapshot(SnapshotId Id, DateTimeOffset CreatedAt, SnapshotHealth Health, DateTimeOffset? LockedUntil = null)
{
    /// <inheritdoc cref="Ownership.OwnerName"/>
    public string Owner { get; init; } = "";

    /// <summary>Whether <see cref="Owner"/> is made of the cluster's UID, and not of an object's or an etcd's.</summary>
    public bool NamesCluster { get; init; }

    /// <summary>The generation that its owner believed to be.</summary>
    public string? Generation { get; init; }

    public string EtcdId { get; init; } = "";

    public long? Revision { get; init; }

    internal string? KubernetesVersion { get; init; }

    internal string? EtcdVersion { get; init; }

    public string? KeyId { get; init; }

    /// <summary>Whether the reader's key has signed it, or neither has a key.</summary>
    public bool FitsKey { get; init; } = true;

    /// <summary>Whether somebody asked for it. A scheduled run can serve a request.</summary>
    internal bool IsRequested { get; init; }

    internal bool IsScheduled { get; init; } = true;

    internal bool IsArchived { get; init; }

    public DateTimeOffset? PinnedUntil { get; init; }

    public bool IsGood => FitsKey && Health is SnapshotHealth.Unknown or SnapshotHealth.Verified;
}

/// <summary>How far a snapshot can be relied on.</summary>
public enum SnapshotHealth
{
    /// <summary>Never verified.</summary>
    Unknown,

    /// <summary>Its latest verification passed.</summary>
    Verified,

    /// <summary>Its latest verification found it changed, cut or missing.</summary>
    Damaged,

    /// <summary>Not signed with the current key: older than the key, or planted by somebody.</summary>
    Untrusted,
}

/// <summary>Whether one snapshot is kept.</summary>
/// <param name="Reasons">Why, for a person: the rules that keep it, or why it is deleted. Never empty.</param>
public sealed record RetentionDecision(RetainedSnapshot Snapshot, bool Keep, IReadOnlyList<string> Reasons)
{
    public override string ToString() => $"{Snapshot.Id}: {(Keep ? "keep" : "delete")} ({string.Join(", ", Reasons)})";
}
