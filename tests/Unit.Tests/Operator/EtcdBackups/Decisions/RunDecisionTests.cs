namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Decisions;

public sealed class RunDecisionTests
{
    [Theory]
    [InlineData("now=11:00 missedRuns=5", "do=Start:run-1100 missedRuns=6 events=BackupStarted,MissedSchedule")]
    [InlineData("now=11:10 missedRuns=5 spec.startingDeadlineSeconds=60", "do=none missedRuns=7 lastScheduleTime=11:00")]
    [InlineData("now=10:42 schedule=*_*_*_*_*", "missedRuns=101 events=BackupStarted,TooManyMissedTimes")]
    [InlineData("now=10:00 lastRun.id=run-1000", "do=none lastScheduleTime=10:00")]
    [InlineData("now=10:00 lastSuccess.id=run-1000", "do=none")]
    [InlineData("now=10:00 stored=last@09:00,run-1000@10:00", "do=none")]
    [InlineData("now=10:00 running", "do=Cancel:run currentRun=none lastScheduleTime=09:00")]
    [InlineData("now=10:00 generation=2-next", "events=GenerationChanged,BackupStarted omits=run-1000")]
    [InlineData("now=10:00 cancelled=1", "do=none")]
    [InlineData("now=10:00 spec.deletionPolicy=Delete", "do=AddFinalizer currentRun=none")]
    public void Due_run_starts_once_and_never_beside_another(string given, string then) => Situation.Check(given, then);

    [Theory]
    [InlineData("requested=10:10 suspended", "do=Start:run-101000:requested")]
    [InlineData("requested=08:55", "do=none")]
    [InlineData("requested=10:10:01", "do=none")]
    [InlineData("requested=09:59 now=10:00", "do=Start:run-1000:requested")]
    [InlineData("requested=09:05 attempt=1 currentRun.retryAt=09:11", "events=none")]
    [InlineData("requested=09:20 attempt=1 currentRun.retryAt=09:11 currentRun.id=run-092000", "events=none")]
    [InlineData("requested=09:00:01 lastRun.id=run-090001 generation=2-next", "currentRun=none events=GenerationChanged")]
    [InlineData("requested=09:20 stored=run-092000@08:50,last@09:00 generation=2-next", "currentRun=none events=GenerationChanged")]
    [InlineData("requested=09:00:02 lastRun.id=run-090001 generation=2-next", "events=GenerationChanged,BackupStarted")]
    public void Request_is_served_once(string given, string then) => Situation.Check(given, then);

    [Theory]
    [InlineData("stored= unreadable=other", "do=Start:run-0910"), InlineData("vanished=newer", "do=Start:run-0910")]
    [InlineData("other-key", "do=Start:run-0910"), InlineData("lastRun=none lastSuccess=none other-key", "do=Start:run-0910")]
    [InlineData("lastRun=none lastSuccess=none", "currentRun=none")]
    [InlineData("stored= now=09:10:30 lastRun.id=run-0910", "do=none wake=09:11 events=none")]
    [InlineData("stored= suspended snapshots.newest=09:00", "do=none events=SnapshotLost")]
    [InlineData("stored= held", "currentRun=none"), InlineData("stored= busy", "currentRun=none")]
    [InlineData("stored= archived=last", "currentRun=none"), InlineData("stored= unreadable=last", "currentRun=none")]
    public void Snapshot_is_replaced_only_if_it_is_surely_lost(string given, string then) => Situation.Check(given, then);

    [Theory]
    [InlineData("attempt=5", "currentRun.retryAt=09:10:40 wake=09:10:40 Ready=False/Interrupted")]
    [InlineData("running attempt=2", "do=Cancel:run currentRun.retryAt=none")]
    [InlineData("attempt=1 running currentRun.id=next", "do=Cancel:run")]
    [InlineData("attempt=1 failed now=09:59:49", "currentRun.retryAt=09:59:59 Degraded=True/Broken")]
    [InlineData("attempt=1 failed now=09:59:50", "currentRun=none consecutiveFailures=1 says=broken_pipe")]
    [InlineData("attempt=1 failed now=09:59:50 suspended", "currentRun.retryAt=10:00")]
    [InlineData("attempt=1 failed=finally consecutiveFailures=2", "currentRun=none consecutiveFailures=3 Failed=none Stalled=none")]
    [InlineData("attempt=1 currentRun.retryAt=09:15:01", "currentRun.retryAt=09:15 wake=09:15")]
    [InlineData("attempt=1 currentRun.retryAt=10:01 now=10:00 Ready=False/Interrupted", "do=Start:run-1000 lastRun.message=earlier")]
    [InlineData("attempt=1 currentRun.retryAt=10:01 now=10:00 Ready=False/Other", "lastRun.reason=Interrupted omits=earlier")]
    [InlineData("attempt=1 currentRun.retryAt=10:01 now=10:00 suspended", "events=none")]
    [InlineData("attempt=1 currentRun.retryAt=10:01 now=10:00 currentRun.scheduledTime=10:00", "events=none")]
    [InlineData("attempt=1 currentRun.retryAt=10:01 now=10:00:30 spec.startingDeadlineSeconds=10", "events=none")]
    public void Attempt_is_repeated_until_the_next_run_takes_over(string given, string then) => Situation.Check(given, then);

