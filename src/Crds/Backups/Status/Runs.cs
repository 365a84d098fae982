namespace Daytwo.Crds.Backups.Status;

/// <summary>A run in progress.</summary>
public sealed record CurrentRun
{
    /// <summary>Identifies the run and its snapshot. Derived from this object and the scheduled time.</summary>
    public string? Id { get; init; }

    /// <summary>The scheduled time. Absent for a one-off.</summary>
    public DateTimeOffset? ScheduledTime { get; init; }

    /// <summary>When the first attempt started.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>True if 'daytwo backup now' asked for the run.</summary>
    public bool? Requested { get; init; }

    /// <summary>The current attempt, from 1.</summary>
    public int? Attempt { get; init; }

    /// <summary>When the next attempt starts. Absent while an attempt is running.</summary>
    public DateTimeOffset? RetryAt { get; init; }

    /// <summary>Why the previous attempt failed, as a CamelCase word.</summary>
    public string? LastFailureReason { get; init; }

    /// <summary>Progress of the attempt.</summary>
    public RunProgress? Progress { get; init; }
}

/// <summary>Progress of an attempt, updated every few seconds.</summary>
public sealed record RunProgress
{
    /// <summary>The current step: Connecting, Transferring, Verifying or Finishing.</summary>
    public string? Step { get; init; }

    /// <summary>Bytes of the database received so far.</summary>
    public long? Bytes { get; init; }

    /// <summary>Size of the database in bytes, as announced by etcd.</summary>
    public long? TotalBytes { get; init; }

    /// <summary>When this was observed.</summary>
    public DateTimeOffset? ObservedAt { get; init; }
}

/// <summary>A finished run.</summary>
public sealed record LastRun
{
    /// <summary>Identifies the run.</summary>
    public string? Id { get; init; }

    /// <summary>The scheduled time. Absent for a one-off.</summary>
    public DateTimeOffset? ScheduledTime { get; init; }

    /// <summary>When the first attempt started.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>When the last attempt finished.</summary>
    public DateTimeOffset? CompletedAt { get; init; }

    /// <summary>Number of attempts.</summary>
    public int? Attempts { get; init; }

    /// <summary>Succeeded or Failed.</summary>
    public RunResult? Result { get; init; }

    /// <summary>The reason for the result, as a CamelCase word.</summary>
    public string? Reason { get; init; }

    /// <summary>The reason for people, and what to do.</summary>
    public string? Message { get; init; }
}

/// <summary>How a run ended.</summary>
public enum RunResult
{
    Succeeded,
    Failed,
}

/// <summary>The last successful run and its snapshot.</summary>
public sealed record LastSuccess
{
    /// <summary>Identifies the run and its snapshot.</summary>
    public string? Id { get; init; }

    /// <summary>Name of the EtcdSnapshot.</summary>
    public string? Snapshot { get; init; }

    /// <summary>The scheduled time. Absent for a one-off.</summary>
    public DateTimeOffset? ScheduledTime { get; init; }

    /// <summary>When the backup started. The snapshot contains everything written before.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>When the snapshot was stored and verified as spec.verification says.</summary>
    public DateTimeOffset? CompletedAt { get; init; }

    /// <summary>When the stored copy was last verified.</summary>
    public DateTimeOffset? VerifiedAt { get; init; }

    /// <summary>Duration of the successful attempt, such as 12.3s.</summary>
    public TimeSpan? Duration { get; init; }

    /// <summary>The etcd revision of the snapshot.</summary>
    public long? Revision { get; init; }

    /// <summary>Number of keys, as etcdutl snapshot status counts.</summary>
    public long? TotalKeys { get; init; }

    /// <summary>Size of the etcd database in bytes.</summary>
    public long? DatabaseBytes { get; init; }

    /// <summary>
    /// The SHA-256 of the snapshot, as the operator computed it. Restore tests and rehearsals refuse other bytes. Absent when the run found
    /// an unsigned snapshot in the store already.
    /// </summary>
    public string? Sha256 { get; init; }

    /// <summary>Size in the store in bytes, after compression and encryption.</summary>
    public long? StoredBytes { get; init; }

    /// <summary>Name of the etcd member that served the snapshot.</summary>
    public string? Member { get; init; }
}
