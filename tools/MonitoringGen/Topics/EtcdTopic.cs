namespace Daytwo.MonitoringGen.Topics;

internal static class EtcdTopic
{
    private const string Members = "max by (name) (daytwo_host_etcd_members)";
    private const string Described = "max by (name) (daytwo_host_etcd_members_described)";

    public static Topic Value { get; } = new(
        "etcd",
        "etcd",
        [
            new Alert(
                "DaytwoEtcdUnhealthy", Severity.Warning, "15m", "max by (name) (daytwo_host_etcd_healthy) == 0",
                "The etcd member on {{ $labels.name }} runs out of space, has raised an alarm, or has a slow disk"),
            // Replacing a machine takes some minutes.
            new Alert(
                "DaytwoEtcdMemberMissing", Severity.Warning, "30m",
                $"{Members} != {Described} or ({Members} % 2 == 0 unless {Described})",
                "The etcd member on {{ $labels.name }} counts other members than described, or an even number without a description"),
        ],
        [
            new Panel(
                "Database", PanelKind.TimeSeries, "bytes",
                new Query("max by (host) (daytwo_etcd_database_bytes)", "{{host}}: size"),
                new Query("max by (host) (daytwo_etcd_database_in_use_bytes)", "{{host}}: in use"),
                new Query("min(daytwo_etcd_database_quota_bytes)", "quota")),
            new Panel("Disk latency, p99", PanelKind.TimeSeries, "s", new Query("max by (host) (daytwo_etcd_disk_sync_seconds)", "{{host}}")),
            new Panel("Leader changes", PanelKind.TimeSeries, "short", new Query("max by (host) (daytwo_etcd_leader_changes)", "{{host}}")),
        ]);
}
