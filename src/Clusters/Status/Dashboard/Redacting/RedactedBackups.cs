using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Snapshots;

namespace Daytwo.Status.Dashboard.Redacting;

/// <summary>Backups and snapshots without names and places.</summary>
internal static class RedactedBackups
{
    public static EtcdBackup Of(EtcdBackup backup, Aliases names)
    {
        var (spec, status) = (backup.Spec, backup.Status);
        return new EtcdBackup
        {
            Metadata = Redaction.Meta(backup.Metadata, names.Of(nameof(EtcdBackup), backup.Metadata.Name)),
            Spec = new EtcdBackupSpec
            {
                Schedule = spec.Schedule,
                Suspend = spec.Suspend,
                Rpo = spec.Rpo,
                Retention = spec.Retention,
                Verification = spec.Verification,
                Continuous = spec.Continuous,
                Encryption = spec.Encryption is null ? null : new(),
                Drill = spec.Drill is null ? null : new(),
            },
            Status = new EtcdBackupStatus
            {
                Conditions = Redaction.Conditions(status.Conditions, isReasonShown: true),
                History = status.History,
                NextRunTime = status.NextRunTime,
                Snapshots = status.Snapshots,
                Continuous = status.Continuous is { } changes
                    ? new ContinuousStatus { Since = changes.Since, Through = changes.Through, LastGap = Of(changes.LastGap) }
                    : null,
                CurrentRun = status.CurrentRun is { } run
                    ? new CurrentRun { RetryAt = run.RetryAt, LastFailureReason = run.LastFailureReason }
                    : null,
                LastSuccess = status.LastSuccess is { } last
                    ? new LastSuccess
                    {
                        StartedAt = last.StartedAt,
                        CompletedAt = last.CompletedAt,
                        VerifiedAt = last.VerifiedAt,
                        DatabaseBytes = last.DatabaseBytes,
                        StoredBytes = last.StoredBytes,
                    }
                    : null,
                LastDrill = status.LastDrill is { } drill
                    ? drill with { Snapshot = "the newest snapshot", Sha256 = null, Host = names.Of(drill.Host), Message = "details are left out" }
                    : null,
                Certificate = status.Certificate is { } login ? new SourceCertificate { Secret = "for etcd", ExpiresAt = login.ExpiresAt } : null,
                Machines = status.Machines is { } machines ? new StoredMachines { Problem = Redaction.Text(machines.Problem) } : null,
                Keys = status.Keys is { } keys
                    ? new StoredKeys { SealedAt = keys.SealedAt, Contents = keys.Contents, Problem = Redaction.Text(keys.Problem) }
                    : null,
            },
        };
    }

    public static EtcdSnapshot Of(EtcdSnapshot snapshot, int number, Aliases names) => new()
    {
        Metadata = Redaction.Meta(snapshot.Metadata, $"snapshot-{number}"),
        Spec = new EtcdSnapshotSpec { BackupName = names.Of(nameof(EtcdBackup), snapshot.Spec.BackupName), Id = $"snapshot-{number}" },
        Status = new EtcdSnapshotStatus
        {
            Conditions = Redaction.Conditions(snapshot.Status.Conditions),
            CreatedAt = snapshot.Status.CreatedAt,
            VerifiedAt = snapshot.Status.VerifiedAt,
            LockedUntil = snapshot.Status.LockedUntil,
            Revision = snapshot.Status.Revision,
            TotalKeys = snapshot.Status.TotalKeys,
            DatabaseBytes = snapshot.Status.DatabaseBytes,
            StoredBytes = snapshot.Status.StoredBytes,
        },
    };

    private static ContinuousGap? Of(ContinuousGap? gap) => gap is null ? null : new() { After = gap.After, Until = gap.Until };
}
