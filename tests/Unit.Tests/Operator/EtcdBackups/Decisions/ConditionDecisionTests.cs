using Daytwo.Operator.EtcdBackups.Decisions;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Decisions;

public sealed class ConditionDecisionTests
{
    [Theory]
    [InlineData("unchecked Ready=False/Broken", "Ready=False/Broken")]
    [InlineData("unchecked Ready=False/Broken metadata.generation=2", "Ready=Unknown/Checking")]
    [InlineData("unchecked Ready=False/Broken attempt=1 succeeded", "Ready=True/BackupSucceeded")]
    [InlineData("no-secret attempt=1 running", "Ready=True/BackupSucceeded")]
    [InlineData("no-secret one-off", "Ready=True/BackupSucceeded Stalled=none Degraded=True/SecretMissing")]
    [InlineData("no-secret one-off never-ran", "Stalled=True/SecretMissing Reconciling=none wake=09:10:30")]
    [InlineData("attempt=1 running currentRun.lastFailureReason=Broken Ready=False/Broken", "says=earlier")]
    [InlineData("attempt=1 running currentRun.lastFailureReason=Broken Ready=False/Other", "omits=earlier")]
    public void Ready_stays_as_it_was_until_this_process_knows_better(string given, string then) => Situation.Check(given, then);

    [Theory]
    [InlineData("spec.store.s3.bucket=b spec.encryption.keySecret.name=key", "Degraded=False/AsExpected")]
    [InlineData("spec.store.s3.bucket=b one-off stored=a@08:00,last@09:00", "Degraded=True/Unencrypted says=delete_last")]
    [InlineData("spec.store.s3.bucket=b one-off stored=a@08:00", "Degraded=False/AsExpected")]
    [InlineData("other-key", "Degraded=True/Unencrypted")]
    [InlineData("other-key one-off bad-generation", "Degraded=False/AsExpected")]
    [InlineData("other-key lastSuccess=none", "Degraded=False/AsExpected")]
    [InlineData("unlisted Degraded=True/Superseded", "Degraded=True/Superseded")]
    [InlineData("unlisted Degraded=True/Broken", "Degraded=False/AsExpected")]
    [InlineData("bad-generation held", "Degraded=False/AsExpected")]
    [InlineData("obstacle=EtcdUnreachable", "Degraded=False/AsExpected wake=09:15")]
    [InlineData("other-etcd", "ownership.otherEtcd=true ownership.generation=1-first")]
    [InlineData("generation=2-next", "events=GenerationChanged ownership.generation=2-next")]
    [InlineData("generation=2-next ownership.generation=2-next", "events=none")]
    public void Plain_text_and_doubt_about_the_owner_are_reported(string given, string then) => Situation.Check(given, then);

