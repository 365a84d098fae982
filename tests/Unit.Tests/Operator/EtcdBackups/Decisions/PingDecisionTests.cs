namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Decisions;

public sealed class PingDecisionTests
{
    private const string FailedTwice = "lastPing.id=last lastPing.attempts=2 lastPing.result=Failed lastPing.retryAt=09:10:05";

    [Theory]
    [InlineData("lastSuccess.completedAt=08:10", "do=Ping:1"), InlineData("lastSuccess.completedAt=08:09:59", "do=none lastPing=none")]
    [InlineData("lastSuccess.verifiedAt=none", "do=none"), InlineData("lastRun.id=next lastRun.result=Failed", "do=none")]
    [InlineData("calling", "do=none lastPing=none"), InlineData("lastPing.id=last lastPing.result=Succeeded", "do=none")]
    [InlineData(FailedTwice + " lastPing.id=older", "do=Ping:1")]
    public void Each_verified_backup_is_reported_once_while_it_is_news(string given, string then) => Check(given, then);

    [Theory]
    [InlineData("called=1", "lastPing.result=Succeeded lastPing.completedAt=09:10 do=none events=none")]
    [InlineData("called=1 lastPing.id=older lastPing.attempts=4", "lastPing.id=last lastPing.attempts=1")]
    [InlineData("called=3 " + FailedTwice, "lastPing.attempts=3 lastPing.retryAt=none Degraded=False/AsExpected")]
    [InlineData("call-failed=1", "events=PingFailed lastPing.reason=Refused lastPing.message=teapot Ready=True/BackupSucceeded")]
    [InlineData("call-failed=2", "events=none Degraded=True/PingFailed says=teapot")]
    [InlineData("call-failed=2 " + FailedTwice, "lastPing.retryAt=09:10:05")]
    public void End_of_a_call_is_recorded_once_and_only_the_first_failure_warns(string given, string then) => Check(given, then);

    [Theory, InlineData(1, "09:10:10"), InlineData(2, "09:10:20"), InlineData(5, "09:12:40"), InlineData(6, "09:15")]
    public void Pause_doubles_from_ten_seconds_to_five_minutes(int attempt, string at) =>
        Check($"call-failed={attempt}", $"do=none lastPing.retryAt={at} wake={at}");

    [Theory]
    [InlineData("now=09:10:05", "do=Ping:3 says=repeated omits=late")]
    [InlineData("lastSuccess.completedAt=08:09:59", "do=none lastPing.retryAt=none Degraded=True/PingFailed says=late")]
    [InlineData("now=09:10:05 lastRun.id=next lastRun.result=Failed", "do=none lastPing.retryAt=none")]
    [InlineData("now=09:10:05 spec.ping=none", "do=none lastPing=none Degraded=False/AsExpected")]
    public void Failed_call_is_repeated_for_an_hour_unless_a_later_run_fails(string given, string then) =>
        Check($"{FailedTwice} {given}", then);

    private static void Check(string given, string then) => Situation.Check($"spec.ping.urlSecret.name=url {given}", then);
}
