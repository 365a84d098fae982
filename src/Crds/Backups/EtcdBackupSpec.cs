using Daytwo.Crds.Schema;
using Daytwo.Crds.Stores;

namespace Daytwo.Crds.Backups;

/// <summary>What to back up, when, and where to store it.</summary>
[Rule(
    "has(self.schedule) || !has(self.timeZone)",
    "timeZone needs a schedule: add spec.schedule, or remove timeZone",
    FieldPath = ".timeZone")]
[Rule("has(self.schedule) || !has(self.jitter)", "jitter needs a schedule: add spec.schedule, or remove jitter", FieldPath = ".jitter")]
[Rule(
    "has(self.schedule) || !has(self.startingDeadlineSeconds)",
    "startingDeadlineSeconds needs a schedule: add spec.schedule, or remove startingDeadlineSeconds",
    FieldPath = ".startingDeadlineSeconds")]
[Rule(
    "has(self.schedule) || !has(self.suspend) || !self.suspend",
    "suspend needs a schedule: add spec.schedule, or create the EtcdBackup when it may run",
    FieldPath = ".suspend")]
[Rule("has(self.schedule) || !has(self.rpo)", "rpo needs a schedule: add spec.schedule, or remove rpo", FieldPath = ".rpo")]
[Rule(
    "has(self.schedule) || !has(self.retention)",
    "retention needs a schedule: add spec.schedule, or remove retention; the snapshot of a one-off stays until 'daytwo backup delete' removes it",
    FieldPath = ".retention")]
[Rule(
    "!has(self.drill) || (has(self.schedule) && has(self.store.s3))",
    "drill needs a schedule and a store in S3, which control plane machines can read: set spec.schedule and spec.store.s3, or remove drill",
    FieldPath = ".drill")]
[Rule(
    "!has(self.continuous) || (has(self.schedule) && has(self.encryption))",
    "continuous needs a schedule and a key, because changes are always encrypted: set spec.schedule and spec.encryption, or remove continuous",
    FieldPath = ".continuous")]
[Rule(
    "!has(self.ping) || !has(self.verification) || self.verification != 'None'",
    "ping reports verified backups, and verification None verifies none: set spec.verification to Full or Stored, or remove ping",
    FieldPath = ".ping")]
[Rule(
    "has(self.encryption) || (has(self.insecureUnencrypted) && self.insecureUnencrypted) || (oldSelf.hasValue()"
        + " ? !has(oldSelf.value().encryption) : !has(self.store.s3))",
    "snapshots would put all Secrets into the store as plain text: " + EncryptionSpec.Advice,
    FieldPath = ".encryption",
    OptionalOldSelf = true)]
[Rule(
    "!has(self.encryption) || !has(self.insecureUnencrypted) || !self.insecureUnencrypted",
    "insecureUnencrypted contradicts encryption: remove one of them",
    FieldPath = ".insecureUnencrypted")]
public sealed record EtcdBackupSpec
{
    /// <summary>The etcd cluster to back up. Set exactly one field.</summary>
    [Required]
    public SourceSpec Source { get => field ?? new(); init; }

    /// <summary>
    /// When to run, in the format of a CronJob: five fields (minute, hour, day of month, month, day of week) or one of
    /// @hourly, @daily, @midnight, @weekly, @monthly, @yearly, @annually. Without a schedule the backup runs once, and its
    /// spec cannot be changed.
    /// </summary>
    [Schedule]
    public string? Schedule { get; init; }

    /// <summary>IANA time zone of the schedule, such as Europe/Berlin. Defaults to UTC.</summary>
    [Length(1, 64)]
    [Rule(TimeZoneRules.HasShape, TimeZoneRules.HasShapeMessage, Computed = true)]
    [Rule(TimeZoneRules.IsKnown, TimeZoneRules.IsKnownMessage)]
    public string? TimeZone { get; init; }