    [Theory]
    [InlineData("shown=100@09:09:55 sent=300", "currentRun.progress.totalBytes=1000")]
    [InlineData("shown=100@09:09:56 sent=300", "currentRun.progress.bytes=100")]
    [InlineData("shown=100@09:10:05 sent=300", "currentRun.progress.bytes=300")]
    [InlineData("shown=300@09:10 currentRun.progress.step=Other sent=300", "currentRun.progress.step=Transferring")]
    [InlineData("cancelled=120 Degraded=True/AttemptStuck", "events=none Degraded=True/AttemptStuck")]
    [InlineData("cancelled=120 Degraded=True/Other", "events=AttemptStuck")]
    [InlineData("shown=300@09:00 sent=300", "currentRun.progress.observedAt=09:00")]
    [InlineData("cancelled=119", "events=none wake=09:10:01")]
    public void Running_attempt_shows_progress_every_five_seconds_and_is_stuck_two_minutes_after_its_end(string given, string then) =>
        Situation.Check($"attempt=1 {given}", then);

    [Theory]
    [InlineData("now=12:10 metadata.generation=2", "plan.since=none missedRuns=2")]
    [InlineData("now=12:10 metadata.generation=3", "do=Start:run-1200 missedRuns=0")]
    [InlineData("now=12:10 metadata.generation=2 plan=none", "do=Start:run-1200 missedRuns=0")]
    [InlineData("lastScheduleTime=08:00 plan.since=09:10", "do=none")]
    [InlineData("lastScheduleTime=08:00 plan.since=09:30", "do=Start:run-0900")]
    [InlineData("lastScheduleTime=10:00", "do=none")]
    [InlineData("lastScheduleTime=none metadata.creationTimestamp=10:10", "do=none")]
    [InlineData("lastScheduleTime=none metadata.creationTimestamp=10:10:01", "do=Start:run-0900 missedRuns=0")]
    [InlineData("lastScheduleTime=12:00 metadata.creationTimestamp=09:10", "do=none")]
    public void New_schedule_or_wrong_clock_starts_one_run_at_most(string given, string then) => Situation.Check(given, then);

    [Theory]
    [InlineData("attempt=2", "do=Start:run currentRun.attempt=3"), InlineData("attempt=3", "do=none currentRun.retryAt=09:10:10")]
    [InlineData("attempt=1 no-secret", "do=none currentRun.retryAt=09:10:10")]
    [InlineData("attempt=4 currentRun.retryAt=09:10", "do=Start:run currentRun.attempt=5 currentRun.retryAt=none")]
    [InlineData("attempt=4 currentRun.retryAt=09:10 no-secret", "do=none currentRun.attempt=4 wake=09:10:30")]
    [InlineData("one-off never-ran attempt=7 failed", "currentRun.retryAt=09:15 Failed=none Reconciling=True/Broken")]
    [InlineData("one-off never-ran attempt=8 failed", "currentRun=none lastRun.attempts=8 Failed=True/Broken Complete=none")]
    public void Attempts_pause_after_three_crashes_and_a_one_off_ends_after_eight(string given, string then) =>
        Situation.Check(given, then);

    [Theory]
    [InlineData("elapsed=59", "do=none wake=09:10:01"), InlineData("elapsed=60", "do=Cancel:run")]
    [InlineData("cancelled=1 elapsed=61", "do=none")]
    public void Attempt_is_cancelled_once_at_its_deadline(string given, string then) =>
        Situation.Check($"attempt=1 spec.activeDeadlineSeconds=60 {given}", then);
}
