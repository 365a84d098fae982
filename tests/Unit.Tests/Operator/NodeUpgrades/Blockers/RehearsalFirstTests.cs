using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.NodeUpgrades;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers.Given;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

public sealed class RehearsalFirstTests
{
    private const string Rehearses = "rehearse c0", Begins = "upgrade c0", Blocked = "blocked by Helm";
    private const string Found = "result: {findings: [{name: Known}, {name: Helm}]}";

    private static readonly HostTaskSpec Order = new() { Rehearse = new() { Version = "v1.36.3", Source = new() { Snapshot = "new" } } };
    private static readonly EtcdBackup InS3 = ModelBackup.Fresh(Now).With("spec: {store: {s3: {}}}, status: {lastSuccess: {id: new}}");

    [Theory]
    [InlineData("result: {}, completedAt: T-24h", Begins), InlineData("result: {}, completedAt: T-24h1s", Rehearses)]
    [InlineData("result: {}, completedAt: T-48h, snapshot: new", Begins), InlineData("result: {}, version: v1.36.2", Rehearses)]
    [InlineData("result: {}, completedAt: T-48h", Begins, null, "startedAt: T")]
    [InlineData("result: {findings: [{name: Known}]}, generation: 0", Begins), InlineData(Found + ", generation: 0", Rehearses)]
    [InlineData(Found + ", completedAt: T-14m59s", Blocked, 30), InlineData(Found + ", completedAt: T-15m", Rehearses)]
    [InlineData(Found + ", completedAt: T-2h, snapshot: new", Blocked, 30), InlineData("completedAt: T-14m59s", "wait", 1)]
    [InlineData("completedAt: T-15m, snapshot: new", Rehearses), InlineData("interruptions: 2, completedAt: T-50s", "wait", 10)]
    [InlineData("interruptions: 2, completedAt: T-1m", Rehearses), InlineData("interruptions: 3, completedAt: T-9h", "wait")]
    public void Apiservers_wait_for_a_current_rehearsal_that_has_passed(string last, string next, int? wake = null, string status = "")
    {
        var seen = After(last, status);

        Assert.Equal((next, wake), (seen.Next(), (int?)(UpgradeDecisions.Decide(seen, Now).WakeAt - Now)?.TotalSeconds));
    }

    [Theory]
    [InlineData("c0; c1", Rehearses), InlineData("c0=1.36.3; c1", "rehearse c1"), InlineData("c0=1.36.3 kube-scheduler=1.35.4", Begins)]
    public void Machine_whose_apiserver_would_change_rehearses(string machines, string next) =>
        Assert.Equal(next, (Seen("rehearse: true", machines) with { Backups = [InS3] }).Next());

    [Fact]
    public void Upgrade_waits_without_a_snapshot_in_S3() => Assert.Equal("wait", Seen("rehearse: true").Next());

    [Fact]
    public void Rehearsal_that_runs_is_awaited_although_the_spec_no_longer_asks_for_it() => Assert.Equal(
        "Rehearsing", $"{Seen(status: "phase: Rehearsing").WithTask("c0", Order, "state: Running").Decided().Phase}");

    [Fact]
    public void Finding_names_the_snapshot_that_has_it() =>
        Assert.Contains("s-17", After(Found + ", snapshot: s-17").Message(), StringComparison.Ordinal);

    [Theory, InlineData(null, "BackUp"), InlineData("", "wait"), InlineData("lastSuccess: {}", Rehearses)]
    [InlineData("conditions: [{type: Failed, status: 'True'}]", "wait")]
    public void Each_release_of_a_route_is_rehearsed_after_a_backup_of_its_own(string? own, string next)
    {
        var seen = Seen("rehearse: true, version: v1.37.1, via: [v1.36.3]", status: "target: v1.36.3, migratedFor: v1.36.3");
        var taken = new EtcdBackup().With($"metadata: {{name: next-05011200-{(own is null ? 35 : 36)}}}, status: {{{own}}}");

        Assert.Equal(next, (seen with { Backups = [InS3, taken] }).Next());
    }

