using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Operator.NodeUpgrades;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers.Given;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

public sealed class SnapshotFirstTests
{
    private const string Begins = "upgrade c0", Blocked = "blocked by Backup", Patches = "system: {updates: Security}";
    private const string Unready = "conditions: [{type: Ready, status: 'False', message: no-bucket}]";
    private const string Failed = "conditions: [{type: Failed, status: 'True'}]";

    private static readonly EtcdBackup Nightly = new() { Metadata = new() { Name = "nightly" }, Spec = new() { Schedule = "@daily" } };

    [Theory]
    [InlineData("lastSuccess: {startedAt: T-59m59s}", Begins), InlineData("lastSuccess: {startedAt: T-1h}", "RequestRun")]
    [InlineData("lastSuccess: {startedAt: T+30s}", Begins), InlineData("lastSuccess: {startedAt: T+31s}", "RequestRun")]
    [InlineData("lastSuccess: {verifiedAt: null}", "RequestRun"), InlineData("ownership: {otherEtcd: true}", "BackUp")]
    [InlineData("ownership: {otherEtcd: false}", Begins), InlineData("snapshots: {observedAt: T-9m, verified: 0}", Begins)]
    [InlineData("snapshots: {verified: 0}", "RequestRun"), InlineData("snapshots: {newest: T-1h}", "RequestRun")]
    [InlineData("snapshots: {damaged: 1}", "BackUp"), InlineData("snapshots: {damaged: 1}", Begins, "schedule: null")]
    [InlineData("lastSuccess: null", "BackUp", "verification: None"), InlineData("lastSuccess: null", "BackUp", "schedule: null")]
    public void Snapshot_counts_if_it_is_verified_recent_and_still_in_the_store(string status, string next, string spec = "")
    {
        var backup = Nightly.With("status: {lastSuccess: {startedAt: T-10m, verifiedAt: T-9m}}")
            .With("status: {snapshots: {observedAt: T, verified: 1, damaged: 0, newest: T-10m}}");
        var empty = Nightly.With("metadata: {name: once}, spec: {schedule: null}");

        Assert.Equal(next, (Seen() with { Backups = [empty, backup.With($"spec: {{{spec}}}, status: {{{status}}}")] }).Next());
    }

    [Theory]
    [InlineData("T-1h", "", "RequestRun"), InlineData("T-5m", "lastRun: {startedAt: T-6m, result: Failed}", "wait", "nightly")]
    [InlineData("T-5m", "currentRun: {startedAt: T-5m}", "wait"), InlineData("T-5m", Unready, "wait", "no-bucket")]
    [InlineData("T-5m", "currentRun: {startedAt: T-4m, retryAt: T}, lastRun: {startedAt: T-2h}", Blocked)]
    [InlineData("T-5m", "lastRun: {startedAt: T-5m, result: Failed, message: no-space}", Blocked, "no-space")]
    [InlineData("T-5m", "lastRun: {startedAt: T-5m, result: Failed, message: no-space}, " + Unready, Blocked, "no-bucket")]
    [InlineData("T-2h", "lastRun: {startedAt: T+30s}", "RequestRun"), InlineData("T-2h", "lastRun: {startedAt: T+31s}", "BackUp")]
    public void Requested_run_is_awaited_and_blocks_when_it_brings_no_snapshot(string asked, string status, string next, string named = "")
    {
        var seen = Seen() with { Backups = [Asked(asked).With($"status: {{{status}}}")] };

        Assert.Equal(next, seen.Next());
        Assert.Contains(named, seen.Message(), StringComparison.Ordinal);
        Assert.Equal(next == "wait", UpgradeDecisions.Decide(seen, Now).WakeAt == Now.AddMinutes(1));
    }

    [Theory]
    [InlineData("", "", "a"), InlineData("metadata: {deletionTimestamp: T}", "", "b"), InlineData("spec: {suspend: true}", "", "b")]
    [InlineData("spec: {schedule: null}", $"status: {{{Unready}}}", "b")]
    [InlineData($"status: {{{Unready}}}", "spec: {suspend: true}", "b")]
    public void Scheduled_backup_that_works_is_asked_first(string a, string b, string chosen)
    {
        var seen = Seen() with { Backups = [Nightly.With("metadata: {name: b}").With(b), Nightly.With("metadata: {name: a}").With(a)] };

        Assert.Equal(chosen, Assert.IsType<UpgradeEffect.RequestRun>(Assert.Single(seen.Effects())).Backup.Metadata.Name);
    }

    [Theory]
    [InlineData("T-2h", "", "wait"), InlineData("T-2h", Unready, "BackUp"), InlineData("T-59m", Unready, "wait")]
    [InlineData("T-59m", Failed, Blocked), InlineData("T-1h", Failed, "BackUp"), InlineData("T-5m", "lastSuccess: {}", Blocked)]
    [InlineData("T-5m", "conditions: [{type: Failed, status: 'False'}, {type: Ready, status: 'True'}]", "wait")]
    public void Newest_one_off_of_the_upgrade_is_replaced_only_when_it_is_old_and_not_at_work(string created, string status, string next)
    {
        EtcdBackup[] backups = [OneOff("next", "T-9h", Failed), OneOff("next", created, status), OneOff("other", "T", "")];

        Assert.Equal(next, (Seen() with { Backups = backups }).Next());

        static EtcdBackup OneOff(string upgrade, string at, string status) => new EtcdBackup()
            .With($"metadata: {{creationTimestamp: {at}, labels: {{{Kinds.UpgradeAnnotation}: {upgrade}}}}}, status: {{{status}}}");
    }

