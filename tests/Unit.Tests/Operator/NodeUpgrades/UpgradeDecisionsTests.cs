using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades;

public sealed class UpgradeDecisionsTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly string[] AllDone = ["c0 1.36.3", "c1 1.36.3", "c2 1.36.3", "w0 1.36.3", "w1 1.36.3"];

    /// <summary>Told as a story: each step sees what the one before has changed.</summary>
    [Fact]
    public void Apiservers_come_first_then_their_companions_then_workers_one_after_the_other()
    {
        var cluster = new Cluster("1.35.4", 3, 2);

        var story = cluster.Run();

        Assert.Equal(
            [
                "c0 kube-apiserver", "c1 kube-apiserver", "c2 kube-apiserver",
                "c0 kube-controller-manager", "c0 kube-scheduler", "c1 kube-controller-manager", "c1 kube-scheduler",
                "c2 kube-controller-manager", "c2 kube-scheduler",
                "cordon w0", "evict w0 default/w0-pod", "w0 kubelet", "w0 kube-proxy", "uncordon w0",
                "cordon w1", "evict w1 default/w1-pod", "w1 kubelet", "w1 kube-proxy", "uncordon w1",
            ],
            story);
        Assert.Equal(("True", UpgradePhase.Complete, 5, 5), (cluster.Condition("Complete"), cluster.Status.Phase, cluster.Status.Hosts, cluster.Status.Upgraded));
        Assert.Equal(AllDone, cluster.Versions);
    }

    [Fact]
    public void As_many_workers_are_away_as_the_owner_allows()
    {
        var cluster = new Cluster("1.35.4", 1, 6) { Spec = new NodeUpgradeSpec { Version = "v1.36.3", MaxUnavailable = new NumberOrPercent(50, true) } };

        cluster.Run();

        Assert.Equal(3, cluster.MostCordoned);
        Assert.Equal("True", cluster.Condition("Complete"));
    }

    [Theory]
    [InlineData(1, "w0 w1 w2 w3 w4 w5 w6")]
    [InlineData(3, "w0 w3 w6 w1 w4 w2 w5")]
    public void Workers_that_are_away_together_are_not_neighbours(int atOnce, string order)
    {
        var cluster = new Cluster("1.35.4", 1, 7) { Spec = new NodeUpgradeSpec { Version = "v1.36.3", MaxUnavailable = new(atOnce) } };

        var cordoned = cluster.Run().Select(step => step.Split(' ')).Where(words => words[0] == "cordon").Select(words => words[1]);

        Assert.Equal(order, string.Join(' ', cordoned));
    }

    [Fact]
    public void Canaries_come_first_and_the_others_wait()
    {
        var spec = new NodeUpgradeSpec { Version = "v1.36.3", Canary = new CanarySpec { Hosts = ["w2"], Soak = TimeSpan.FromHours(1) } };
        var cluster = new Cluster("1.35.4", 1, 3) { Spec = spec };

        var before = cluster.Run();
        var message = cluster.Message;
        cluster.Wait(TimeSpan.FromHours(1));
        var after = cluster.Run();

        Assert.Equal(["cordon w2", "uncordon w2"], before.Where(step => step.Contains("cordon", StringComparison.Ordinal)));
        Assert.Contains("w2 runs the release, and the other workers start at 2026-05-01T13:", message, StringComparison.Ordinal);
        Assert.Equal("cordon w0", after[0]);
        Assert.Equal("True", cluster.Condition("Complete"));
    }

    [Fact]
    public void Some_worker_is_always_left_and_pods_of_the_only_one_stay()
    {
        var two = new Cluster("1.35.4", 1, 2) { Spec = new NodeUpgradeSpec { Version = "v1.36.3", MaxUnavailable = new NumberOrPercent(100, true) } };
        var one = new Cluster("1.35.4", 1, 1);

        two.Run();

        Assert.Equal(1, two.MostCordoned);
        Assert.Equal(["cordon w0", "w0 kubelet", "w0 kube-proxy", "uncordon w0"], one.Run().Skip(3));
    }

    [Theory]
    [InlineData(false, 1), InlineData(true, 1), InlineData(false, 5), InlineData(true, 5)]
    public void Nodes_that_are_closed_to_pods_are_no_place_to_go(bool isTainted, int atOnce)
    {
        var closed = isTainted
            ? new NodeSpec { Taints = [new Taint { Key = "node-role.kubernetes.io/control-plane", Effect = "NoSchedule" }] }
            : new NodeSpec { Unschedulable = true };

        Assert.Equal(["w0", "w1", "w3"], Drained("w2"));
        Assert.Equal(["w0", "w1", "w2", "w3"], Drained("w0", "w2"));

        IEnumerable<string> Drained(params string[] open)
        {
            var cluster = new Cluster("1.35.4", 1, 4)
            {
                Spec = new NodeUpgradeSpec { Version = "v1.36.3", MaxUnavailable = new NumberOrPercent(atOnce) },
                SpecOf = name => open.Contains(name) ? new NodeSpec() : closed,
                ShowsLoad = true,
            };
            var story = cluster.Run();
            Assert.Equal("True", cluster.Condition("Complete"));
            return story.Select(line => line.Split(' ')).Where(words => words[0] == "evict").Select(words => words[1]).Order();
        }
    }

    [Fact]
    public void Etcd_comes_first_and_containerd_before_its_kubelet_where_they_are_named()
    {
        var spec = new NodeUpgradeSpec { Version = "v1.36.3", Etcd = "v3.6.16", Containerd = "v2.4.2" };
        var cluster = new Cluster("1.35.4", 1, 2) { Spec = spec };
        cluster.Install("c0", "etcd", "3.5.35");
        cluster.Install("w1", "containerd", "2.1.0");

        var story = cluster.Run();

        Assert.Equal(["c0 etcd", "c0 kube-apiserver"], story.Take(2));
        Assert.Equal(["w1 containerd", "w1 kubelet", "w1 kube-proxy", "uncordon w1"], story.TakeLast(4));
        Assert.Equal("True", cluster.Condition("Complete"));
    }

    [Theory]
    [InlineData("3.5.31", "v3.6.16", "spec.etcd: c0 runs v3.5.31, and etcd must be v3.5.32 or later before it goes to v3.6: upgrade to that first")]
    [InlineData("3.6.10", "v3.7.1", "spec.etcd: c0 runs v3.6.10, and etcd must be v3.6.11 or later before it goes to v3.7: upgrade to that first")]
    [InlineData("3.4.40", "v3.6.16", "cannot skip a minor version: upgrade to v3.5 first")]
    [InlineData("3.6.16", "v3.5.35", "cannot go back a minor version")]
    public void Etcd_is_refused_where_it_cannot_go(string running, string wanted, string message)
    {
        var cluster = new Cluster("1.36.3", 1, 1) { Spec = new NodeUpgradeSpec { Version = "v1.36.3", Etcd = wanted } };
        cluster.Install("c0", "etcd", running);

        Assert.Empty(cluster.Run());
        Assert.Contains(message, cluster.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(UpgradeReboot.Never, true, 0)]
    [InlineData(UpgradeReboot.IfRequired, false, 0)]
    [InlineData(UpgradeReboot.IfRequired, true, 2)]
    [InlineData(UpgradeReboot.Always, false, 2)]
    public void Workers_restart_once_before_they_take_pods_again(UpgradeReboot wanted, bool required, int restarts)
    {
        var cluster = new Cluster("1.35.4", 1, 2) { Spec = new NodeUpgradeSpec { Version = "v1.36.3", Reboot = wanted }, RebootRequired = required };

        var story = cluster.Run();

        Assert.Equal(restarts, story.Count(step => step.EndsWith(" restarts", StringComparison.Ordinal)));
        Assert.Equal("True", cluster.Condition("Complete"));
    }

    [Theory]
    [InlineData("v1.37.1", "Kubernetes cannot skip a minor version: upgrade to v1.36 first")]
    [InlineData("v1.34.9", "runs v1.35.4, and Kubernetes cannot go back a minor version")]
    public void Release_that_is_out_of_reach_is_refused_before_anything_starts(string version, string message)
    {
        var cluster = new Cluster("1.35.4", 3, 1) { Spec = new NodeUpgradeSpec { Version = version } };

        Assert.Empty(cluster.Run());
        Assert.Equal("False", cluster.Condition("Ready"));
        Assert.Contains(message, cluster.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Machines_must_exist_and_include_all_apiservers_that_workers_need()
    {
        var unknown = new Cluster("1.35.4", 1, 1) { Spec = new NodeUpgradeSpec { Version = "v1.36.3", Hosts = ["w9"] } };
        var early = new Cluster("1.35.4", 1, 1) { Spec = new NodeUpgradeSpec { Version = "v1.36.3", Hosts = ["w0"] } };
        var partly = new Cluster("1.35.4", 3, 1) { Spec = new NodeUpgradeSpec { Version = "v1.36.3", Hosts = ["c0", "c2", "w0"] } };

        Assert.Empty(unknown.Run().Concat(early.Run()).Concat(partly.Run()));
        Assert.StartsWith("spec.hosts lacks c1, which runs v1.35.4", partly.Message, StringComparison.Ordinal);
        Assert.StartsWith("spec.hosts: there is no Host w9", unknown.Message, StringComparison.Ordinal);
        Assert.StartsWith("spec.hosts lacks c0, which runs v1.35.4", early.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void After_a_failure_nothing_starts_until_the_spec_is_changed_and_workers_take_pods_again()
    {
        var cluster = new Cluster("1.35.4", 1, 2) { Broken = "w0 kubelet" };

        var story = cluster.Run();
        cluster.Broken = "";
        cluster.ChangeSpec();
        var retried = cluster.Run();

        Assert.Equal(["cordon w0", "evict w0 default/w0-pod", "w0 kubelet", "uncordon w0"], story.Skip(3));
        Assert.Equal("cordon w0", retried[0]);
        Assert.Equal("True", cluster.Condition("Complete"));
    }

    [Fact]
    public void Pod_that_nobody_would_start_again_stops_the_upgrade_and_is_named()
    {
        var cluster = new Cluster("1.35.4", 1, 2) { Owner = null };

        var story = cluster.Run();

        Assert.Equal(["cordon w0", "uncordon w0"], story.Skip(3));
        Assert.Contains("w0: no controller would start default/w0-pod again elsewhere", cluster.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Pod_whose_budget_never_lets_it_go_is_named_when_the_time_is_over()
    {
        var cluster = new Cluster("1.35.4", 1, 2)
        {
            Spec = new NodeUpgradeSpec { Version = "v1.36.3", Drain = new DrainSpec { Timeout = TimeSpan.FromMinutes(1) } },
            Refusal = "default/w0-pod (it would violate the budget)",
        };

        var story = cluster.Run();

        Assert.Equal("uncordon w0", story[^1]);
        Assert.InRange(story.Count(step => step.StartsWith("evict", StringComparison.Ordinal)), 10, 13);
        Assert.Contains("default/w0-pod (it would violate the budget); timed out after 1 min (spec.drain.timeout)", cluster.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Worker_that_does_not_come_back_gets_its_old_release_and_stops_the_upgrade()
    {
        var cluster = new Cluster("1.35.4", 1, 2) { Lost = "w0" };

        var story = cluster.Run();

        Assert.Equal(["w0 kubelet", "w0 kube-proxy", "w0 kube-proxy", "w0 kubelet", "uncordon w0"], story.Skip(5));
        Assert.StartsWith("w0: its Node is not Ready on v1.36.3", cluster.Message, StringComparison.Ordinal);
        Assert.Equal(["c0 1.36.3", "w0 1.35.4", "w1 1.35.4"], cluster.Versions);
    }

    [Fact]
    public void Worker_that_cannot_go_back_either_is_left_alone()
    {
        var cluster = new Cluster("1.35.4", 1, 2) { Lost = "w0", CannotGoBack = true };

        var story = cluster.Run();

        Assert.Equal(["w0 kubelet", "w0 kube-proxy", "w0 kube-proxy", "uncordon w0"], story.Skip(5));
        Assert.Equal("False", cluster.Condition("Ready"));
    }

    [Theory]
    [InlineData("w0 kubelet")]
    [InlineData("c0 kube-apiserver")]
    public void Program_that_never_reports_its_release_is_not_upgraded_forever(string program)
    {
        var cluster = new Cluster("1.35.4", 1, 2) { Deaf = program };

        var story = cluster.Run();

        Assert.Equal(2, story.Count(step => step == program));
        Assert.Contains("was upgraded to v1.36.3, and still reports v1.35.4", cluster.Message, StringComparison.Ordinal);
        Assert.Empty(cluster.Cordoned);
    }

    [Fact]
    public void Report_from_the_last_second_of_a_task_does_not_stop_the_upgrade()
    {
        var cluster = new Cluster("1.35.4", 1, 2) { Deaf = "w0 kubelet" };
        // The next report has the new release, and arrives as soon as any time passes.
        cluster.OnPause = story =>
        {
            if (story.Contains("w0 kubelet"))
            {
                cluster.Install("w0", "kubelet", "1.36.3");
            }
        };

        Assert.Single(cluster.Run(), "w0 kubelet");
        Assert.Equal("True", cluster.Condition("Complete"));
    }

    [Fact]
    public void Pods_whose_time_is_over_are_deleted_where_the_owner_wants_it()
    {
        var spec = new NodeUpgradeSpec { Version = "v1.36.3", Drain = new DrainSpec { Timeout = TimeSpan.FromMinutes(1), OnTimeout = DrainDeadline.Delete } };
        var cluster = new Cluster("1.35.4", 1, 2) { Spec = spec, Refusal = "the budget" };

        var story = cluster.Run();

        Assert.Contains("delete w0 default/w0-pod", story);
        Assert.Equal("True", cluster.Condition("Complete"));
    }

    [Fact]
    public void Upgrade_stops_when_more_requests_fail_than_its_owner_accepts()
    {
        var spec = new NodeUpgradeSpec { Version = "v1.36.3", MaxFailedRequests = 2 };
        var few = new Cluster("1.35.4", 1, 2) { Spec = spec, Probe = new UpgradeProbe { Requests = 100, Failed = 2 } };
        var many = new Cluster("1.35.4", 1, 2) { Spec = spec, Probe = new UpgradeProbe { Requests = 100, Failed = 3, LastFault = "refused" } };

        few.Run();

        Assert.Equal("True", few.Condition("Complete"));
        Assert.Equal((100, 2), (few.Status.Probe!.Requests, few.Status.Probe.Failed));
        Assert.Empty(many.Run());
        Assert.Contains("3 of 100 requests failed (refused), and spec.maxFailedRequests allows 2", many.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Upgrade_goes_on_when_its_requests_never_got_an_answer()
    {
        var spec = new NodeUpgradeSpec { Version = "v1.36.3", MaxFailedRequests = 0 };
        var cluster = new Cluster("1.35.4", 1, 2) { Spec = spec, Probe = new UpgradeProbe { Message = "nothing has answered" } };

        cluster.Run();

        Assert.Equal(("True", "nothing has answered"), (cluster.Condition("Complete"), cluster.Status.Probe!.Message));
    }

    /// <summary>The agent of c1 is older, and neither reports what it got nor looks at what is demanded.</summary>
    [Fact]
    public void All_machines_get_the_file_that_the_first_one_got()
    {
        var cluster = new Cluster("1.35.4", 3, 1) { DigestOf = (host, program) => host == "c1" ? null : "digest of " + program };

        cluster.Run();

        Assert.Equal("True", cluster.Condition("Complete"));
        Assert.Equal([null, "digest of kube-apiserver", "digest of kube-apiserver"], cluster.Demanded("kube-apiserver"));
        Assert.Equal("digest of kubelet", cluster.Status.Digests!["kubelet v1.36.3"]);
    }

    [Fact]
    public void Another_file_on_the_second_machine_stops_the_upgrade()
    {
        var cluster = new Cluster("1.35.4", 3, 1) { DigestOf = (host, _) => host == "c0" ? "aaaa" : "bbbb" };

        Assert.Equal(["c0 kube-apiserver", "c1 kube-apiserver"], cluster.Run());
        Assert.Contains(
            "c1: kube-apiserver v1.36.3 has the SHA-256 bbbb here, and aaaa on another machine", cluster.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Report_has_the_time_of_each_part()
    {
        var cluster = new Cluster("1.35.4", 1, 2);

        cluster.Run();

        Assert.Equal([UpgradePhase.ControlPlane, UpgradePhase.Workers], cluster.Status.Parts!.Select(part => part.Name));
        Assert.All(cluster.Status.Parts!, part => Assert.InRange(part.Seconds!.Value, 0, 3600));
    }

    [Fact]
    public void What_would_keep_an_upgrade_must_be_resolved_or_acknowledged_before_it_begins()
    {
        var cluster = new Cluster("1.35.4", 1, 2) { Owner = null, ShowsLoad = true };
        var acknowledged = new Cluster("1.35.4", 1, 2)
        {
            Owner = null,
            ShowsLoad = true,
            Spec = new NodeUpgradeSpec { Version = "v1.36.3", Acknowledge = ["Pod/default/w0-pod", "Pod/default/w1-pod"], Drain = new DrainSpec { Force = true } },
        };

        Assert.Empty(cluster.Run());
        Assert.Equal(["Pod/default/w0-pod", "Pod/default/w1-pod"], cluster.Status.Blockers!.Select(blocker => blocker.Name));
        Assert.EndsWith("(and 1 more in status.blockers). To start anyway, add 'Pod/default/w0-pod' to spec.acknowledge", cluster.Message, StringComparison.Ordinal);
        acknowledged.Run();
        Assert.Equal("True", acknowledged.Condition("Complete"));
    }

    /// <summary>Deleted at every step: running tasks end, and no node stays cordoned.</summary>
    [Fact]
    public void Upgrade_that_is_deleted_leaves_nothing_behind()
    {
        for (var steps = 0; steps < 25; steps++)
        {
            var cluster = new Cluster("1.35.4", 1, 2);
            cluster.Run(steps);

            cluster.IsDeleted = true;
            cluster.Run();

            Assert.Equal((0, 0), (cluster.Tasks.Count, cluster.Cordoned.Count));
        }
    }

    /// <summary>The snapshot may be from the middle of an upgrade that ended long ago.</summary>
    [Fact]
    public void After_a_restore_no_machine_is_touched_until_a_person_has_looked()
    {
        for (var steps = 0; steps < 25; steps++)
        {
            var cluster = new Cluster("1.35.4", 1, 2);
            cluster.Run(steps);

            cluster.IsRestored = cluster.Condition("Complete") is null;
            Assert.Empty(cluster.Run());
            cluster.IsRestored = false;
            cluster.Run();

            Assert.Equal("True", cluster.Condition("Complete"));
        }
    }

    [Fact]
    public void Silent_worker_is_named_and_the_others_go_on()
    {
        var cluster = new Cluster("1.35.4", 1, 3) { Silent = "w1" };

        var story = cluster.Run();

        Assert.DoesNotContain(story, step => step.Contains("w1", StringComparison.Ordinal));
        Assert.Contains("uncordon w2", story);
        Assert.Contains("the agent of w1 does not report", cluster.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Upgrade_starts_with_a_recent_backup_where_its_owner_wants_one_and_takes_it()
    {
        var spec = new NodeUpgradeSpec { Version = "v1.36.3", MaxBackupAge = TimeSpan.FromHours(24) };
        var without = new Cluster("1.35.4", 1, 2) { Spec = spec };
        var recent = new Cluster("1.35.4", 1, 2) { Spec = spec, Backups = { Backup("nightly", Now.AddHours(-23)) } };
        var old = new Cluster("1.35.4", 1, 2) { Spec = spec, Backups = { Backup("nightly", Now.AddHours(-25)) } };

        Assert.Empty(without.Run());
        Assert.Contains("the operator manages no EtcdBackup", without.Message, StringComparison.Ordinal);
        Assert.Equal("c0 kube-apiserver", recent.Run()[0]);
        Assert.Equal(["back up next-202605011200"], old.Run());
        Assert.Equal("waiting for EtcdBackup next-202605011200", old.Message);
        Assert.Null(old.Status.StartedAt);
        var taken = old.Backups[1];
        Assert.Equal((null, BackupVerification.Stored), (taken.Spec.Schedule, taken.Spec.Verification));
        old.Backups[1] = taken with { Status = Backup("", Now).Status };
        Assert.Equal("c0 kube-apiserver", old.Run()[0]);
    }

    [Fact]
    public void Backup_from_a_clock_that_was_ahead_is_not_recent()
    {
        var spec = new NodeUpgradeSpec { Version = "v1.36.3", MaxBackupAge = TimeSpan.FromMinutes(2) };
        var cluster = new Cluster("1.35.4", 1, 2) { Spec = spec, Backups = { Backup("nightly", Now.AddHours(2)) } };

        Assert.Equal(["back up next-202605011200"], cluster.Run(steps: 10));
    }

    [Theory]
    [InlineData(2, 0, 23, "c0 kube-apiserver")]
    [InlineData(0, 0, 23, "back up"), InlineData(1, 0, 47, "back up"), InlineData(1, 1, 23, "back up")]
    public void Backup_counts_only_while_the_store_has_its_snapshot(int verified, int damaged, int hoursOfNewest, string first)
    {
        var backup = Backup("nightly", Now.AddHours(-23));
        var listed = new SnapshotSummary { Verified = verified, Damaged = damaged, Newest = Now.AddHours(-hoursOfNewest) };
        backup = backup with { Status = backup.Status with { Snapshots = listed with { ObservedAt = Now } } };
        var spec = new NodeUpgradeSpec { Version = "v1.36.3", MaxBackupAge = TimeSpan.FromHours(24) };

        Assert.StartsWith(first, new Cluster("1.35.4", 1, 2) { Spec = spec, Backups = { backup } }.Run()[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Nothing_is_decided_before_every_machine_has_reported()
    {
        var cluster = new Cluster("1.36.3", 1, 2) { Unknown = "w1" };

        Assert.Empty(cluster.Run());
        Assert.Null(cluster.Condition("Complete"));
        Assert.Contains("the agent of w1 does not report", cluster.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Upgrade_is_not_complete_while_a_kubelet_does_not_run()
    {
        var cluster = new Cluster("1.36.3", 1, 2) { Stopped = "w1" };

        cluster.Run();

        Assert.Null(cluster.Condition("Complete"));
        Assert.StartsWith("w1: kubelet does not run", cluster.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Controllers_must_all_work_before_one_stops()
    {
        var cluster = new Cluster("1.35.4", 3, 0) { Silent = "c2" };

        Assert.Empty(cluster.Run());
        Assert.Contains("the agent of c2 does not report", cluster.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Upgrade_that_is_complete_does_not_undo_a_later_one()
    {
        var cluster = new Cluster("1.36.3", 1, 1);
        cluster.Run();

        cluster.Install("1.37.1");

        Assert.Empty(cluster.Run());
        Assert.Equal("True", cluster.Condition("Complete"));
    }

    private static EtcdBackup Backup(string name, DateTimeOffset at) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Spec = new EtcdBackupSpec { Schedule = "@daily", Verification = BackupVerification.None },
        Status = new EtcdBackupStatus { LastSuccess = new LastSuccess { StartedAt = at, VerifiedAt = at } },
    };

    /// <summary>A cluster that does at once what an upgrade asks for.</summary>
    private sealed class Cluster
    {
        private static readonly Dictionary<string, string> Allocatable = new() { ["pods"] = "110" };

        private readonly Dictionary<string, Dictionary<string, string>> _programs = new(StringComparer.Ordinal);
        private readonly Dictionary<string, DateTimeOffset> _asked = new(StringComparer.Ordinal);
        private readonly HashSet<string> _drained = [];
        private readonly HashSet<string> _restarted = [];
        private readonly List<HostTaskSpec> _orders = [];
        private DateTimeOffset _now = Now;
        private long _generation = 1;

        public Cluster(string version, int controllers, int workers)
        {
            for (var i = 0; i < controllers; i++)
            {
                _programs[$"c{i}"] = new() { ["kube-apiserver"] = version, ["kube-controller-manager"] = version, ["kube-scheduler"] = version };
            }

            for (var i = 0; i < workers; i++)
            {
                _programs[$"w{i}"] = new() { ["kubelet"] = version, ["kube-proxy"] = version };
            }
        }

        public NodeUpgradeSpec Spec { get; init; } = new() { Version = "v1.36.3" };

        public NodeUpgradeStatus Status { get; private set; } = new();

        public string Broken { get; set; } = "";

        public string Silent { get; init; } = "";

        public string Unknown { get; init; } = "";

        public string Lost { get; init; } = "";

        public string Stopped { get; init; } = "";

        public string? Owner { get; init; } = "ReplicaSet";

        public string? Refusal { get; init; }

        public List<EtcdBackup> Backups { get; } = [];

        public bool CannotGoBack { get; init; }

        public string Deaf { get; init; } = "";

        public Action<List<string>> OnPause { get; set; } = _ => { };

        public bool RebootRequired { get; init; }

        public Func<string, NodeSpec> SpecOf { get; init; } = _ => new NodeSpec();

        public bool ShowsLoad { get; init; }

        public UpgradeProbe? Probe { get; init; }

        /// <summary>What a machine gets of a release; null for agents that do not report it.</summary>
        public Func<string, string, string?> DigestOf { get; init; } = (_, _) => null;

        public bool IsDeleted { get; set; }

        /// <summary>Whether the cluster was restored from a backup, and nobody has looked at it.</summary>
        public bool IsRestored { get; set; }

        public List<HostTask> Tasks { get; } = [];

        public HashSet<string> Cordoned { get; } = [];

        public int MostCordoned { get; private set; }

        public string Message => Status.Conditions?.FirstOrDefault(condition => condition.Type == "Ready")?.Message ?? "";

        public IEnumerable<string> Versions => _programs.Select(host => $"{host.Key} {string.Join(' ', host.Value.Values.Distinct())}");

        public string? Condition(string type) => Status.Conditions?.FirstOrDefault(condition => condition.Type == type)?.Status;

        /// <summary>What each machine in turn was told that a program must be.</summary>
        public IEnumerable<string?> Demanded(string program) =>
            _orders.Where(order => order.Upgrade!.Unit == program + ".service")
                .Select(order => order.Digests?.GetValueOrDefault($"{program} {order.Upgrade!.Version}"));

        public void ChangeSpec() => _generation++;

        public void Wait(TimeSpan time) => _now += time;

        public void Install(string host, string program, string version) => _programs[host][program] = version;

        public void Install(string version)
        {
            foreach (var programs in _programs.Values)
            {
                foreach (var name in programs.Keys.ToArray())
                {
                    programs[name] = version;
                }
            }
        }

        /// <summary>Goes on until nothing happens any more.</summary>
        public List<string> Run(int steps = 500)
        {
            var story = new List<string>();
            for (var step = 0; step < steps; step++)
            {
                var decision = UpgradeDecisions.Decide(Seen(), _now);
                Status = decision.Status;
                if (decision.Effect is { } effect)
                {
                    Act(effect, story);
                }
                else if (Tasks.FindIndex(task => task.Status.State == HostTaskState.Running) is >= 0 and var running)
                {
                    Tasks[running] = End(Tasks[running]);
                }
                else if (decision.WakeAt is { } wake && wake <= _now.AddMinutes(5))
                {
                    _now = wake > _now ? wake : _now.AddSeconds(1);
                    OnPause(story);
                }
                else
                {
                    break;
                }
            }

            return story;
        }

        private void Act(MachineEffect effect, List<string> story)
        {
            switch (effect)
            {
                case UpgradeEffect.Several several:
                    foreach (var one in several.Effects)
                    {
                        Act(one, story);
                    }

                    break;
                case MachineEffect.Order { Host: var host, Spec: { Upgrade: { } order } spec }:
                    _orders.Add(spec);
                    story.Add($"{host.Metadata.Name} {Path.GetFileNameWithoutExtension(order.Unit)}");
                    Tasks.Add(new HostTask
                    {
                        Metadata = new ObjectMeta { Name = host.Metadata.Name, CreationTimestamp = _now },
                        Spec = new HostTaskSpec { Upgrade = order },
                        Status = new HostTaskStatus { State = HostTaskState.Running },
                    });
                    break;
                case MachineEffect.Order { Host.Metadata.Name: var machine, Spec.Reboot: { } reboot }:
                    story.Add(machine + " restarts");
                    Assert.Equal(BootOf(machine), reboot.BootID);
                    _restarted.Add(machine);
                    break;
                case MachineEffect.Clear clear:
                    Tasks.Remove(clear.Task);
                    break;
                case UpgradeEffect.Cordon { Node.Metadata.Name: var node }:
                    story.Add("cordon " + node);
                    Cordoned.Add(node);
                    MostCordoned = Math.Max(MostCordoned, Cordoned.Count);
                    break;
                case UpgradeEffect.Evict evict:
                    story.Add($"evict {evict.Node.Metadata.Name} {string.Join(' ', evict.Pods.Select(DrainedPods.Name))}");
                    _asked[evict.Node.Metadata.Name] = _now;
                    if (Refusal is null)
                    {
                        _drained.Add(evict.Node.Metadata.Name);
                    }

                    break;
                case UpgradeEffect.Delete delete:
                    story.Add($"delete {delete.Node.Metadata.Name} {DrainedPods.Names(delete.Pods)}");
                    _drained.Add(delete.Node.Metadata.Name);
                    break;
                case UpgradeEffect.BackUp backUp:
                    story.Add("back up " + backUp.Name);
                    var labels = new Dictionary<string, string> { ["daytwo.dev/nodeupgrade"] = "next" };
                    Backups.Add(new EtcdBackup
                    {
                        Metadata = new ObjectMeta { Name = backUp.Name, CreationTimestamp = _now, Labels = labels },
                        Spec = backUp.Spec,
                    });
                    break;
                case UpgradeEffect.Uncordon { Node.Metadata.Name: var node }:
                    story.Add("uncordon " + node);
                    Cordoned.Remove(node);
                    _drained.Remove(node);
                    break;
                default:
                    throw new InvalidOperationException(effect.ToString());
            }
        }

        private string BootOf(string machine) => _restarted.Contains(machine) ? "second" : "first";

        private HostTask End(HostTask task)
        {
            var (name, order) = (task.Metadata.Name, task.Spec.Upgrade!);
            var program = Path.GetFileNameWithoutExtension(order.Unit);
            var goesBack = program.StartsWith("kube", StringComparison.Ordinal) && order.Version != Spec.Version;
            var works = Broken != $"{name} {program}" && !(goesBack && CannotGoBack);
            _programs[name][program] = works && Deaf != $"{name} {program}" ? order.Version[1..] : _programs[name][program];
            var state = works ? HostTaskState.Succeeded : HostTaskState.Failed;
            var digests = DigestOf(name, program) is { } digest ? new Dictionary<string, string> { [$"{program} {order.Version}"] = digest } : null;
            return task with { Status = new HostTaskStatus { State = state, CompletedAt = _now, Message = order.Unit, Digests = digests } };
        }

        private UpgradeSeen Seen() => new(
            new NodeUpgrade
            {
                Metadata = new ObjectMeta { Name = "next", Generation = _generation, DeletionTimestamp = IsDeleted ? _now : null },
                Spec = Spec,
                Status = Status,
            },
            [],
            [.. _programs.Select(host => Machine(host.Key, host.Value))],
            [.. _programs.Where(host => host.Value.ContainsKey("kubelet")).Select(host => Worker(host.Key, host.Value["kubelet"]))],
            Tasks,
            Cordoned.ToDictionary(name => name, name => new Drain(
                _drained.Contains(name) ? [] : [PodOf(name)],
                _asked.TryGetValue(name, out var at) ? at : null,
                Refusal is null ? [] : [Refusal])),
            Spec.MaxBackupAge is null ? [Backup("nightly", _now)] : Backups,
            true)
        {
            Probe = Probe,
            Load = ShowsLoad && Status.StartedAt is null
                ? new ClusterLoad(
                    [.. _programs.Where(host => host.Value.ContainsKey("kubelet")).Select(host => Worker(host.Key, host.Value["kubelet"]))],
                    [.. _programs.Where(host => host.Value.ContainsKey("kubelet")).Select(host => PodOf(host.Key))],
                    [])
                : null,
        };

        private Host Machine(string name, Dictionary<string, string> programs) => new()
        {
            Metadata = new ObjectMeta { Name = name },
            Status = name == Unknown ? new HostStatus() : new HostStatus
            {
                Role = programs.ContainsKey("kubelet") ? HostRole.Worker : HostRole.Controller,
                BootID = BootOf(name),
                RestoreEpoch = IsRestored ? 1 : 0,
                RebootRequired = RebootRequired && !_restarted.Contains(name),
                ReportedAt = name == Silent ? Now.AddHours(-1) : _now,
                Programs = name == Stopped ? [] : [.. programs.Select(program => new HostProgram { Name = program.Key, Unit = program.Key + ".service", Version = program.Value })],
            },
        };

        private Node Worker(string name, string version) => new()
        {
            Metadata = new ObjectMeta
            {
                Name = name,
                Annotations = Cordoned.Contains(name) ? new Dictionary<string, string> { ["daytwo.dev/nodeupgrade"] = "next" } : null,
            },
            Spec = Cordoned.Contains(name) ? SpecOf(name) with { Unschedulable = true } : SpecOf(name),
            Status = new NodeStatus { Ready = name != Lost || version == "1.35.4", NodeInfo = new NodeSystemInfo { KubeletVersion = "v" + version }, Allocatable = Allocatable },
        };

        private PlacedPod PodOf(string node) => new()
        {
            Metadata = new ObjectMeta
            {
                Name = node + "-pod",
                Namespace = "default",
                OwnerReferences = Owner is null ? null : [new OwnerReference { Kind = Owner, Controller = true }],
            },
            Spec = new PlacedPodSpec { NodeName = node },
        };
    }
}