    [Theory]
    [InlineData("status: {lastSuccess: {member: m0}}", "new"), InlineData("status: {lastSuccess: {member: events}}", "older")]
    [InlineData("status: {lastSuccess: {member: m0, id: null}}", "older")]
    [InlineData("status: {lastSuccess: {member: m0}}, spec: {store: {s3: null}}", "older")]
    public void Newest_snapshot_in_S3_of_the_own_etcd_is_rehearsed(string newer, string chosen)
    {
        EtcdBackup[] backups = [InS3.With("status: {lastSuccess: {id: older, member: m0, startedAt: T-5m}}"), InS3.With(newer)];
        var seen = Seen("rehearse: true", "c0 etcd=3.6.16 --name=m0") with { Backups = backups };

        Assert.Equal(chosen, Assert.IsType<UpgradeEffect.Rehearse>(Assert.Single(seen.Effects())).Backup.Status.LastSuccess!.Id);
    }

    [Theory, InlineData("completedAt: T-5m", 3), InlineData("completedAt: T-4m", 2), InlineData("generation: 0", 1)]
    public void Interruption_is_counted_once_and_anew_for_each_spec(string last, int count)
    {
        const string Ended = "state: Failed, message: cut, conditions: [{reason: Interrupted}]";

        var done = After($"interruptions: 2, {last}").WithTask("c0", Order, Ended).Decided().Rehearsal!;

        Assert.Equal((count, "cut", "new", 1), (done.Interruptions, done.Error, done.Snapshot, done.Generation));
    }

    [Theory]
    [InlineData(Found, "Rehearsing", true), InlineData("error: lost", "Rehearsing", true), InlineData("result: {}", "Rehearsing", false)]
    [InlineData(Found, "Workers", false)]
    public void Rehearsal_has_failed_while_the_upgrade_waits_for_a_better_one(string last, string phase, bool hasFailed)
    {
        var upgrade = After(last, $"phase: {phase}").Upgrade;

        Assert.Equal(hasFailed, RehearsalGate.HasFailed(upgrade.Spec, upgrade.Status));
    }

    [Theory]
    [InlineData("result: {objects: 417, findings: [{name: A}, {name: B}]}", "v1.36.3.*417.*old.*c7.* 2$")]
    [InlineData("result: {objects: 417}", " 0$"), InlineData("error: no-space", "v1.36.3.*c7.*no-space")]
    public void Rehearsal_is_described_by_its_numbers_or_its_error(string last, string values) =>
        Assert.Matches(values, RehearsalGate.Describe(After($"host: c7, {last}").Upgrade.Status.Rehearsal!));

    [Theory, InlineData("", ""), InlineData("notRehearsed: [a, b]", "a b"), InlineData("notRehearsed: [a], warnings: [c]", "a c")]
    public void Remarks_are_what_was_left_out_and_the_warnings(string result, string named) => Assert.Equal(
        named, string.Join(' ', RehearsalGate.Remarks(new RehearsalResult().With(result)).Select(line => line.Split(' ')[^1])));

    [Theory, InlineData("error: lost", "2026-05-01T12:15:00Z"), InlineData("interruptions: 17", " 17 ")]
    public void Failed_rehearsal_tells_when_it_is_repeated_or_how_often_it_was(string last, string named) =>
        Assert.Contains(named, After(last).Message(), StringComparison.Ordinal);

    [Fact]
    public void Rehearsal_with_a_result_is_recorded_without_an_error()
    {
        var seen = After("error: lost").WithTask("c0", Order, "state: Succeeded, message: done, rehearsal: {objects: 417}");

        var done = seen.Decided().Rehearsal!;

        Assert.Equal(("v1.36.3", "c0", Now, 417, null), (done.Version, done.Host, done.CompletedAt, done.Result?.Objects, done.Error));
    }

    [Theory, InlineData("rehearse: false"), InlineData("version: v1.36.4")]
    public void Finding_blocks_only_the_release_that_is_to_be_rehearsed(string spec)
    {
        var seen = After(Found);

        Assert.Null((seen with { Upgrade = seen.Upgrade.With($"spec: {{{spec}}}") }).Decided().Blockers);
    }

    private static UpgradeSeen After(string last, string status = "")
    {
        var seen = Seen("rehearse: true, acknowledge: [Known]", status: status) with { Backups = [InS3] };
        return seen.With(seen.Upgrade.Status.With("rehearsal: {version: v1.36.3, snapshot: old, generation: 1, completedAt: T}")
            .With($"rehearsal: {{{last}}}"));
    }
}
