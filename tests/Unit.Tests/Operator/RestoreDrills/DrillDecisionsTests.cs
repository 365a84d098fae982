using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.RestoreDrills;
using Daytwo.Runtime.Rules;
using Daytwo.Unit.Tests.Operator.Hosts;

namespace Daytwo.Unit.Tests.Operator.RestoreDrills;

public sealed class DrillDecisionsTests
{
    /// <summary>A Friday.</summary>
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly EtcdBackup Backup = new()
    {
        Metadata = new ObjectMeta { Name = "prod", Uid = "1" },
        Spec = new EtcdBackupSpec { Schedule = "@hourly", Drill = new DrillSpec { Schedule = "0 4 * * 0" } },
        Status = new EtcdBackupStatus { LastSuccess = new LastSuccess { Id = "snapshot-7" } },
    };

    [Fact]
    public void First_snapshot_is_tried_at_once_by_a_follower()
    {
        var decision = Decide(Backup, null, Controller("c0", "Leader"), Controller("c1", "Follower"));

        var order = Assert.IsType<OrderDrill>(decision.Effect);
        Assert.Equal(("c1", "snapshot-7"), (order.Host.Metadata.Name, order.Snapshot));
        Assert.Equal(("c1", "snapshot-7", Now), (decision.Status.Host, decision.Status.Snapshot, decision.Status.StartedAt));
    }

    [Fact]
    public void Next_one_waits_for_its_time()
    {
        var done = With(new LastDrill { StartedAt = Now.AddDays(-1), CompletedAt = Now.AddDays(-1) });

        var decision = Decide(done, null);
        Assert.Equal((null, new DateTimeOffset(2026, 5, 3, 4, 0, 0, TimeSpan.Zero)), (decision.Effect, decision.WakeAt));
        Assert.NotNull(DrillDecisions.Decide(new DrillSeen(done, [Controller("c0", "Leader")], null), Now.AddDays(2)).Effect);
    }

    [Fact]
    public void Drill_that_failed_says_when_it_is_repeated_and_is_repeated_when_the_spec_changes()
    {
        var failed = With(Decide(Backup, null).Status with { Host = "c0" });
        var controller = Controller("c0", "Leader");

        var waiting = Decide(failed, null, controller);
        Assert.Equal((null, new DateTimeOffset(2026, 5, 3, 4, 0, 0, TimeSpan.Zero)), (waiting.Effect, waiting.Status.NextTryAt));

        var changed = failed with { Metadata = failed.Metadata with { Generation = failed.Metadata.Generation + 1 } };
        Assert.IsType<OrderDrill>(Decide(changed, null, controller).Effect);

        var passed = With(failed.Status.LastDrill! with { Result = RunResult.Succeeded }) with { Metadata = changed.Metadata };
        Assert.Null(Decide(passed, null, controller).Effect);
    }

    [Fact]
    public void Drill_that_found_no_machine_is_made_up_for_when_one_is_there()
    {
        var failed = With(Decide(Backup, null).Status);

        var waiting = Decide(failed, null);
        Assert.Equal((null, RunResult.Failed, Now.AddMinutes(1)), (waiting.Effect, waiting.Status.Result, waiting.WakeAt));
        Assert.IsType<OrderDrill>(Decide(failed, null, Controller("c0", "Leader")).Effect);
    }

    [Fact]
    public void Order_that_was_not_given_before_a_crash_is_given_again()
    {
        var begun = With(new LastDrill { Snapshot = "snapshot-6", Host = "c0", StartedAt = Now.AddMinutes(-1) });

        Assert.Equal("snapshot-6", Assert.IsType<OrderDrill>(Decide(begun, null, Controller("c0", "Leader")).Effect).Snapshot);
    }

