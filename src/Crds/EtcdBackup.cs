using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Schema;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Crds;

/// <summary>
/// Backs up an etcd cluster on a schedule or, without spec.schedule, once. Each backup is a full, verified snapshot in an
/// object store and appears as an EtcdSnapshot. It is encrypted before it leaves for S3.
/// </summary>
[CustomResource("etcdbackups", "eb")]
[PrinterColumn("Schedule", "string", ".spec.schedule", Description = "Cron expression; empty for a one-off")]
[PrinterColumn("Suspend", "boolean", ".spec.suspend")]
[PrinterColumn("Ready", "string", ".status.conditions[?(@.type==\"Ready\")].status")]
[PrinterColumn(
    "RPO", "string", ".status.conditions[?(@.type==\"RPOMet\")].status", Description = "Whether the newest good backup is recent enough")]
[PrinterColumn("Last Success", "date", ".status.lastSuccess.completedAt")]
[PrinterColumn("Revision", "integer", ".status.lastSuccess.revision", Description = "etcd revision of the last good backup")]
[PrinterColumn("Snapshots", "integer", ".status.snapshots.count")]
[PrinterColumn("Age", "date", ".metadata.creationTimestamp")]
[PrinterColumn("Next Run", "string", ".status.nextRunTime", Wide = true)]
[PrinterColumn("Store", "string", ".status.store", Wide = true)]
[PrinterColumn("Reason", "string", ".status.conditions[?(@.type==\"Ready\")].reason", Wide = true)]
[Rule(
    "has(self.spec.schedule) == has(oldSelf.spec.schedule)",
    "spec.schedule cannot be added or removed: create another EtcdBackup",
    FieldPath = ".spec.schedule")]
[Rule(
    "has(oldSelf.spec.schedule) || self.spec == oldSelf.spec",
    "the spec of a one-off EtcdBackup (without schedule) cannot be changed: create another EtcdBackup",
    FieldPath = ".spec")]
public sealed record EtcdBackup : IObject
{
    public ObjectMeta Metadata { get => field ?? new(); init; }

    /// <summary>What to back up, when, and where to store it. Written by the user.</summary>
    [Required]
    public EtcdBackupSpec Spec { get => field ?? new(); init; }

    /// <summary>The current state. Written by the operator only.</summary>
    public EtcdBackupStatus Status { get => field ?? new(); init; }
}
