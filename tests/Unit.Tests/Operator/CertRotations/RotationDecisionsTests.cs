using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.CertRotations;
using Daytwo.Operator.Hosts;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

public sealed class RotationDecisionsTests
{
    /// <summary>Certificates are from the first of January, and valid for 100 days.</summary>
    private static readonly DateTimeOffset Begin = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly CertRotation Rotation = new() { Metadata = new ObjectMeta { Name = "all", Generation = 1 } };

    [Fact]
    public void Nothing_happens_before_two_thirds_of_the_time_are_over()
    {
        var decision = Decide(Rotation, Day(65), [Machine("w0", HostRole.Worker)]);

        Assert.Null(decision.Effect);
        Assert.Equal((1, 0, Day(66)), (decision.Status.Certificates, decision.Status.Due, decision.Status.NextRenewalAt));
        Assert.Equal(Day(66), decision.WakeAt);
        Assert.Equal("True", Ready(decision).Status);
    }

    /// <param name="lowered">What the machine says of its limit, in minutes.</param>
    /// <param name="ordered">The validity of the task in minutes; null for no task.</param>
    [Theory]
    [InlineData(12, null, 1, true, null)]
    [InlineData(1439, null, 67, true, null)]
    [InlineData(12, 30, 67, true, null)]
    [InlineData(5, 0, 67, true, null)]
    [InlineData(12, null, 99, true, 1440)]
    [InlineData(1440, null, 67, false, 1440)]
    [InlineData(1440, 9999, 67, false, 1440)]
    [InlineData(12, 10, 67, false, 12)]
    public void Validity_that_the_machine_does_not_take_stalls_until_the_last_day(
        int minutes, int? lowered, int day, bool isShort, int? ordered)
    {
        var machine = Machine("w0", HostRole.Worker);
        machine = machine with { Status = machine.Status with { MinCertificateValidity = lowered * TimeSpan.FromMinutes(1) } };

        var decision = Decide(Rotation with { Spec = new() { Validity = TimeSpan.FromMinutes(minutes) } }, Day(day), [machine]);

        Assert.Equal(isShort, Ready(decision).Reason == "ValidityTooShort");
        Assert.Equal(ordered, (decision.Effect as MachineEffect.Order)?.Spec.Renew!.Validity!.Value.TotalMinutes);
        Assert.Equal(ordered is null, decision.Status.Conditions!.Any(condition => condition is { Type: "Stalled", Status: "True" }));
        Assert.Equal(ordered is null ? Day(99) : null, decision.WakeAt);
    }

    /// <summary>A certificate by someone else's tools may be valid for longer than its authority.</summary>
    [Fact]
    public void Authority_that_expires_first_decides_when_its_certificates_are_due()
    {
        var machine = Machine("w0", HostRole.Worker, certificate => certificate with { Issuer = "CN=ca" });
        var authority = new HostCertificate { Path = "/pki/ca.pem", Subject = "CN=ca", ValidFrom = Begin, ExpiresAt = Day(50) };
        machine = machine with { Status = machine.Status with { Certificates = [.. machine.Status.Certificates!, authority] } };

        var decision = Decide(Rotation, Day(30), [machine]);

        Assert.Equal((0, Day(33)), (decision.Status.Due, decision.Status.NextRenewalAt));
    }

    [Fact]
    public void Controllers_come_first_one_at_a_time_and_take_their_turn()
    {
        var decision = Decide(
            Rotation, Day(67), [Machine("w0", HostRole.Worker), Machine("c1", HostRole.Controller), Machine("c0", HostRole.Controller)]);

        var renew = Assert.IsType<MachineEffect.Order>(decision.Effect);
        Assert.Equal(("c0", true), (renew.Host.Metadata.Name, HostOrders.NeedsTurn(renew.Host)));
        Assert.Equal(["/etc/kubernetes/pki/a.pem"], renew.Spec.Renew!.Certificates);
    }

    [Fact]
    public void Authorities_and_certificates_that_programs_renew_themselves_are_left_alone()
    {
        var decision = Decide(Rotation, Day(99), [Machine("w0", HostRole.Worker, certificate => certificate with { Renewable = false })]);

        Assert.Equal((0, null), (decision.Status.Certificates, decision.Effect));
    }

