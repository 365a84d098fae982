using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdUpkeep;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.EtcdUpkeep;

public sealed class UpkeepDecisionsTests
{
    private const long Mebibyte = 1 << 20;

    private static readonly DateTimeOffset Now = new(2026, 5, 2, 12, 0, 0, TimeSpan.Zero);

    private static readonly MaintenanceWindow Nights = new() { Schedule = "0 2 * * *", Duration = TimeSpan.FromHours(2) };

    [Fact]
    public void Members_defragment_one_after_the_other_and_the_leader_last()
    {
        Host[] hosts = [Member("c0", "Leader"), Member("c1"), Member("c2")];

        Assert.Equal("c1 goes first", Decide(hosts, "c0").Status.Waiting);
        Assert.Equal("1c1", Ordered(Decide(hosts, "c1")));
        Assert.Equal("c1 goes first", Decide(hosts, "c2").Status.Waiting);

        // Its report may still have the old size.
        hosts[1] = With(hosts[1], new HostDefragmentation { CompletedAt = Now });
        Assert.Null(Decide(hosts, "c1").Effect);
        Assert.Equal("1c2", Ordered(Decide(hosts, "c2")));

        hosts[2] = With(hosts[2], new HostDefragmentation { CompletedAt = Now });
        Assert.Equal("1c0", Ordered(Decide(hosts, "c0")));
    }

    [Fact]
    public void Member_without_room_on_its_disk_waits_and_lets_the_others_go_first()
    {
        var full = new Condition
        {
            Type = ConditionTypes.EtcdHealthy,
            Status = ConditionStatus.False,
            Reason = "DiskNearlyFull",
            Message = "free some",
        };
        Host[] hosts = [Member("c0"), Member("c1"), Member("c2")];
        hosts[0] = hosts[0] with { Status = hosts[0].Status with { Conditions = [full] } };

        Assert.Equal((null, "free some"), (Decide(hosts, "c0").Effect, Decide(hosts, "c0").Status.Waiting));
        Assert.Equal("1c1", Ordered(Decide(hosts, "c1")));
    }

    [Fact]
    public void Nothing_happens_where_it_does_not_pay()
    {
        var decision = Decide([Member("c0", inUse: 900), Member("c1", inUse: 900)], "c0");

        Assert.Equal((null, null, null), (decision.Effect, decision.Status.Waiting, decision.WakeAt));
    }

    [Fact]
    public void Upgrades_restores_and_members_in_trouble_come_first()
    {
        Host[] hosts = [Member("c0"), Member("c1")];
        Host[] restored = [hosts[0], hosts[1] with { Status = hosts[1].Status with { RestoreEpoch = 1 } }];
        Host[] silent = [hosts[0], hosts[1] with { Status = hosts[1].Status with { ReportedAt = Now.AddHours(-1) } }];

        Assert.Equal("NodeUpgrade v1.36.3 is under way", Decide(hosts, "c0", busy: "NodeUpgrade v1.36.3 is under way").Status.Waiting);
        Assert.StartsWith("the cluster was restored", Decide(restored, "c0").Status.Waiting, StringComparison.Ordinal);
        Assert.StartsWith("the agent of c1 does not report", Decide(silent, "c0").Status.Waiting, StringComparison.Ordinal);
    }

    /// <summary>The API does not answer meanwhile.</summary>
    [Fact]
    public void Only_member_waits_for_a_window()
    {
        var alone = Member("c0");
        var planned = alone with { Spec = new HostSpec { Window = Nights } };

        Assert.EndsWith("run 'daytwo etcd defragment', or set spec.window", Decide([alone], "c0").Status.Waiting, StringComparison.Ordinal);
        var closed = Decide([planned], "c0");
        Assert.Equal(("the window opens at 2026-05-03T02:00:00Z", Now.AddHours(14)), (closed.Status.Waiting, closed.WakeAt!.Value));
        var reported = planned with { Status = planned.Status with { ReportedAt = Now.AddHours(15) } };
        Assert.Equal("1c0", Ordered(Decide([reported], "c0", at: Now.AddHours(15))));
    }