    /// <summary>Longest random delay of a run, such as 30s; never past the next scheduled time. Defaults to none.</summary>
    [Duration(AllowZero = true)]
    public TimeSpan? Jitter { get; init; }

    /// <summary>
    /// Suspends new runs and continuous backup; a run in progress continues. On resuming, the latest skipped run starts at once, as with a
    /// CronJob, unless startingDeadlineSeconds has passed.
    /// </summary>
    [Default]
    public bool Suspend { get; init; }

    /// <summary>Skips a run that is more than this many seconds late. By default the latest missed run always starts.</summary>
    [Range(10, 31_536_000)]
    public long? StartingDeadlineSeconds { get; init; }

    /// <summary>Seconds after which an attempt is cancelled and counts as failed.</summary>
    [Default, Range(10, 86_400)]
    public long ActiveDeadlineSeconds { get => field == 0 ? 3600 : field; init; }

    /// <summary>Where to store snapshots. Set exactly one field.</summary>
    [Required]
    public StoreSpec Store { get => field ?? new(); init; }

    /// <summary>Encrypts snapshots before they leave the operator. Required for S3.</summary>
    public EncryptionSpec? Encryption { get; init; }

    /// <summary>
    /// Allows snapshots without encryption in S3, or beside encrypted ones. Read access to the store then exposes all Secrets, and write
    /// access allows forged snapshots.
    /// </summary>
    public bool? InsecureUnencrypted { get; init; }

    /// <summary>Compression of snapshots, before encryption.</summary>
    [Default]
    public BackupCompression Compression { get; init; }

    /// <summary>
    /// What is checked before a run succeeds. None: only etcd's checksum, while receiving. Stored: also reads the stored copy back and
    /// compares it with the upload. Full: also decrypts and decompresses that copy and checks its etcd database.
    /// </summary>
    [Default]
    public BackupVerification Verification { get; init; }

    /// <summary>
    /// Which snapshots to keep. The newest verified snapshot and pinned ones stay in any case, and those of 'daytwo backup now' for 7
    /// days. By default all are kept.
    /// </summary>
    public RetentionSpec? Retention { get; init; }

    /// <summary>
    /// Stores every change between snapshots, so that any moment can be restored and a disaster loses only seconds. See status.continuous.
    /// </summary>
    public ContinuousSpec? Continuous { get; init; }

    /// <summary>
    /// Recovery point objective: the maximum age of the newest good snapshot, such as 1h or 2d. Stored changes count if they follow a
    /// snapshot without a gap. See the condition RPOMet.
    /// </summary>
    [Duration]
    public TimeSpan? Rpo { get; init; }

    /// <summary>
    /// Test-restores the newest snapshot (with continuous, a random moment) on a control plane machine, beside the live cluster. See
    /// status.lastDrill.
    /// </summary>
    public DrillSpec? Drill { get; init; }

    /// <summary>
    /// Calls a URL after each verified backup, so that a service such as healthchecks.io notices when backups stop. See status.lastPing.
    /// </summary>
    public PingSpec? Ping { get; init; }

    /// <summary>Whether stored snapshots are retained or deleted when this EtcdBackup is deleted.</summary>
    [Default]
    public BackupDeletionPolicy DeletionPolicy { get; init; }
}

/// <summary>How snapshots are compressed before they are encrypted and stored.</summary>
public enum BackupCompression
{
    Gzip,
    None,
}

/// <summary>What is checked before a run succeeds.</summary>
public enum BackupVerification
{
    /// <summary>The stored copy, and the etcd database in it.</summary>
    Full,

    /// <summary>The stored copy, by its checksum.</summary>
    Stored,

    /// <summary>Only etcd's own checksum while receiving.</summary>
    None,
}

/// <summary>What happens to stored snapshots when their EtcdBackup is deleted.</summary>
public enum BackupDeletionPolicy
{
    Retain,
    Delete,
}