    [Fact]
    public void Task_that_ended_is_noted_and_cleared_and_the_next_one_waits_for_the_report()
    {
        var machine = Machine("w0", HostRole.Worker);
        var done = Task("w0", HostTaskState.Succeeded, Day(67));

        var noted = Decide(Rotation, Day(67), [machine], done);
        var after = Rotation with { Status = noted.Status };
        var earlier = machine with { Status = machine.Status with { ReportedAt = Day(67).AddSeconds(-1) } };
        var waiting = Decide(after, Day(67).AddSeconds(1), [earlier]);

        Assert.IsType<MachineEffect.Clear>(noted.Effect);
        Assert.Equal("MachineDone", Assert.Single(noted.Events).Reason);
        Assert.Equal("w0", noted.Status.LastRenewal!.Host);
        Assert.Empty(Decide(after, Day(67), [machine], done).Events);
        Assert.Null(waiting.Effect);
        Assert.EndsWith("w0 has not reported since its task", Ready(waiting).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Failed_step_is_tried_again_as_soon_as_the_spec_changes()
    {
        Host[] machines = [Machine("w0", HostRole.Worker)];
        var failed = Rotation with { Status = Decide(Rotation, Day(67), machines, Task("w0", HostTaskState.Failed, Day(67))).Status };

        var changed = Decide(failed with { Metadata = failed.Metadata with { Generation = 2 } }, Day(67).AddSeconds(1), machines);

        Assert.Null(Decide(failed, Day(67).AddSeconds(1), machines).Effect);
        Assert.IsType<MachineEffect.Order>(changed.Effect);
        Assert.Equal("True", Ready(changed).Status);
    }

    [Fact]
    public void Failure_is_forgotten_when_its_machine_is_removed_or_replaced()
    {
        var (lost, other) = (Machine("w0", HostRole.Worker), Machine("w1", HostRole.Worker));
        var failed = Rotation with { Status = Decide(Rotation, Day(67), [lost, other], Task("w0", HostTaskState.Failed, Day(67))).Status };
        var successor = lost with { Metadata = lost.Metadata with { CreationTimestamp = Day(67).AddMinutes(1) } };

        Assert.NotNull(Decide(failed, Day(67).AddMinutes(2), [lost, other]).Status.LastFailure);
        Assert.Null(Decide(failed, Day(67).AddMinutes(2), [other]).Status.LastFailure);
        Assert.Null(Decide(failed, Day(67).AddMinutes(2), [successor, other]).Status.LastFailure);
    }

    [Fact]
    public void Key_that_was_lost_with_its_only_machine_is_made_again_and_sealed_anew()
    {
        var machine = Machine("c1", HostRole.Controller);
        var key = new HostKey { Name = KeyName.Encryption, Active = "old", Trusted = ["old"] };
        var boxes = new Dictionary<string, string> { ["c2"] = "for a machine that has left" };
        var progress = new AuthorityProgress { Phase = AuthorityPhase.Preparing, Previous = "old", Signer = "lost", Sealed = boxes };
        var rotation = Rotation with
        {
            Spec = new CertRotationSpec { Key = KeyName.Encryption },
            Status = new CertRotationStatus { Authority = progress },
        };

        var decision = Decide(rotation, Day(1), [machine with { Status = machine.Status with { Keys = [key] } }]);

        Assert.Equal(KeyStep.Prepare, Assert.IsType<MachineEffect.Order>(decision.Effect).Spec.Key!.Step);
        Assert.Equal((null, null), (decision.Status.Authority!.Signer, decision.Status.Authority.Sealed));
    }

    [Theory]
    [InlineData("removed", false)]
    [InlineData("true", true)]
    public void Abandoned_task_is_a_failure_unless_its_machine_was_removed(string why, bool isFailure)
    {
        var task = Task("c0", HostTaskState.Running, null);
        var marks = new Dictionary<string, string> { [TaskFollower.AbandonedAnnotation] = why };
        task = task with { Metadata = task.Metadata with { Annotations = marks } };

        var decision = Decide(Rotation, Day(67), [Machine("c0", HostRole.Controller)], task);

        Assert.IsType<MachineEffect.Clear>(decision.Effect);
        Assert.Equal((isFailure, isFailure), (decision.Status.LastFailure is not null, decision.Events.Count > 0));
    }

    /// <summary>What is wrong with one machine may be wrong with all, and must not keep them from their turn forever.</summary>
    [Fact]
    public void After_a_failure_there_is_a_pause_and_then_another_machine_is_next()
    {
        Host[] machines = [Machine("w0", HostRole.Worker), Machine("w1", HostRole.Worker)];

        var failed = Decide(Rotation, Day(67), machines, Task("w0", HostTaskState.Failed, Day(67)));
        var after = Rotation with { Status = failed.Status };

        Assert.Contains(failed.Status.Conditions!, condition => condition is { Type: "Stalled", Reason: "MachineFailed" });
        Assert.Equal(
            ("MachineFailed", "w0: what happened; waiting: the next try is at 2026-03-09T00:15:00Z, or as soon as the spec changes"),
            (Ready(failed).Reason, Ready(failed).Message));
        Assert.Equal(
            (null, Day(67).AddMinutes(15)), (
                Decide(after, Day(67).AddMinutes(1), machines).Effect, Decide(after, Day(67).AddMinutes(1), machines).WakeAt));
        Assert.Equal("w1", Assert.IsType<MachineEffect.Order>(Decide(after, Day(67).AddMinutes(16), machines).Effect).Host.Metadata.Name);
    }

    [Fact]
    public void Agent_that_does_not_begin_is_given_up()
    {
        var ordered = Task("w0", null, null);

        Assert.Null(Decide(Rotation, Day(67).AddMinutes(2), [Machine("w0", HostRole.Worker)], ordered).Effect);
        var decision = Decide(Rotation, Day(67).AddMinutes(3), [Machine("w0", HostRole.Worker)], ordered);

        Assert.IsType<MachineEffect.Clear>(decision.Effect);
        Assert.Contains("the agent of w0 does not answer", Ready(decision).Message, StringComparison.Ordinal);
        var afterwards = Rotation with { Status = decision.Status };
        Assert.IsType<MachineEffect.Order>(Decide(afterwards, Day(67).AddMinutes(3), [Machine("w1", HostRole.Worker)]).Effect);
    }

    /// <summary>As after a key became known. A certificate begins a little before it is signed.</summary>
    [Fact]
    public void Certificates_issued_before_a_moment_are_renewed_once_when_it_has_come()
    {
        var now = Rotation with { Spec = new CertRotationSpec { RenewIssuedBefore = Day(3) } };

        Assert.Null(Decide(now, Day(2), [Machine("w0", HostRole.Worker)]).Effect);
        Assert.IsType<MachineEffect.Order>(Decide(now, Day(3), [Machine("w0", HostRole.Worker)]).Effect);
        Assert.Null(Decide(now, Day(4), [Machine("w0", HostRole.Worker, old => old with { ValidFrom = Day(3).AddMinutes(-5) })]).Effect);
    }

    /// <summary>The operator that ordered it has ended.</summary>
    [Fact]
    public void Turn_is_taken_again_while_a_controller_works()
    {
        var task = Task("c0", HostTaskState.Running, null) with { Spec = new HostTaskSpec { Holder = "an earlier operator" } };

        Assert.IsType<MachineEffect.AcquireLock>(Decide(Rotation, Day(67), [Machine("c0", HostRole.Controller)], task).Effect);
        Assert.Null(Decide(Rotation, Day(67), [Machine("c0", HostRole.Controller)], task, hasTurn: true).Effect);
    }

    [Fact]
    public void Window_that_never_opens_is_a_fault_before_anything_is_due()
    {
        var window = new MaintenanceWindow { Schedule = "0 1 31 2 *", Duration = TimeSpan.FromHours(4) };

        var decision = Decide(Rotation with { Spec = new CertRotationSpec { Window = window } }, Day(1), [Machine("w0", HostRole.Worker)]);

        Assert.Equal(("False", "WindowNeverOpens"), (Ready(decision).Status, Ready(decision).Reason));
        Assert.Contains(decision.Status.Conditions!, condition => condition is { Type: "Stalled", Status: "True" });
    }

    [Fact]
    public void Paused_closed_and_silent_wait_and_say_why()
    {
        var saturday = Rotation with
        {
            Spec = new CertRotationSpec { Window = new MaintenanceWindow { Schedule = "0 2 * * 6", Duration = TimeSpan.FromHours(4) } },
        };
        Host[] machines = [Machine("w0", HostRole.Worker)];
        var silent = machines[0] with { Status = machines[0].Status with { ReportedAt = Begin } };

        var restored = machines[0] with { Status = machines[0].Status with { RestoreEpoch = 1 } };
        Assert.Contains("the cluster was restored from a backup", Ready(Decide(Rotation, Day(67), [restored])).Message, StringComparison.Ordinal);
        Assert.IsType<MachineEffect.Order>(Decide(Rotation, Day(67), [restored with { Spec = new HostSpec { RestoreEpoch = 1 } }]).Effect);
        Assert.Contains("spec.paused is true", Ready(Decide(Rotation with { Spec = new CertRotationSpec { Paused = true } }, Day(67), machines)).Message, StringComparison.Ordinal);
        Assert.Contains("the agent of w0 does not report", Ready(Decide(Rotation, Day(67), [silent])).Message, StringComparison.Ordinal);
        // The ninth of March 2026 is a Monday.
        Assert.Contains("the window opens at 2026-03-14T02:00:00Z", Ready(Decide(saturday, Day(67), machines)).Message, StringComparison.Ordinal);
        Assert.IsType<MachineEffect.Order>(Decide(saturday, new DateTimeOffset(2026, 3, 14, 5, 59, 0, TimeSpan.Zero), machines).Effect);
    }

    [Fact]
    public void Expired_certificates_and_those_not_in_use_are_named()
    {
        var unused = Machine("w0", HostRole.Worker, certificate => certificate with { Served = false });

        Assert.Equal(
            "/etc/kubernetes/pki/a.pem of w0 expired", Ready(Decide(Rotation, Day(101), [Machine("w0", HostRole.Worker)])).Message);
        Assert.Equal("NotInUse", Ready(Decide(Rotation, Day(1), [unused])).Reason);
    }

    [Fact]
    public void While_the_control_plane_is_unknown_certificates_are_renewed_and_replacements_wait()
    {
        var machine = Machine("c0", HostRole.Controller);
        var hosts = HostFilter.Apply([machine with { Status = machine.Status with { ReportedAt = Day(67) } }], null);
        var seen = new RotationSeen(Rotation, hosts.All, null, false) { ClusterUnknown = hosts.ClusterUnknown };

        Assert.True(HostOrders.NeedsTurn(Assert.IsType<MachineEffect.Order>(RotationDecisions.Decide(seen, Day(67)).Effect).Host));
        foreach (var spec in (CertRotationSpec[])[new() { Authority = AuthorityName.Cluster }, new() { Key = KeyName.Encryption }])
        {
            var replacing = seen with { Rotation = Rotation with { Spec = spec } };
            var decision = RotationDecisions.Decide(replacing, Day(67));

            Assert.Equal((null, Day(67) + HostReader.MaxAge), (decision.Effect, decision.WakeAt));
            Assert.Equal(("ClusterUnknown", hosts.ClusterUnknown), (Ready(decision).Reason, Ready(decision).Message));
            // Else it would keep the Lease of the control plane.
            var ended = replacing with { Task = Task("c0", HostTaskState.Succeeded, Day(67)) };
            Assert.IsType<MachineEffect.Clear>(RotationDecisions.Decide(ended, Day(67)).Effect);
        }
    }

    [Fact]
    public void Replacement_that_is_complete_stays_so_while_the_control_plane_is_unknown()
    {
        var complete = new CertRotationStatus
        {
            Authority = new AuthorityProgress { Phase = AuthorityPhase.Complete },
            Conditions = [new Condition { Type = "Complete", Status = "True", Reason = "Replaced", Message = "done" }],
        };
        var rotation = Rotation with { Spec = new CertRotationSpec { Authority = AuthorityName.Etcd }, Status = complete };

        var decision = RotationDecisions.Decide(new RotationSeen(rotation, [], null, false) { ClusterUnknown = "why" }, Day(1));

        Assert.Equal(["Complete True done", "Ready True done"], decision.Status.Conditions!.Select(one => $"{one.Type} {one.Status} {one.Message}").Order());
    }

    private static Decision<CertRotationStatus, MachineEffect> Decide(
        CertRotation rotation, DateTimeOffset now, IReadOnlyList<Host> hosts, HostTask? task = null, bool hasTurn = false)
    {
        var reporting = hosts.Select(
            host => host.Status.ReportedAt is null ? host with { Status = host.Status with { ReportedAt = now } } : host);
        return RotationDecisions.Decide(new RotationSeen(rotation, [.. reporting], task, hasTurn), now);
    }

    private static DateTimeOffset Day(int day) => Begin.AddDays(day);

    private static Condition Ready(Decision<CertRotationStatus, MachineEffect> decision) =>
        decision.Status.Conditions!.Single(condition => condition.Type == "Ready");

    private static Host Machine(string name, HostRole role, Func<HostCertificate, HostCertificate>? change = null)
    {
        var certificate = new HostCertificate { Path = "/etc/kubernetes/pki/a.pem", ValidFrom = Begin, ExpiresAt = Day(100), Renewable = true };
        return new Host
        {
            Metadata = new ObjectMeta { Name = name },
            Status = new HostStatus { Role = role, Certificates = [change?.Invoke(certificate) ?? certificate] },
        };
    }

    private static HostTask Task(string host, HostTaskState? state, DateTimeOffset? completed) => new()
    {
        Metadata = new ObjectMeta { Name = host, CreationTimestamp = Day(67) },
        Status = new HostTaskStatus { State = state, CompletedAt = completed, Message = "what happened" },
    };
}
