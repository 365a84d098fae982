using Daytwo.Status;
using Daytwo.Unit.Tests.Cli.Dashboard;

namespace Daytwo.Unit.Tests.Cli.Status;

/// <summary>What needs a person, over all kinds.</summary>
public sealed class StatusReportTests
{
    [Fact]
    public void Whatever_needs_a_person_is_named_with_a_command()
    {
        var report = Judge(SampleCluster.Yaml);

        Assert.False(report.Good);
        Assert.Equal(
            [
                "ssh w2 '$(command -v sudo) systemctl restart daytwo-agent'",
                "kubectl describe host w1",
                "kubectl describe admissionrule fixed-tags",
            ],
            report.Concerns.Select(concern => concern.Command));
    }

    [Theory]
    [InlineData(
        "{kind: NodeUpgrade, metadata: {name: u}, status: {failure: {host: w1}, conditions: [{type: Ready, status: 'False', message: 'w1: no room. The upgrade has stopped'}]}}",
        "w1: no room. The upgrade has stopped")]
    [InlineData(
        "{kind: NodeUpgrade, metadata: {name: u}, status: {blockers: [{name: b}], conditions: [{type: Ready, status: 'False', message: 'a budget allows no eviction'}]}}",
        "has not begun: a budget allows no eviction")]
    [InlineData(
        "{kind: NodeUpgrade, metadata: {name: u}, status: {startedAt: 2026-12-22T00:00:00Z, conditions: [{type: Stalled, status: 'True'}, {type: Ready, status: 'False', message: 'no way back'}]}}",
        "cannot go on: no way back")]
    [InlineData("{kind: NodeUpgrade, metadata: {name: u}, status: {postponed: the release is left out}}", "the release is left out")]
    [InlineData(
        "{kind: CertRotation, metadata: {name: r}, status: {conditions: [{type: Ready, status: 'False', reason: MachineFailed, message: 'w1: disk full'}]}}",
        "w1: disk full")]
    [InlineData(
        "{kind: AdmissionRule, metadata: {name: r, creationTimestamp: 2026-12-22T00:00:00Z}}",
        "no operator has processed it yet; check that 'daytwo operator' is running")]
    [InlineData(
        "{kind: Host, metadata: {name: cp0}, status: {restoreEpoch: 5}}",
        "the cluster was restored from a backup: 'daytwo resume' shows what differs, and lets the operator continue")]
    [InlineData(
        "{kind: EtcdBackup, metadata: {name: b}, status: {lastDrill: {snapshot: s, result: Failed, message: no key}, conditions: [{type: Ready, status: 'True'}]}}",
        "DrillFailed: s failed its restore test: no key")]
    [InlineData(
        "{kind: EtcdBackup, metadata: {name: b}, spec: {suspend: true}, status: {lastDrill: {snapshot: s, result: Failed, message: no key}, conditions: [{type: Ready, status: 'True'}]}}",
        "DrillFailed: s failed its restore test: no key. No test runs while the backup is suspended")]
    [InlineData(
        "{kind: EtcdBackup, metadata: {name: b}, spec: {suspend: true}, status: {conditions: [{type: Ready, status: 'True'}, {type: RPOMet, status: 'False', reason: BackupTooOld, message: old}]}}",
        "BackupTooOld: old. No run starts while the backup is suspended")]
    [InlineData(
        "{kind: CertRotation, metadata: {name: r, deletionTimestamp: 2026-12-23T08:50:00Z, finalizers: [example.com/hold]}}",
        "was deleted and does no new work, but the finalizer example.com/hold keeps it")]
    public void Work_that_has_stopped_is_a_problem(string @object, string problem) =>
        Assert.Contains(problem, Judge(@object).Concerns.Select(concern => concern.Problem));

    [Theory]
    [InlineData("{kind: NodeUpgrade, metadata: {name: u}, spec: {paused: true}, status: {conditions: [{type: Ready, status: 'False', message: paused}]}}")]
    [InlineData("{kind: NodeUpgrade, metadata: {name: u}, status: {startedAt: 2026-12-23T08:00:00Z, conditions: [{type: Ready, status: 'False', message: soaks}]}}")]
    [InlineData("{kind: CertRotation, metadata: {name: r}, status: {conditions: [{type: Ready, status: 'False', reason: Waiting, message: the window opens}]}}")]
    [InlineData("{kind: AdmissionRule, metadata: {name: r, creationTimestamp: 2026-12-23T08:59:30Z}}")]
    [InlineData("{kind: CertRotation, metadata: {name: r, deletionTimestamp: 2026-12-23T08:59:30Z, finalizers: [example.com/hold]}}")]
    [InlineData("{kind: NodePool, metadata: {name: p, deletionTimestamp: 2026-12-23T08:00:00Z, finalizers: [daytwo.dev/cleanup]}}")]
    public void What_goes_on_by_itself_is_none(string @object) =>
        Assert.DoesNotContain(Judge(@object).Concerns, concern => concern.Kind != Concern.Cluster);

    private static StatusReport Judge(string yaml) => StatusReport.Of(SampleCluster.Read(yaml).Objects, SampleCluster.Now);
}