    [Theory]
    [InlineData("spec.rpo=10m", "RPOMet=True/WithinPromise wake=09:10:01 says=10_min history.since=09:10 history.gaps=none")]
    [InlineData("spec.rpo=1m unreachable", "RPOMet=False/BackupTooOld history.gaps.0.reason=Unreachable says=1_min")]
    [InlineData("schedule=0_9_*_*_1-5 history.since=06:00", "says=144_h history.since=06:00")]
    [InlineData("never-ran spec.rpo=220m", "RPOMet=Unknown/AwaitingFirstRun wake=09:10:01")]
    [InlineData("never-ran spec.rpo=1h plan.since=09:00", "RPOMet=False/NoBackup history.gaps.0.from=06:30 says=1_h")]
    [InlineData("stored=a@08:00/foreign,last@09:00/Unknown", "RPOMet=False/NoBackup")]
    [InlineData("stored=last@09:00/Unknown spec.verification=None", "RPOMet=True/WithinPromise")]
    [InlineData("stored=a@05:00,last@09:00/Damaged spec.verification=None stale", "RPOMet=False/BackupTooOld")]
    [InlineData("stored= suspended", "RPOMet=False/NoBackup")]
    [InlineData("unlisted lastSuccess.verifiedAt=none", "RPOMet=False/NoBackup")]
    [InlineData("unlisted lastSuccess.verifiedAt=none spec.verification=None", "RPOMet=True/WithinPromise")]
    [InlineData("stored=a@06:00,last@10:10", "RPOMet=True/WithinPromise")]
    [InlineData("stored=a@10:11,last@12:00", "RPOMet=Unknown/ClockSkewed wake=09:11")]
    [InlineData("spec.rpo=90m", "says=90_min says=spec.rpo"), InlineData("spec.rpo=30s", "says=30_s history.gaps.0.reason=none")]
    [InlineData("schedule=0_9-17_*_*_*", "says=32_h omits=spec.rpo"), InlineData("one-off RPOMet=True/WithinPromise", "RPOMet=none")]
    [InlineData("schedule=0_9-17_*_*_* stored=last@17:00 now=19:01", "RPOMet=True/WithinPromise says=32_h")]
    [InlineData("schedule=*/5_9-17_*_*_* stored=last@17:55 now=23:00", "RPOMet=True/WithinPromise")]
    [InlineData("stored=last@06:00 plan.since=07:10", "RPOMet=Unknown/AwaitingFirstRun says=changed")]
    [InlineData("never-ran plan.since=05:00 now=07:30", "RPOMet=Unknown/AwaitingFirstRun omits=changed")]
    [InlineData("stored=a@06:00 stale", "RPOMet=True/WithinPromise")]
    [InlineData("""spec.rpo=1m unreachable history.gaps=[{"from":"2026-05-01T09:01:00Z","reason":"A"}]""", "history.gaps.0.reason=A")]
    [InlineData("""spec.rpo=1m unreachable history.gaps=[{"from":"2026-05-01T09:01:00Z"}]""", "history.gaps.0.reason=Unreachable")]
    public void Recovery_point_is_that_of_the_newest_good_copy(string given, string then) => Situation.Check(given, then);

    [Theory]
    [InlineData("never-ran", false), InlineData("never-ran spec.insecureUnencrypted=true", true)]
    [InlineData("never-ran spec.store.s3.bucket=b", true), InlineData("", true)]
    public void Only_a_new_backup_for_a_directory_may_not_add_plain_snapshots(string given, bool may) =>
        Assert.Equal(may, EncryptionDecisions.MayBePlain(Situation.Of(given).Object));

    [Fact]
    public void New_gap_begins_after_the_last_and_displaces_the_oldest_of_fifty()
    {
        var gaps = Enumerable.Range(10, 50).Select(i => $$"""{"from":"2026-05-01T08:{{i}}:00Z","until":"2026-05-01T08:{{i}}:30Z"}""");
        Situation.Check(
            $"stored=last@07:00 history.gaps=[{string.Join(',', gaps)}] spec.rpo=1h",
            "history.since=08:10:30 history.gaps.0.from=08:11 history.gaps.49.from=08:59:30");
    }

    /// <summary>The IANA database has dropped US/Pacific-New, so no machine knows it.</summary>
    [Theory]
    [InlineData("US/Pacific-New", "says=US/Pacific-New says=America/Los Ready=True/BackupSucceeded")]
    [InlineData("Europe/Berlin", "omits=Berlin"), InlineData("Etc/UTC", "omits=UTC"), InlineData("none", "omits=zone")]
    public void Time_zone_is_mentioned_only_if_another_name_stands_in_for_it(string zone, string then) =>
        Situation.Check($"spec.timeZone={zone} plan.timeZone={zone}", then);

    [Theory, InlineData(1024, 1024, ""), InlineData(1025, 1023, "…")]
    public void Message_of_a_condition_is_cut_to_1024_characters(int length, int kept, string mark)
    {
        var seen = Situation.Of($"lastRun.result=Failed lastRun.message={new string('x', length)}");

        var conditions = EtcdBackupDecisions.Decide(seen, Situation.Time("09:10")).Status.Conditions!;

        Assert.Equal(new string('x', kept) + mark, conditions.Single(one => one.Type == "Ready").Message);
    }
}