    [Fact]
    public void Failure_is_noted_and_keeps_all_members_from_trying_for_an_hour_or_until_the_spec_changes()
    {
        Host[] hosts = [Member("c0"), Member("c1")];
        var task = new HostTask
        {
            Metadata = new ObjectMeta { Name = "c0", CreationTimestamp = Now },
            Status = new HostTaskStatus { State = HostTaskState.Failed, CompletedAt = Now, Message = "no space on its disk" },
        };

        var failed = UpkeepDecisions.Decide(new UpkeepSeen(hosts[0], hosts, null, task, true), Now);

        Assert.IsType<MachineEffect.Clear>(failed.Effect);
        Assert.Equal("DefragmentationFailed", Assert.Single(failed.Events).Reason);
        hosts[0] = With(hosts[0], failed.Status);
        Assert.Empty(UpkeepDecisions.Decide(new UpkeepSeen(hosts[0], hosts, null, task, true), Now).Events);
        var other = Decide(hosts, "c1");
        Assert.Equal(
            "c0: no space on its disk; the next try is at 2026-05-02T13:00:00Z, or as soon as the spec of that Host changes",
            other.Status.Waiting);
        Assert.Equal(Now.AddHours(1), other.WakeAt);

        hosts[0] = hosts[0] with { Metadata = hosts[0].Metadata with { Generation = hosts[0].Metadata.Generation + 1 } };
        Assert.IsType<MachineEffect.Order>(Decide(hosts, "c0").Effect);
    }

    [Fact]
    public void Next_operator_takes_the_turn_for_a_task_that_runs()
    {
        var host = Member("c0");
        var task = new HostTask
        {
            Metadata = new ObjectMeta { Name = "c0", CreationTimestamp = Now },
            Spec = new HostTaskSpec { Holder = "daytwo-operator-etcd" },
            Status = new HostTaskStatus { State = HostTaskState.Running },
        };

        Assert.IsType<MachineEffect.AcquireLock>(
            UpkeepDecisions.Decide(new UpkeepSeen(host, [host], null, task, HasTurn: false), Now).Effect);
        Assert.Null(UpkeepDecisions.Decide(new UpkeepSeen(host, [host], null, task, HasTurn: true), Now).Effect);
    }

    [Theory]
    [InlineData(null, 59, false, "c1"), InlineData(null, 60, false, "c0"), InlineData(true, 59, false, "")]
    [InlineData(true, 60, false, "c0"), InlineData(null, 60, true, "c1")]
    public void Member_rests_for_an_hour_or_while_it_is_paused(bool? failed, int minutes, bool isPaused, string next)
    {
        var last = new HostDefragmentation { Failed = failed, CompletedAt = Now.AddMinutes(-minutes), ObservedGeneration = 1 };
        var first = With(Member("c0"), last) with { Metadata = new() { Name = "c0", Generation = 1 }, Spec = new() { Paused = isPaused } };

        var decisions = "c0 c1".Split(' ').Select(name => Decide([Member("c1"), first], name)).ToArray();

        Assert.Equal(next, string.Concat(decisions.Select(one => (one.Effect as MachineEffect.Order)?.Host.Metadata.Name)));
        Assert.All(decisions, one => Assert.True(one.WakeAt is null || one.WakeAt == Now.AddMinutes(one.Effect is null ? 1 : 3)));
    }

    /// <param name="isReplaced">Whether another machine has had the name since the task was given.</param>
    [Theory]
    [InlineData(HostTaskState.Succeeded, false, "Defragmented", null), InlineData(HostTaskState.Failed, true, null, null)]
    [InlineData(HostTaskState.Failed, false, "DefragmentationFailed", true), InlineData(null, false, "DefragmentationFailed", true)]
    [InlineData(HostTaskState.Running, false, null, null)]
    public void End_of_a_task_is_recorded_unless_its_machine_is_gone(HostTaskState? state, bool isReplaced, string? notice, bool? failed)
    {
        var host = With(Member("c0"), new() { Waiting = "why" }) with
        {
            Metadata = new() { Name = "c0", Generation = 4, CreationTimestamp = isReplaced ? Now : null },
        };
        var task = new HostTask
        {
            Metadata = new() { Name = "c0", CreationTimestamp = Now.AddMinutes(-3) },
            Status = new() { State = state, CompletedAt = Now },
        };

        var decision = UpkeepDecisions.Decide(new UpkeepSeen(host, [host], null, task, true), Now);

        var (status, runs) = (decision.Status, state == HostTaskState.Running);
        Assert.Equal((notice, failed, null), (decision.Events.SingleOrDefault()?.Reason, status.Failed, status.Waiting));
        Assert.Equal((notice is null ? null : Now, failed is null ? null : 4), (status.CompletedAt, status.ObservedGeneration));
        Assert.Equal((!runs, runs ? Now.AddMinutes(3) : null), (decision.Effect is MachineEffect.Clear, decision.WakeAt));
    }

