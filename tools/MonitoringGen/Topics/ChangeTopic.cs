namespace Daytwo.MonitoringGen.Topics;

internal static class ChangeTopic
{
    public static Topic Value { get; } = new(
        "changes",
        "Renewals and upgrades",
        [
            new Alert(
                "DaytwoCertRotationFailed", Severity.Warning, "15m", "min by (name) (daytwo_certrotation_failed) == 1",
                "CertRotation {{ $labels.name }} has certificates that expired, are not in use or could not be renewed"),
            new Alert(
                "DaytwoNodeUpgradeStopped", Severity.Warning, "5m", "min by (name) (daytwo_nodeupgrade_stopped) == 1",
                "NodeUpgrade {{ $labels.name }} has stopped, because a machine failed"),
            // Longer than the backup takes that an upgrade may begin with.
            new Alert(
                "DaytwoNodeUpgradeBlocked", Severity.Warning, "1h", "min by (name) (daytwo_nodeupgrade_blocked) == 1",
                "Something keeps NodeUpgrade {{ $labels.name }} from starting or finishing"),
            new Alert(
                "DaytwoNodeUpgradeOverdue", Severity.Warning, "1h", "max by (name) (daytwo_nodeupgrade_due_timestamp_seconds) < time()",
                "NodeUpgrade {{ $labels.name }} has not succeeded in time, so machines may lack security updates"),
            new Alert(
                "DaytwoTrialFailed", Severity.Warning, "1m", "max by (name) (daytwo_nodeupgrade_trial_failed) == 1",
                "The trial of NodeUpgrade {{ $labels.name }} has failed, and Daytwo goes back to the old release"),
            new Alert(
                "DaytwoTrialEndsSoon", Severity.Warning, "5m", "max by (name) (daytwo_nodeupgrade_trial_end_timestamp_seconds) < time() + 2 * 3600",
                "The trial of NodeUpgrade {{ $labels.name }} ends at {{ $value | humanizeTimestamp }}, and cannot be undone once it is committed"),
        ],
        [
            new Panel(
                "Certificates", PanelKind.TimeSeries, "short",
                new Query("max by (name) (daytwo_certrotation_certificates)", "{{name}}: all"),
                new Query("max by (name) (daytwo_certrotation_certificates_due)", "{{name}}: to be renewed")),
            new Panel(
                "Upgraded machines", PanelKind.TimeSeries, "short",
                new Query("max by (name) (daytwo_nodeupgrade_hosts)", "{{name}}: all"),
                new Query("max by (name) (daytwo_nodeupgrade_hosts_upgraded)", "{{name}}: upgraded")),
        ]);
}
