using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Health;

namespace Daytwo.Unit.Tests.Operator.Health;

public sealed class ClusterHealthTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 3, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(null, 5, "Failed"), InlineData(true, 44, "Planned"), InlineData(true, 45, "Failed"), InlineData(true, -3600, "Failed")]
    public void Fault_is_planned_only_as_long_as_a_restart_takes(bool? planned, int age, string state)
    {
        var fault = new HostFault { Program = "kubelet", Reason = "Stopped", Planned = planned, Since = Now.AddSeconds(-age) };

        var machine = Assess(Machine("w0", silentFor: 10, fault)).Machines.Single();

        Assert.Equal((state, PartState.Working), ($"{machine.Part("kubelet").State}", machine.Part("containerd").State));
    }

    [Fact]
    public void What_a_silent_machine_said_is_no_evidence()
    {
        var machine = Assess(Machine("w0", silentFor: 180, new HostFault { Program = "kubelet", Reason = "Stopped" })).Machines.Single();

        Assert.All([machine.State, machine.Part("kubelet").State, machine.Part("containerd").State], state => Assert.Equal(PartState.Unknown, state));
    }

    [Theory]
    [InlineData(9, "Planned"), InlineData(10, "Unknown")]
    public void Reboot_explains_silence_for_ten_minutes(int minutes, string state)
    {
        var reboot = new HostTask
        {
            Metadata = new ObjectMeta { Name = "w0", CreationTimestamp = Now.AddMinutes(-minutes) },
            Spec = new HostTaskSpec { Reboot = new RebootOrder() },
            Status = new HostTaskStatus { State = HostTaskState.Running },
        };

        var health = new ClusterHealth(new HealthEvidence([Machine("w0", silentFor: 300)]) { Tasks = [reboot] }, Now);

        Assert.Equal(state, $"{health.Machines.Single().State}");
    }

    [Theory]
    [InlineData(2, ""), InlineData(3, "c0 w0")]
    public void Described_machines_need_a_Host_once_the_installation_has_had_its_time(int minutes, string missed)
    {
        var seen = new HealthEvidence([]) { Expected = new ExpectedMachines(["w0", "c0"], Now.AddMinutes(-minutes)) };

        Assert.Equal(missed, string.Join(' ', new ClusterHealth(seen, Now).WithoutHost));
    }

    [Fact]
    public void Machine_is_not_well_between_the_Host_of_the_lost_one_and_that_of_its_successor()
    {
        var turn = new LeaseSpec { HolderIdentity = "daytwo cluster replace by ann", RenewTime = Now, LeaseDurationSeconds = 15 };
        var seen = new HealthEvidence([]) { Expected = new ExpectedMachines(["c0"], Now.AddDays(-1)), ControlPlaneLease = turn };

        var health = new ClusterHealth(seen, Now);

        Assert.True(health.IsRepairing);
        Assert.Equal(["c0"], health.Unproven);
    }

    private static ClusterHealth Assess(Host host) => new(new HealthEvidence([host]), Now);

    private static Host Machine(string name, int silentFor, params HostFault[] faults) => new()
    {
        Metadata = new ObjectMeta { Name = name, CreationTimestamp = Now.AddDays(-1) },
        Status = new HostStatus { ReportedAt = Now.AddSeconds(-silentFor), Health = new HostHealth { Faults = faults } },
    };
}
