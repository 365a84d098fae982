using Daytwo.Backup.Pruning;
using Daytwo.Crds.Backups;
using Daytwo.Operator.EtcdBackups.Decisions;

namespace Daytwo.Unit.Tests.Operator.EtcdBackups.Decisions;

public sealed class StoreDecisionTests
{
    [Theory]
    [InlineData("age=3599", "do=none wake=09:10:01"), InlineData("age=3600", "do=RefreshInventory")]
    [InlineData("age=300 bad-generation", "do=RefreshInventory Degraded=True/GenerationUnreadable omits=take-over")]
    [InlineData("new-key", "do=RefreshInventory"), InlineData("new-key attempt=1 running", "do=none")]
    [InlineData("take-over", "do=RefreshInventory"), InlineData("just-held", "do=RefreshInventory wake=09:11")]
    [InlineData("stale busy store-failed=99", "do=none Degraded=True/StoreDown")]
    [InlineData("stored=a@07:00/Damaged,last@09:00/Unknown unreadable=x", "snapshots.verified=0 snapshots.damaged=2 says=snapshots/x/")]
    [InlineData("stored=a@07:00,last@09:00", "snapshots.storedBytes=2048 snapshots.oldest=07:00 snapshots.newest=09:00")]
    [InlineData("stale store-failed=19", "do=none wake=09:10:01"), InlineData("stale store-failed=20", "do=RefreshInventory")]
    [InlineData("age=299 unreadable=x", "do=none wake=09:10:01"), InlineData("age=300 unreadable=x", "do=RefreshInventory")]
    [InlineData("stored=torn@07:00/Damaged,last@09:00", "events=SnapshotsUnreadable says=torn")]
    [InlineData("stored=torn@07:00/Damaged,last@09:00 snapshots.damaged=1", "events=none Degraded=True/SnapshotsUnreadable")]
    public void Store_is_listed_when_due_and_summed_up(string given, string then) => Situation.Check(given, then);

    [Theory]
    [InlineData("mirror=status.digests.stored@other", "do=UpsertSnapshot")]
    [InlineData("mirror=status.verifiedAt@08:00", "do=UpsertSnapshot")]
    [InlineData("mirror=status.verifiedAt@08:00 mirror=metadata.deletionTimestamp@09:00", "do=none")]
    [InlineData("stored=last@09:00/Damaged mirrored=last@09:00/Unknown", "do=UpsertSnapshot")]
    [InlineData("mirrored=last@09:00/archived", "do=UpsertSnapshot")]
    [InlineData("stored=last@09:00/locked mirrored=last@09:00", "do=UpsertSnapshot")]
    [InlineData("mirrored=last@09:00/locked", "do=none")]
    [InlineData("mirrored=last@09:00,a@09:05 mirror=metadata.deletionTimestamp@09:06", "do=none")]
    [InlineData("mirrored=a@08:00,last@09:00 archived=a", "do=UpsertSnapshot")]
    [InlineData("mirrored=a@08:00/archived,last@09:00 archived=a", "do=none")]
    public void EtcdSnapshot_follows_its_copy(string given, string then) => Situation.Check(given, then);

    [Theory]
    [InlineData("attempt=1 running", "do=none"), InlineData("lastSuccess=none", "do=none")]
    [InlineData("consecutiveFailures=1", "do=none"), InlineData("one-off", "do=none")]
    [InlineData("spec.timeZone=No/Where", "do=none")]
    [InlineData("mirror=metadata.creationTimestamp@08:00", "do=Delete:b,a")]
    [InlineData("mirror=metadata.creationTimestamp@07:59:59", "do=none Degraded=True/ClockSkewed")]
    [InlineData("mirror=metadata.creationTimestamp@08:00 lastSuccess.snapshot=none", "do=Delete:b,a")]
    [InlineData("mirror=metadata.creationTimestamp@07:00 lastSuccess.snapshot=b", "do=Delete:b,a")]
    [InlineData("stored=a@07:00,last@10:10 mirror=metadata.creationTimestamp@09:00", "do=none Degraded=True/ClockSkewed")]
    [InlineData("stamped=a@05:00 stamped=last@08:00", "do=Delete:b,a")]
    [InlineData("stamped=b@06:59:59 lastSuccess.snapshot=none", "do=none Degraded=True/ClockSkewed says=_b_")]
    [InlineData("stored=a@07:00,last@10:10:01 stamped=last@09:00", "Degraded=False/AsExpected")]
    [InlineData("consecutiveFailures=0", "do=Delete:b,a"), InlineData("held", "do=none Degraded=True/ClusterRestored")]
    [InlineData("spec.retention=none held", "do=none Degraded=False/AsExpected"), InlineData("obstacle=Forbidden", "do=none")]
    [InlineData("now=10:00 no-secret", "do=none"), InlineData("mirrored=last@09:00 held", "do=UpsertSnapshot Degraded=False/AsExpected")]
    public void Pruning_waits_for_a_good_run_and_for_clocks_that_agree(string given, string then) =>
        Situation.Check($"prunable {given}", then);