    [Theory]
    [InlineData(HostTaskState.Succeeded, RunResult.Succeeded)]
    [InlineData(HostTaskState.Failed, RunResult.Failed)]
    public void Result_is_kept_and_the_controller_is_free_again(HostTaskState state, RunResult result)
    {
        var begun = With(new LastDrill { Snapshot = "snapshot-7", Host = "c0", StartedAt = Now.AddMinutes(-1) });
        var task = new HostTask
        {
            Metadata = new ObjectMeta { Name = "c0" },
            Status = new HostTaskStatus { State = state, Message = "12 keys", StartedAt = Now.AddSeconds(-9), CompletedAt = Now.AddSeconds(-2) },
        };

        var decision = Decide(begun, task, Controller("c0", "Leader"));

        Assert.IsType<MachineEffect.Clear>(decision.Effect);
        Assert.Equal((result, "12 keys", Now), (decision.Status.Result, decision.Status.Message, decision.Status.CompletedAt));
        Assert.Single(decision.Events);
        // The machine could not be freed yet.
        Assert.Empty(Decide(With(decision.Status), task, Controller("c0", "Leader")).Events);
    }

    [Fact]
    public void Order_keeps_the_digest_of_its_snapshot_when_a_newer_one_arrives()
    {
        var recorded = Backup with { Status = new EtcdBackupStatus { LastSuccess = new LastSuccess { Id = "snapshot-6", Sha256 = "abc" } } };
        var first = Decide(recorded, null, Controller("c0", "Leader"));

        var again = Decide(With(first.Status), null, Controller("c0", "Leader"));

        Assert.All([first, again], decision => Assert.Equal("abc", Assert.IsType<OrderDrill>(decision.Effect).Sha256));
    }

    [Fact]
    public void Interrupted_drill_gets_three_tries_and_then_waits_for_its_schedule()
    {
        var reason = new Condition { Type = "Failed", Status = "True", Reason = HostTaskReasons.Interrupted };
        var interrupted = new HostTask { Metadata = new() { Name = "c0" }, Status = new() { State = HostTaskState.Failed, Conditions = [reason] } };
        var (last, begun) = (new LastDrill(), new List<DateTimeOffset>());
        HostTask? task = null;
        for (var wall = Now; wall < Now.AddDays(2); wall = wall.AddSeconds(30))
        {
            var decision = DrillDecisions.Decide(new DrillSeen(With(last), [Controller("c0", "Leader")], task), wall);
            (last, task) = (decision.Status, decision.Effect is OrderDrill ? interrupted : null);
            if (task is not null)
            {
                begun.Add(wall);
            }
        }

        Assert.Equal([3, 3], begun.CountBy(time => time.Date).Select(day => day.Value));
        Assert.Equal((RunResult.Failed, 3), (last.Result, last.Interruptions));
    }

    [Fact]
    public void Missing_agents_are_a_failure_with_a_remedy()
    {
        var decision = Decide(Backup, null);

        Assert.Equal((null, RunResult.Failed), (decision.Effect, decision.Status.Result));
        Assert.Contains("daytwo install --spec", decision.Status.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Worker_that_reports_the_role_of_a_controller_gets_no_drill()
    {
        var hosts = HostFilter.Apply([Controller("a0", "Follower"), Controller("c0", "Leader")], Described.Cluster("c0"));

        Assert.Equal("c0", Decide(Backup, null, [.. hosts.All]).Status.Host);
    }

    [Fact]
    public void Drill_fails_with_the_reason_while_the_control_plane_is_unknown()
    {
        var hosts = HostFilter.Apply([Controller("c0", "Leader")], null);
        var pending = With(new LastDrill { Snapshot = "snapshot-7", Host = "c0", StartedAt = Now });

        Assert.All([Backup, pending], backup =>
        {
            var decision = DrillDecisions.Decide(new DrillSeen(backup, hosts.All, null) { ClusterUnknown = hosts.ClusterUnknown }, Now);

            Assert.Null(decision.Effect);
            Assert.Equal((RunResult.Failed, hosts.ClusterUnknown), (decision.Status.Result, decision.Status.Message));
        });
    }

    private static Decision<LastDrill, MachineEffect> Decide(EtcdBackup backup, HostTask? task, params Host[] hosts) =>
        DrillDecisions.Decide(new DrillSeen(backup, hosts, task), Now);

    private static EtcdBackup With(LastDrill last) => Backup with { Status = Backup.Status with { LastDrill = last } };

    private static Host Controller(string name, string role) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus
        {
            Role = HostRole.Controller,
            AgentCertificate = "PEM",
            ReportedAt = Now.AddDays(9),
            Etcd = new HostEtcdMember { Role = role },
        },
    };
}