    [Theory]
    [InlineData("acknowledge: [Other]", "c0", "", Blocked), InlineData("acknowledge: [Backup]", "c0", "", Begins)]
    [InlineData("version: v1.35.3, maxBackupAge: 1h", "c0; w0", "", Begins), InlineData("", "c0; c1=1.36.3", "", Begins)]
    [InlineData("etcd: v3.6.16", "c0=1.36.3 etcd=3.6.15", "", Blocked), InlineData("etcd: v3.6.14", "c0 etcd=3.6.15", "", Blocked)]
    [InlineData("etcd: v3.6.16", "c0 etcd=3.6.15; c1 etcd=3.6.16", "", Begins)]
    [InlineData("", "c0", "begunFor: v1.36.3, phase: Workers", Begins), InlineData("", "c0", "begunFor: '', startedAt: T", Blocked)]
    [InlineData("", "c0", "startedAt: T", Begins), InlineData("", "c0", "startedAt: T, completedAt: T", Blocked)]
    [InlineData("", "c0", "begunFor: v1.36.2, phase: ControlPlane", Begins)]
    [InlineData("", "c0", "begunFor: v1.35.4, phase: Workers", Blocked), InlineData("", "c0", "begunFor: v1.35.4, phase: Servers", Blocked)]
    [InlineData("", "c0", "begunFor: v1.35.4, completedAt: T", Blocked)]
    [InlineData("etcd: v3.6.16", "c0", "begunFor: v1.36.3, phase: Workers", Blocked), InlineData("", "c0=1.36.3; w0", "", "cordon w0")]
    [InlineData("maxBackupAge: 1h", "c0=1.36.3; w0", "", Blocked)]
    [InlineData("maxBackupAge: 1h", "c0=1.36.3; w0", "begunFor: '', startedAt: T", "cordon w0")]
    [InlineData("maxBackupAge: 1h", "c0=1.36.3", "", "complete")]
    public void Only_an_upgrade_that_begins_to_go_forward_needs_a_snapshot(string spec, string machines, string status, string next) =>
        Assert.Equal(next, (Seen(spec, machines, status) with { Backups = [] }).Next());

    [Theory]
    [InlineData(Patches, true), InlineData("repeat: true, reboot: IfRequired", true), InlineData(Patches, false, "T-14m59s")]
    [InlineData("repeat: true", false), InlineData("reboot: Always", false), InlineData(Patches + ", trial: 1h", false)]
    [InlineData(Patches + ", via: [v1.36.3], version: v1.37.1", false), InlineData(Patches + ", version: v1.37.1", false)]
    [InlineData(Patches + ", acknowledge: [Backup]", false), InlineData(Patches + ", version: v1.35.4, maxBackupAge: 1h", false)]
    public void Patches_go_ahead_of_a_release_whose_snapshot_takes_15_minutes(string spec, bool isPostponed, string asked = "T-15m") =>
        Assert.Equal(isPostponed, (Seen(spec, "c0; w0=1.35.1") with { Backups = [Asked(asked)] }).Decided().Postponed is not null);

    [Theory, InlineData("startedAt: T", "why"), InlineData("startedAt: T, othersDoneAt: T", null), InlineData("startedAt: null", null)]
    public void Late_snapshot_does_not_interrupt_the_patches_that_have_begun_without_it(string status, string? postponed) =>
        Assert.Equal(postponed, Seen(Patches, status: $"postponed: why, begunFor: '', {status}").Decided().Postponed);

    [Fact]
    public void Copy_of_a_suspended_backup_runs() => Assert.False(BackupGate.Once(Nightly.Spec with { Suspend = true }).Suspend);

    [Fact]
    public void Copy_is_verified_and_neither_prunes_nor_has_a_schedule()
    {
        var kept = new EtcdBackup().With("spec: {store: {s3: {bucket: b}}, encryption: {}, activeDeadlineSeconds: 99}").Spec;
        var scheduled = kept.With("schedule: '@daily', timeZone: UTC, jitter: 1m, startingDeadlineSeconds: 9, retention: {}, rpo: 1h");

        Assert.Equivalent(kept.With("verification: Stored"), BackupGate.Once(scheduled.With("verification: None")), strict: true);
        Assert.All(
            Enum.GetValues<BackupVerification>().Except([BackupVerification.None]),
            level => Assert.Equal(level, BackupGate.Once(scheduled with { Verification = level }).Verification));
    }

    [Theory]
    [InlineData("", "v1.36.3"), InlineData("etcd: v3.6.16", "v1.36.3 etcd v3.6.16")]
    [InlineData("version: '', etcd: v3.6.16", "etcd v3.6.16")]
    public void Upgrade_is_noted_as_begun_for_all_its_releases(string spec, string releases) =>
        Assert.Equal(releases, BackupGate.Releases(Seen(spec).Upgrade.Spec));

    [Fact]
    public void Patches_that_go_ahead_take_no_release_along()
    {
        var seen = Seen(Patches + ", etcd: v3.6.16, coreDNS: v1.13.2, rehearse: true, maxBackupAge: 1h", "c0 etcd=3.6.15; w0");

        var rest = BackupGate.Postponing(seen with { Backups = [] }, Now);

        Assert.Equivalent(Seen(Patches + ", version: ''").Upgrade.Spec, rest.Upgrade.Spec, strict: true);
        Assert.Contains("spec.acknowledge", rest.Postponed, StringComparison.Ordinal);
    }

    private static EtcdBackup Asked(string at) => Nightly.With($"metadata: {{annotations: {{{Kinds.RunAnnotation}: {at}}}}}");
}
