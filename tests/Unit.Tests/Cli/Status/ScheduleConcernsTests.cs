using Daytwo.Status;
using Daytwo.Unit.Tests.Cli.Dashboard;

namespace Daytwo.Unit.Tests.Cli.Status;

public sealed class ScheduleConcernsTests
{
    private const string OneOff = "{kind: EtcdBackup, metadata: {name: once}, spec: {}}";
    private const string Suspended = "{kind: EtcdBackup, metadata: {name: held}, spec: {schedule: '@daily', suspend: true}}";
    private const string Running = "{kind: EtcdBackup, metadata: {name: daily}, spec: {schedule: '@daily'}}";

    private const string OfEvents =
        "{kind: EtcdBackup, metadata: {name: events}, spec: {schedule: '@daily'}, status: {ownership: {otherEtcd: true}}}";

    private const string Deleted =
        "{kind: EtcdBackup, metadata: {name: gone, deletionTimestamp: '2026-12-23T08:00:00Z'}, spec: {schedule: '@daily'}}";

    [Theory]
    [InlineData(ConcernReasons.NoBackup)]
    [InlineData(ConcernReasons.NoSchedule, OneOff)]
    [InlineData(ConcernReasons.NoSchedule, Suspended)]
    [InlineData(ConcernReasons.NoSchedule, Deleted, OneOff)]
    [InlineData(ConcernReasons.NoSchedule, OfEvents)]
    [InlineData(ConcernReasons.NoSchedule, OfEvents, Suspended)]
    [InlineData(null, OneOff, Suspended, OfEvents, Running)]
    public void Only_a_schedule_that_runs_protects_the_cluster(string? reason, params string[] backups) =>
        Assert.Equal(reason, Concern(backups)?.Reason);

    [Fact]
    public void Suspended_schedule_gets_the_command_that_resumes_it() =>
        Assert.Equal(Remedies.SwitchOff("EtcdBackup", "held", "suspend"), Concern(OneOff, Suspended)!.Command);

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public void Schedule_that_has_stored_nothing_yet_is_not_called_well(int snapshots, bool hasReservation)
    {
        var backup = new BackupState("daily", "@daily", Suspended: false, "True", "True", null, null, null, snapshots, null);
        var report = new StatusReport(Good: true, [backup], [], []) { Operator = new(OperatorPresence.Running) };

        Assert.Equal(hasReservation, report.Reservation?.Contains("daytwo backup now", StringComparison.Ordinal) == true);
    }

    private static Concern? Concern(params string[] backups) =>
        StatusReport.Of(SampleCluster.Read(string.Join("\n---\n", backups)).Objects, SampleCluster.Now).Concerns
            .SingleOrDefault(concern => concern.Name == "backups");
}
