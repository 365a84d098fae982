using Daytwo.Operator.EtcdBackups.Decisions;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Decisions;

public sealed class ContinuousDecisionTests
{
    [Theory]
    [InlineData("spec.continuous.interval=30s", "do=Record"), InlineData("spec.continuous.interval=30s no-secret", "do=none")]
    [InlineData("changes=900-950", "do=none continuous.since=none"), InlineData("changes=1001-1100 busy", "currentRun=none")]
    [InlineData("changes=900-1100 files-from=1001", "do=Start:run-0910")]
    [InlineData("changes=900-1100 stored=a@08:00/Damaged,last@09:00/archived", "do=Start:run-0910")]
    [InlineData("changes=1001-1100 lastRun.result=Failed lastRun.completedAt=09:09:40 consecutiveFailures=2", "do=Start:run-0910")]
    [InlineData("changes=1001-1100 lastRun.result=Failed lastRun.completedAt=09:09:41 consecutiveFailures=2", "do=none wake=09:10:01")]
    [InlineData("recorder-failed=19", "Degraded=False/AsExpected wake=09:10:01")]
    [InlineData("recorder-failed=20", "Degraded=True/Lagging continuous.message=behind")]
    [InlineData("recorder-failed=20 store-failed=0", "Degraded=True/StoreDown")]
    public void Changes_are_followed_and_get_a_snapshot_that_they_continue(string given, string then) =>
        Situation.Check($"recording {given}", then);

    [Theory]
    [InlineData("changes=900-1100 through=09:09 unlisted", "RPOMet=True/WithinPromise wake=09:10:01")]
    [InlineData("changes=900-1100 stored=last@09:00/Unknown", "RPOMet=False/NoBackup continuous.since=09:00")]
    [InlineData("continuous.since=09:00 continuous.through=09:10", "RPOMet=True/WithinPromise")]
    [InlineData("continuous.through=09:10", "RPOMet=False/BackupTooOld")]
    public void Changes_count_for_the_recovery_point_only_behind_a_good_copy(string given, string then) =>
        Situation.Check($"recording spec.rpo=1m {given}", then);

    [Theory]
    [InlineData("""[{"from":"2026-05-01T09:01:00Z"}]""", "09:10")]
    [InlineData("""[{"from":"2026-05-01T09:01:00Z","until":"2026-05-01T09:05:00Z"}]""", "09:05")]
    public void Stored_changes_end_a_gap_in_the_history_once(string gaps, string until) => Situation.Check(
        $"recording spec.rpo=1m changes=900-1100 history.since=06:00 history.gaps={gaps}",
        $"RPOMet=True/WithinPromise history.since=06:00 history.gaps.0.until={until}");

    [Theory]
    [InlineData("stored=a@08:00,last@09:00 continuous.through=09:09:59", "continuous.since=08:00 continuous.through=09:10")]
    [InlineData("continuous.since=09:00 continuous.through=09:09", "continuous.through=09:10")]
    [InlineData("gap=08:00-08:30 known-gap=08:00-08:30 continuous.since=08:30", "events=none continuous.lastGap.until=08:30")]
    [InlineData("gap=08:00-08:31 known-gap=08:00-08:30 continuous.since=08:45", "events=ChangesMissing continuous.lastGap.until=09:00")]
    [InlineData("gap=08:01-08:30 known-gap=08:00-08:30", "events=ChangesMissing")]
    [InlineData("known-gap=07:00-07:10 continuous.since=07:00", "continuous.lastGap.until=09:00")]
    [InlineData("known-gap=07:00-07:09:59", "continuous.lastGap=none")]
    [InlineData("continuous.since=09:00 continuous.through=09:09:01", "continuous.through=09:09:01 continuous.message=none wake=09:11")]
    [InlineData("unlisted continuous.since=08:00", "continuous.since=08:00")]
    [InlineData("spec.continuous=none continuous.since=08:00", "do=StopRecording continuous=none")]
    public void Status_shows_what_can_be_restored_and_each_gap_once(string given, string then) =>
        Situation.Check($"recording changes=900-1100 {given}", then);

    [Theory]
    [InlineData("suspended changes=900-1100", "spec.suspend"), InlineData("unlisted", "reached")]
    [InlineData("changes=1001-1100", "snapshot")]
    public void Status_says_what_changes_wait_for(string given, string named) => Assert.Contains(
        named,
        EtcdBackupDecisions.Decide(Situation.Of($"recording {given}"), Situation.Time("09:10")).Status.Continuous!.Message,
        StringComparison.Ordinal);
}
