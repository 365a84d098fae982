using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds.Backups.Status;

/// <summary>The state of an EtcdBackup. Everything is optional, because it is read and applied as a whole.</summary>
public sealed record EtcdBackupStatus
{
    /// <summary>The metadata.generation that this status describes. It is -1 until the operator has seen the object.</summary>
    public long? ObservedGeneration { get; init => field = Generations.Observed(value); }

    /// <summary>
    /// Ready, Reconciling, Stalled, Degraded and RPOMet; for a one-off also Complete and Failed. Ready is True once etcd, the
    /// key and the store can be reached, or the one-off has succeeded.
    /// </summary>
    [ListType("map", "type")]
    public IReadOnlyList<Condition>? Conditions { get; init; }

    /// <summary>The run in progress, if any. Recorded before it starts, so that it survives a crash.</summary>
    public CurrentRun? CurrentRun { get; init; }

    /// <summary>The last run that finished.</summary>
    public LastRun? LastRun { get; init; }

    /// <summary>The last run that succeeded.</summary>
    public LastSuccess? LastSuccess { get; init; }

    /// <summary>When there was no recent enough backup.</summary>
    public BackupHistory? History { get; init; }

    /// <summary>The changes stored by spec.continuous.</summary>
    public ContinuousStatus? Continuous { get; init; }

    /// <summary>The last restore test (spec.drill).</summary>
    public LastDrill? LastDrill { get; init; }

    /// <summary>The last call of spec.ping's URL.</summary>
    public LastPing? LastPing { get; init; }

    /// <summary>The client certificate for etcd. The operator renews the one in the Secret etcd-client.</summary>
    public SourceCertificate? Certificate { get; init; }

    /// <summary>The sealed copy of the cluster's keys in the store. Absent where machines have no agents.</summary>
    public StoredKeys? Keys { get; init; }

    /// <summary>The sealed copies of machines in the store. Absent where no machine seals its files.</summary>
    public StoredMachines? Machines { get; init; }

    /// <summary>The last scheduled time that was handled, by a run or by skipping it.</summary>
    public DateTimeOffset? LastScheduleTime { get; init; }

    /// <summary>When the next run starts, including jitter. Absent if there is none.</summary>
    public DateTimeOffset? NextRunTime { get; init; }

    /// <summary>Failed runs since the last successful one.</summary>
    public int? ConsecutiveFailures { get; init; }

    /// <summary>The schedule as last seen in the spec. After a change, earlier times of the new schedule do not count as missed.</summary>
    public SchedulePlan? Plan { get; init; }

    /// <summary>Scheduled runs that did not take place, except while spec.suspend was true.</summary>
    public long? MissedRuns { get; init; }

    /// <summary>What the store holds for this backup.</summary>
    public SnapshotSummary? Snapshots { get; init; }

    /// <summary>Whose the snapshots in the store are.</summary>
    public StoreOwnership? Ownership { get; init; }

    /// <summary>The store's address, such as s3://bucket/prefix.</summary>
    public string? Store { get; init; }
}

/// <summary>The schedule as the operator last saw it in the spec.</summary>
public sealed record SchedulePlan
{
    /// <summary>The value of spec.schedule.</summary>
    public string? Schedule { get; init; }

    /// <summary>The value of spec.timeZone.</summary>
    public string? TimeZone { get; init; }

    /// <summary>The value of spec.suspend; absent for false.</summary>
    public bool? Suspended { get; init; }

    /// <summary>
    /// Scheduled times up to this one do not count, because the schedule was changed or suspended. Absent if it never was.
    /// </summary>
    public DateTimeOffset? Since { get; init; }
}

/// <summary>What the store held for a backup when it was last listed.</summary>
public sealed record SnapshotSummary
{
    /// <summary>Complete snapshots.</summary>
    public int? Count { get; init; }

    /// <summary>Snapshots whose stored copy was verified.</summary>
    public int? Verified { get; init; }

    /// <summary>Objects that look like snapshots but cannot be restored.</summary>
    public int? Damaged { get; init; }

    /// <summary>Their size in the store in bytes.</summary>
    public long? StoredBytes { get; init; }

    /// <summary>When the oldest was taken.</summary>
    public DateTimeOffset? Oldest { get; init; }

    /// <summary>When the newest was taken.</summary>
    public DateTimeOffset? Newest { get; init; }

    /// <summary>When the store was last listed.</summary>
    public DateTimeOffset? ObservedAt { get; init; }
}
