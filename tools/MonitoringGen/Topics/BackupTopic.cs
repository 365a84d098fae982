namespace Daytwo.MonitoringGen.Topics;

internal static class BackupTopic
{
    public static Topic Value { get; } = new(
        "backups",
        "Backups",
        [
            new Alert(
                "DaytwoEtcdBackupMissing", Severity.Warning, "1h", """max(daytwo_informer_objects{resource="etcdbackups"}) == 0""",
                "There is no EtcdBackup: this cluster is not backed up"),
            new Alert(
                "DaytwoEtcdBackupUnscheduled", Severity.Warning, "1h",
                """max(daytwo_informer_objects{resource="etcdbackups"}) > 0 and max(daytwo_operator_active) """
                + "unless count(daytwo_etcdbackup_next_run_timestamp_seconds unless on (name) daytwo_etcdbackup_other_etcd == 1)",
                "No EtcdBackup has a schedule that runs: this cluster is not backed up any more"),
            new Alert(
                "DaytwoKitOutdated", Severity.Warning, "15m", "max(daytwo_etcdbackup_kit_current) == 0",
                "The kit has stopped working: this cluster would not survive the loss of its control plane"),
            new Alert(
                "DaytwoEtcdBackupTooOld", Severity.Critical, "5m", "max by (name) (daytwo_etcdbackup_rpo_met) == 0",
                "The newest verified backup of EtcdBackup {{ $labels.name }} is older than its RPO"),
            new Alert(
                "DaytwoEtcdBackupNotReady", Severity.Warning, "15m", "max by (name) (daytwo_etcdbackup_ready) == 0",
                "EtcdBackup {{ $labels.name }} is not Ready"),
            new Alert(
                "DaytwoEtcdBackupDegraded", Severity.Warning, "15m",
                "min by (name) (daytwo_etcdbackup_degraded) == 1 unless max by (name) (daytwo_etcdbackup_ready) == 0",
                "EtcdBackup {{ $labels.name }} is Degraded"),
            new Alert(
                "DaytwoEtcdBackupLate", Severity.Warning, "5m",
                "time() - max by (name) (daytwo_etcdbackup_next_run_timestamp_seconds) > 300",
                "EtcdBackup {{ $labels.name }} should have started {{ $value | humanizeDuration }} ago"),
            new Alert(
                "DaytwoEtcdBackupStuck", Severity.Warning, "10m", "min by (name) (daytwo_etcdbackup_attempt_stuck) == 1",
                "A backup of EtcdBackup {{ $labels.name }} was cancelled and is still running"),
            new Alert(
                "DaytwoRestoreDrillFailed", Severity.Warning, "5m", "max by (name) (daytwo_etcdbackup_last_drill_succeeded) == 0",
                "The newest backup of EtcdBackup {{ $labels.name }} failed its restore test"),
            new Alert(
                "DaytwoEtcdBackupCertificateExpires", Severity.Warning, "15m",
                "min by (name) (daytwo_etcdbackup_certificate_expiry_timestamp_seconds) - time() < 14 * 86400",
                "The certificate with which EtcdBackup {{ $labels.name }} logs in to etcd expires within 14 days"),
        ],
        [
            new Panel(
                "Age of the newest verified backup", PanelKind.TimeSeries, "s",
                new Query("max by (name) (daytwo_etcdbackup_verified_age_seconds)", "{{name}}")),
            new Panel(
                "Duration", PanelKind.TimeSeries, "s",
                new Query("max by (name) (daytwo_etcdbackup_duration_seconds)", "{{name}}")),
            new Panel(
                "Size", PanelKind.TimeSeries, "bytes",
                new Query("max by (name) (daytwo_etcdbackup_database_bytes)", "{{name}}: database"),
                new Query("max by (name) (daytwo_etcdbackup_stored_bytes)", "{{name}}: stored")),
            new Panel(
                "Failed attempts per hour", PanelKind.TimeSeries, "short",
                new Query("sum by (name, reason) (increase(daytwo_etcdbackup_failures_total[1h]))", "{{name}}: {{reason}}")),
        ]);
}