    [Theory]
    [InlineData("age=60", "do=Delete:last Reconciling=True/Deleting"), InlineData("age=61", "do=RefreshInventory")]
    [InlineData("held", "do=none Degraded=True/ClusterRestored wake=09:11")]
    [InlineData("obstacle=Forbidden age=20 metadata.deletionTimestamp=09:05:01", "do=none wake=09:10:41")]
    [InlineData("obstacle=Forbidden metadata.deletionTimestamp=09:05", "do=RemoveFinalizer events=CopiesLeft says=no_entry")]
    [InlineData("stored=last@09:00/requested", "do=RemoveFinalizer says=backup_now")]
    [InlineData("stored=last@09:00/requested one-off", "do=Delete:last")]
    [InlineData("stored=last@09:00/foreign", "do=RemoveFinalizer events=none")]
    [InlineData("cancelled=120", "do=none Degraded=True/AttemptStuck")]
    [InlineData("recording metadata.finalizers=none RPOMet=True/WithinPromise", "do=StopRecording RPOMet=none")]
    [InlineData("stale", "do=RefreshInventory"), InlineData("busy", "do=none"), InlineData("no-secret", "do=none says=Retain")]
    [InlineData("running", "do=Cancel:run"), InlineData("recording running", "do=StopRecording")]
    [InlineData("spec.deletionPolicy=Retain held no-secret", "do=RemoveFinalizer")]
    [InlineData("stored= files-from=1001", "do=DeleteChanges"), InlineData("metadata.finalizers=none", "do=none Ready=False/Deleting")]
    public void Deleted_backup_takes_along_only_what_a_fresh_listing_allows(string given, string then) =>
        Situation.Check($"deleted {given}", then);

    [Theory]
    [InlineData("held"), InlineData("mirror=metadata.creationTimestamp@07:00")]
    public void Nothing_is_planned_to_go_after_a_restore_or_by_a_wrong_clock(string given) =>
        Assert.Null(PruneDecisions.Plan(Situation.Of(given), Situation.Time("09:10")));

    [Theory]
    [InlineData("", null), InlineData("recording", 2)]
    [InlineData("spec.continuous.interval=10s", 7 * 24)]
    public void Changes_are_kept_for_a_week_unless_the_spec_says_otherwise(string given, int? hours) => Assert.Equal(
        new ChangesPolicy(hours * TimeSpan.FromHours(1), IsWritten: hours is not null),
        ((DeletionGoal.Thin)PruneDecisions.Goal(Situation.Of(given).Object.Spec)).Changes);

    [Fact]
    public void Each_rule_of_the_spec_reaches_the_policy()
    {
        var retention = new RetentionSpec { KeepLast = 1, KeepHourly = 2, KeepDaily = 3, KeepWeekly = 4, KeepMonthly = 5 };
        var got = ((DeletionGoal.Thin)PruneDecisions.Goal(new() { Retention = retention, TimeZone = "Asia/Tokyo" })).Policy;
        Assert.Equal((1, 2, 3, 4, 5, "Asia/Tokyo"), (got.Last, got.Hourly, got.Daily, got.Weekly, got.Monthly, got.TimeZone.Id));
    }

    [Theory]
    [InlineData("Verified", "Verified=True Ready=True"), InlineData("Unknown", "Verified=Unknown Ready=True")]
    [InlineData("Damaged", "Verified=False Ready=False Stalled=True")]
    [InlineData("Untrusted", "Verified=False Ready=False Stalled=True")]
    [InlineData("archived", "Verified=True Ready=False Stalled=True")]
    public void EtcdSnapshot_is_ready_only_if_its_copy_can_be_restored(string trait, string conditions) => Assert.Equivalent(
        conditions.Split(' '), Situation.Of($"stored=a@09:00/{trait}").Snapshots[0].Status.Conditions!.Select(c => $"{c.Type}={c.Status}"));
}
