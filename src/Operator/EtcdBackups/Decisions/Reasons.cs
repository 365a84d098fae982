namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>Reasons of conditions and events. They are stable. Failures of runs bring reasons of their own.</summary>
public static class Reasons
{
    public const string AwaitingFirstRun = "AwaitingFirstRun";
    public const string Checking = "Checking";
    public const string BackupSucceeded = "BackupSucceeded";
    public const string BackupFailed = "BackupFailed";
    public const string BackupRunning = "BackupRunning";
    public const string BackupStarted = "BackupStarted";
    public const string BackupRestarted = "BackupRestarted";
    public const string BackupAttemptFailed = "BackupAttemptFailed";
    public const string Interrupted = "Interrupted";
    public const string DeadlineExceeded = "DeadlineExceeded";
    public const string AttemptStuck = "AttemptStuck";
    public const string ObjectDeleted = "ObjectDeleted";
    public const string Suspended = "Suspended";
    public const string ScheduleInvalid = "ScheduleInvalid";
    public const string ScheduleNeverFires = "ScheduleNeverFires";
    public const string MissedSchedule = "MissedSchedule";
    public const string TooManyMissedTimes = "TooManyMissedTimes";
    public const string ClockSkewed = "ClockSkewed";
    public const string ClusterRestored = "ClusterRestored";
    public const string SnapshotsUnreadable = "SnapshotsUnreadable";
    public const string SnapshotLost = "SnapshotLost";
    public const string EtcdNoSpace = "EtcdNoSpace";
    public const string StoreHasNoLocks = "StoreHasNoLocks";
    public const string AsExpected = "AsExpected";
    public const string Pruned = "Pruned";
    public const string Deleting = "Deleting";
    public const string CopiesLeft = "CopiesLeft";
    public const string WithinPromise = "WithinPromise";
    public const string BackupTooOld = "BackupTooOld";
    public const string NoBackup = "NoBackup";
    public const string ChangesMissing = "ChangesMissing";
    public const string PingFailed = "PingFailed";
    public const string Unencrypted = "Unencrypted";
    public const string OwnerUnknown = "OwnerUnknown";
    public const string StoreShared = "StoreShared";
    public const string GenerationChanged = "GenerationChanged";
}

/// <summary>What an event says was done or attempted.</summary>
internal static class Actions
{
    public const string Schedule = "Schedule";
    public const string Backup = "TakeBackup";
    public const string List = "ListStore";
    public const string Prune = "Prune";
    public const string Delete = "Delete";
    public const string Record = "RecordChanges";
    public const string Ping = "Ping";
}
