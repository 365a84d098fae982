using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime.Conditions;

namespace Daytwo.Unit.Tests.Operator.Hosts.Gating;

public sealed class OperationGateTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 4, 12, 0, 0, TimeSpan.Zero);
    private static readonly OperationKind[] All = Enum.GetValues<OperationKind>();

    [Theory]
    [InlineData("Restore")]
    [InlineData("Rescue")]
    [InlineData("UrgentRenewal")]
    [InlineData("Replace")]
    [InlineData("Remove")]
    public void Repair_passes_whatever_runs(string kind)
    {
        var gate = new OperationGate([.. All.Select(other => Running(other, other.ToString()))]);

        Assert.Null(gate.Awaited(Enum.Parse<OperationKind>(kind), "mine"));
    }

    [Fact]
    public void Only_an_urgent_renewal_passes_a_closed_window()
    {
        var window = new MaintenanceWindow { Schedule = "0 1 * * 6", Duration = TimeSpan.FromHours(5) };

        var passing = All.Where(kind => OperationGate.Idle.Decide(new GateRequest(kind, "mine") { Window = window }, [], Now) is null);

        Assert.Equal([OperationKind.UrgentRenewal], passing);
    }

    [Fact]
    public void Operation_that_waits_blocks_nothing()
    {
        var gate = new OperationGate([.. All.Select(other => Running(other, other.ToString()) with { IsRunning = false })]);

        Assert.All(All, kind => Assert.Null(gate.Awaited(kind, "mine")));
    }

    [Fact]
    public void Of_two_that_run_one_goes_on()
    {
        foreach (var (one, other) in All.SelectMany(one => All.Select(other => (one, other))))
        {
            var gate = new OperationGate([Running(one, "a"), Running(other, "b")]);

            Assert.Null(gate.Awaited(one, "a"));
            Assert.Equal(OverlapTable.Default.Waits(other, one), gate.Awaited(other, "b") is not null);
        }
    }

    [Fact]
    public void Step_that_has_begun_is_waited_for_by_an_operation_that_would_go_first()
    {
        var busy = Running(OperationKind.KeyRotation, "b") with { Machines = ["c0"] };
        var gate = new OperationGate([Running(OperationKind.Upgrade, "a"), busy]);

        Assert.Equal("b", gate.Awaited(OperationKind.Upgrade, "a")?.Name);
    }

    [Theory]
    [InlineData("daytwo cluster replace by ann on laptop, 3fa2c1", 14, "'daytwo cluster replace by ann on laptop, 3fa2c1' is under way")]
    [InlineData("daytwo cluster replace by ann on laptop, 3fa2c1", 15, null)]
    [InlineData("daytwo cluster replace by ann on laptop, 3fa2c1", -3600, null)]
    [InlineData("daytwo restart by ann on laptop, 3fa2c1", 1, null)]
    [InlineData("daytwo-operator", 1, null)]
    public void Command_holds_a_running_rotation_back_while_it_has_the_lease(string holder, int age, string? message)
    {
        var lease = new LeaseSpec { HolderIdentity = holder, LeaseDurationSeconds = 15, RenewTime = Now.AddSeconds(-age) };
        var gate = new OperationGate(new Operations { Lease = lease, Rotations = [Rotation()] }.UnderWay(Now));

        Assert.Equal(message, gate.Decide(new GateRequest(OperationKind.KeyRotation, "CertRotation keys"), [], Now)?.Message);
    }

    [Theory]
    [InlineData(0, HostTaskState.Running, true)]
    [InlineData(0, HostTaskState.Waiting, false)]
    [InlineData(4, HostTaskState.Running, false)]
    public void Rotation_whose_machine_is_paused_or_lost_waits_for_a_person(int silentMinutes, HostTaskState state, bool runs)
    {
        var task = new HostTask
        {
            Metadata = new ObjectMeta { Name = "c0", Labels = new Dictionary<string, string> { [Operations.RotationLabel] = "keys" } },
            Status = new HostTaskStatus { State = state },
        };
        var objects = new Operations { Rotations = [Rotation()], Tasks = [task], Hosts = [Machine("c0", Now.AddMinutes(-silentMinutes))] };

        var operation = Assert.Single(objects.UnderWay(Now));

        Assert.Equal((runs, "c0"), (operation.IsRunning, Assert.Single(operation.Machines)));
    }

    [Theory]
    [InlineData(ConditionStatus.True, "c0", null)]
    [InlineData(ConditionStatus.False, "c0", "c1: etcd is not running")]
    [InlineData(ConditionStatus.Unknown, "c0", "the agent of c1 does not report; 'systemctl status daytwo-agent' there shows why")]
    [InlineData(ConditionStatus.False, "c1", null)]
    public void Control_plane_machine_stops_only_while_the_others_are_well(string ready, string next, string? message)
    {
        Host[] hosts = [Machine("c0", Now), Machine("c1", Now, ready)];
        var request = new GateRequest(OperationKind.KeyRotation, "mine")
        {
            NeedsControlPlane = true,
            MayCure = true,
            Machine = Machine(next, Now),
        };

        Assert.Equal(message, OperationGate.Idle.Decide(request, hosts, Now)?.Message);
    }

    [Theory]
    [InlineData(11, false)]
    [InlineData(10, true)]
    [InlineData(-1, true)]
    public void Renewal_is_urgent_in_the_last_tenth_of_a_lifetime(int daysLeft, bool isUrgent)
    {
        var host = Machine("c0", Now);
        var end = Now.AddDays(daysLeft);
        var certificate = new HostCertificate { Renewable = true, ValidFrom = end.AddDays(-100), ExpiresAt = end };

        var kind = Operations.KindOf(new CertRotation(), [host with { Status = host.Status with { Certificates = [certificate] } }], Now);

        Assert.Equal(isUrgent ? OperationKind.UrgentRenewal : OperationKind.Renewal, kind);
    }

    /// <summary>The table of docs/reference/operations.md, apart from commands that change the cluster.</summary>
    [Theory]
    [InlineData("Upgrade KeyRotation AuthorityRotation", "Upgrade KeyRotation AuthorityRotation Renewal Defragmentation Drill", true)]
    [InlineData("Renewal Drill", "Upgrade KeyRotation AuthorityRotation", true), InlineData("WorkerRepair", "", true)]
    [InlineData("Defragmentation", "Upgrade KeyRotation AuthorityRotation Defragmentation", true)]
    [InlineData("Apply Reboot", "Upgrade KeyRotation AuthorityRotation", false), InlineData("Restart", "", false)]
    public void Operation_waits_for_those_that_the_manual_names(string kinds, string awaited, bool awaitsCommands) =>
        Assert.All(kinds.Split(' ').Select(Enum.Parse<OperationKind>), kind => Assert.Equal(
            $"{awaited} {(awaitsCommands ? "Apply Replace Remove Reboot" : "")}".Trim(),
            string.Join(' ', All.Where(other => new OperationGate([Running(other, "other")]).Awaited(kind, "mine") is not null))));

    [Theory]
    [InlineData(true), InlineData(false)]
    public void Command_is_waited_for_first_even_by_an_operation_that_runs(bool runs)
    {
        var (self, other) = (Running(OperationKind.Upgrade, "b") with { IsRunning = runs }, Running(OperationKind.Upgrade, "a"));
        var gate = new OperationGate([other, self, Running(OperationKind.Apply, "z") with { IsCommand = true }]);

        Assert.Equal("z", gate.Awaited(OperationKind.Upgrade, "b")?.Name);
    }

    [Theory]
    [InlineData(true, null), InlineData(false, "b")]
    public void Name_decides_only_between_operations_that_both_run(bool runs, string? blocker)
    {
        var self = Running(OperationKind.Upgrade, "a") with { IsRunning = runs };

        Assert.Equal(blocker, new OperationGate([Running(OperationKind.Upgrade, "b"), self]).Awaited(OperationKind.Upgrade, "a")?.Name);
    }

    [Theory]
    [InlineData(HostRole.Controller, true, true), InlineData(HostRole.Etcd, true, true), InlineData(HostRole.Controller, false, false)]
    [InlineData(HostRole.Worker, true, false), InlineData(HostRole.Balancer, true, false)]
    public void Ill_machine_holds_its_own_step_only_if_the_control_plane_needs_it(HostRole role, bool needsControlPlane, bool waits)
    {
        var ill = Machine("m", Now, ConditionStatus.False);
        ill = ill with { Status = ill.Status with { Role = role } };
        var request = new GateRequest(OperationKind.Upgrade, "mine") { NeedsControlPlane = needsControlPlane, Machine = ill };

        Assert.Equal(waits, OperationGate.Idle.Decide(request, [ill], Now) is not null);
    }

    [Theory]
    [InlineData(-179, 15, true), InlineData(-180, 15, false), InlineData(0, null, false)]
    public void Lease_counts_only_with_a_duration_and_a_time_that_can_be_believed(int age, int? duration, bool isHeld)
    {
        var lease = new LeaseSpec { HolderIdentity = "daytwo reboot", LeaseDurationSeconds = duration, RenewTime = Now.AddSeconds(-age) };

        Assert.Equal(isHeld, CommandLease.Holder(lease, Now) is not null);
    }

    private static Operation Running(OperationKind kind, string name) => new(kind, name, true, "");

    private static CertRotation Rotation() => new()
    {
        Metadata = new ObjectMeta { Name = "keys" },
        Spec = new CertRotationSpec { Key = KeyName.Encryption },
        Status = new CertRotationStatus { Conditions = [new Condition { Type = ConditionTypes.Reconciling, Status = "True" }] },
    };

    private static Host Machine(string name, DateTimeOffset reportedAt, string ready = ConditionStatus.True) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Status = new HostStatus
        {
            Role = HostRole.Controller,
            ReportedAt = reportedAt,
            Conditions = [new Condition { Type = ConditionTypes.Ready, Status = ready, Message = "etcd is not running" }],
        },
    };
}