    [Theory]
    [InlineData("1c0", 300, true), InlineData(null, 300, false), InlineData("1c0", null, false)]
    public void Only_a_member_whose_id_and_use_are_known_defragments(string? id, int? inUse, bool defragments)
    {
        var host = With(Member("c0"), new() { Waiting = "why" });
        host = host with { Status = host.Status with { Etcd = host.Status.Etcd! with { MemberID = id, InUseBytes = inUse * Mebibyte } } };

        var decision = Decide([host, Member("c1")], "c0");

        Assert.Equal((defragments, null), (decision.Effect is not null, decision.Status.Waiting));
    }

    [Theory]
    [InlineData(HostRole.Controller, false), InlineData(HostRole.Worker, false), InlineData(HostRole.Etcd, true)]
    public void Only_a_machine_with_etcd_stands_in_for_a_member(HostRole role, bool hasEtcd)
    {
        var other = Member("m1");
        other = other with { Status = other.Status with { Role = role, Etcd = hasEtcd ? other.Status.Etcd : null } };

        Assert.Equal(hasEtcd, Decide([Member("c0"), other], "c0").Effect is not null);
    }

    [Theory]
    [InlineData(HostRole.Controller, false), InlineData(HostRole.Worker, true)]
    public void Members_wait_for_a_silent_controller_that_has_no_etcd(HostRole role, bool defragments)
    {
        var silent = new Host { Metadata = new() { Name = "m2" }, Status = new() { Role = role, ReportedAt = Now.AddHours(-1) } };

        Assert.Equal(defragments, Decide([Member("c0"), Member("c1"), silent], "c0").Effect is not null);
    }

    [Theory]
    [InlineData("c0", false, true), InlineData("c1", false, false), InlineData("c0", true, false)]
    public void Member_waits_for_the_defragmentation_of_another_and_for_its_own_health(string running, bool isIll, bool defragments)
    {
        var host = Member("c0");
        host = host with { Status = host.Status with { Conditions = [new() { Type = "Ready", Status = isIll ? "False" : "True" }] } };
        var other = new Operation(OperationKind.Defragmentation, Operations.DefragmentationOf(running), true, "");

        var decision = UpkeepDecisions.Decide(new UpkeepSeen(host, [host, Member("c1")], null, null, false) { Gate = new([other]) }, Now);

        Assert.Equal(defragments, decision.Effect is not null);
    }

    private static Decision<HostDefragmentation, MachineEffect> Decide(
        Host[] hosts, string name, string? busy = null, DateTimeOffset? at = null) =>
        UpkeepDecisions.Decide(new UpkeepSeen(hosts.Single(host => host.Metadata.Name == name), hosts, busy, null, false), at ?? Now);

    private static string Ordered(Decision<HostDefragmentation, MachineEffect> decision) =>
        Assert.IsType<MachineEffect.Order>(decision.Effect).Spec.Defragment!.MemberID;

    private static Host With(Host host, HostDefragmentation defragmentation) =>
        host with { Status = host.Status with { Defragmentation = defragmentation } };

    /// <summary>A machine whose database has 1000 MiB.</summary>
    private static Host Member(string name, string role = "Follower", long inUse = 300) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus
        {
            Role = HostRole.Controller,
            ReportedAt = Now,
            Etcd = new HostEtcdMember
            {
                MemberID = "1" + name,
                Role = role,
                DatabaseBytes = 1000 * Mebibyte,
                InUseBytes = inUse * Mebibyte,
                QuotaBytes = 8000 * Mebibyte,
            },
        },
    };
}
