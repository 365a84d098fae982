using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Runtime.Rules;
using Daytwo.Unit.Tests.Operator.CertRotations;
using static Daytwo.Unit.Tests.Operator.CertRotations.RotationScenes;

namespace Daytwo.Unit.Tests.Operator.Hosts.Gating;

public sealed class OperationsTests
{
    private static readonly Host[] Machines = [Machine("w0", new()), Machine("lost", new(), silence: 180)];

    [Theory]
    [InlineData("Complete", null, "", ""), InlineData("Ready", UpgradePhase.Undone, "", ""), InlineData("Ready", null, "", "Upgrade waits")]
    [InlineData("Reconciling", null, "", "Upgrade runs"), InlineData("Reconciling", null, "begun:lost", "Upgrade waits")]
    [InlineData("Reconciling", null, "begun:lost,w0", "Upgrade runs"), InlineData("Ready", null, "task:w0,lost", "Upgrade runs lost w0")]
    [InlineData("Ready", null, "ended:w0 foreign:w1", "Upgrade waits")]
    public void Upgrade_runs_while_a_machine_can_go_on_with_it(string condition, UpgradePhase? phase, string work, string expected)
    {
        var working = work.Values("begun").Select(name => new UpgradingHost { Name = name });
        var status = new NodeUpgradeStatus { Phase = phase, Conditions = [True(condition)], Working = [.. working] };
        HostTask[] tasks = [.. Tasks("task", "a"), .. Tasks("foreign", "b"), .. Tasks("ended", "a", HostTaskState.Failed)];
        var upgrade = new NodeUpgrade { Metadata = new() { Name = "a", Generation = 1 }, Status = status };

        Assert.Equal(expected, UnderWay(new() { Upgrades = [upgrade], Tasks = tasks, Hosts = Machines }));

        IEnumerable<HostTask> Tasks(string word, string owner, HostTaskState state = HostTaskState.Running) =>
            work.Values(word).Select(host => Labelled(host, Operations.UpgradeLabel, owner, state));
    }

    [Theory]
    [InlineData(null, null, 0, "Ready", ""), InlineData(null, null, 1, "Ready", "Renewal waits")]
    [InlineData(null, null, 0, "Reconciling", "Renewal runs"), InlineData(AuthorityName.Etcd, AuthorityPhase.Complete, 1, "Ready", "")]
    [InlineData(AuthorityName.Etcd, AuthorityPhase.Overlapping, 0, "Ready", "AuthorityRotation waits")]
    public void Rotation_lasts_while_work_is_left(AuthorityName? name, AuthorityPhase? phase, int due, string condition, string expected)
    {
        var status = new CertRotationStatus { Due = due, Authority = new() { Phase = phase }, Conditions = [True(condition)] };

        Assert.Equal(expected, UnderWay(new() { Rotations = [Seen(new() { Authority = name }, status).Rotation] }));
    }

    [Theory]
    [InlineData(Operations.DefragmentationLabel, HostTaskState.Running, 0, "Defragmentation runs w0, Drill waits")]
    [InlineData(Operations.DrillLabel, HostTaskState.Running, 0, "Defragmentation waits, Drill runs w0")]
    [InlineData(Operations.DrillLabel, HostTaskState.Running, 1, "Defragmentation waits, Drill waits w0")]
    [InlineData(Operations.DrillLabel, HostTaskState.Succeeded, 0, "Defragmentation waits, Drill waits")]
    public void Defragmentation_and_drill_run_only_while_they_have_a_task(string label, HostTaskState state, int epoch, string expected)
    {
        var host = Machine("w0", new() { Defragmentation = new() { Waiting = "why" }, RestoreEpoch = epoch });
        var backup = new EtcdBackup { Metadata = host.Metadata, Status = new() { LastDrill = new() { StartedAt = Now } } };
        var done = new EtcdBackup { Status = new() { LastDrill = new() { StartedAt = Now, CompletedAt = Now } } };

        Assert.Equal(expected, UnderWay(new() { Hosts = [host], Backups = [backup, done], Tasks = [Labelled("w0", label, "w0", state)] }));
    }

    [Theory]
    [InlineData("w0", "w0", true), InlineData("w0", "w1", false), InlineData("lost", "lost", false)]
    public void Only_a_certificate_that_the_rotation_can_renew_now_makes_it_urgent(string host, string only, bool isUrgent)
    {
        var machine = Machine(host, new() { Certificates = [Aged(1), Aged(95)] }, host == "lost" ? 180 : 0);

        Assert.Equal(isUrgent, Operations.KindOf(new() { Spec = new() { Hosts = [only] } }, [machine], Now) == OperationKind.UrgentRenewal);
    }

    [Theory]
    [InlineData("Ready", "Reconciling", true), InlineData("Reconciling", "Reconciling", false), InlineData("Ready", "Ready", false)]
    public void Operation_begins_when_it_gets_the_condition_Reconciling(string before, string after, bool begins) =>
        Assert.Equal(begins, Operations.Begins([True(before)], [True(after)]));

    /// <summary>An object that cannot be read may be running.</summary>
    [Theory]
    [InlineData("nodeupgrades", false), InlineData("certrotations", false), InlineData("leases", false), InlineData("nothing", true)]
    public async Task Operation_begins_only_if_the_api_shows_no_rival_at_that_moment(string rival, bool begins)
    {
        var api = new CannedApi(request => (200, !request.Path.Contains(rival, StringComparison.Ordinal) ? """{"items": []}"""
            : rival == "leases"
                ? """{"spec":{"holderIdentity":"daytwo reboot","leaseDurationSeconds":15,"renewTime":"2026-03-09T00:00:00Z"}}"""
            : """{"items": [{"metadata": {"name": "other"}, "status": {"conditions": 7}}]}"""));
        using var keeper = new GateKeeper(new KubernetesClient(api), null!, KindSelection.All, new FakeTimeProvider(Now));

        for (var attempt = 0; attempt < 2; attempt++)
        {
            var outcome = keeper.Begin(OperationKind.Upgrade, "mine", [], () => new(StepOutcome.Ok), CancellationToken.None).AsTask();
            Assert.Equal(begins, (await outcome.WaitAsync(TimeSpan.FromSeconds(30))).Failure is null);
        }
    }

    /// <param name="begun">Minutes after the worker fell ill; null when nothing was tried.</param>
    [Theory]
    [InlineData("why", 1, false, "WorkerRepair runs"), InlineData("why", 1, true, "WorkerRepair waits"), InlineData(null, 1, false, "")]
    [InlineData("why", null, false, "WorkerRepair waits"), InlineData("why", -1, false, "WorkerRepair waits")]
    public void Repair_runs_while_an_attempt_at_this_illness_does(string? message, int? begun, bool hasEnded, string expected)
    {
        RepairAttempt[] attempts = begun is { } at ? [new() { At = Now.AddMinutes(at), CompletedAt = hasEnded ? Now : null }] : [];
        var host = Machine("w0", new() { Repair = new() { Message = message, UnhealthySince = Now, Attempts = attempts } });

        Assert.Equal(expected, UnderWay(new() { Hosts = [host] }));
    }

    [Theory]
    [InlineData("True", "True", "state; step"), InlineData("False", "True", "state"), InlineData("True", "False", "state")]
    public void Operation_shows_its_step_only_while_it_runs_without_a_fault(string ready, string reconciling, string detail)
    {
        Condition[] conditions =
        [
            new() { Type = "Reconciling", Status = reconciling, Message = "step" },
            new() { Type = "Ready", Status = ready, Message = "state" },
        ];
        var rotation = Seen(new(), new() { Due = 1, Conditions = conditions }).Rotation;

        Assert.Equal(detail, Assert.Single(new Operations { Rotations = [rotation] }.UnderWay(Now)).Detail);
    }

    [Theory]
    [InlineData("w0", HostTaskState.Running, true, "copying"), InlineData("w0", HostTaskState.Waiting, false, "copying")]
    [InlineData("lost", HostTaskState.Running, false, "daytwo-agent")]
    public void Task_shows_what_its_agent_said_unless_that_is_silent(string host, HostTaskState state, bool runs, string shown)
    {
        var task = Labelled(host, Operations.DefragmentationLabel, host, state);
        task = task with { Status = task.Status with { Message = "copying" } };
        var other = Labelled("w1", "other", host, HostTaskState.Running);

        var operation = Assert.Single(new Operations { Tasks = [other, task], Hosts = Machines }.UnderWay(Now));

        Assert.Equal(runs, operation.IsRunning);
        Assert.Contains(shown, operation.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Command_is_listed_first_and_runs_even_after_a_restore()
    {
        var objects = new Operations
        {
            Upgrades = [new() { Metadata = new() { Name = "a" }, Status = new() { Conditions = [True("Reconciling")] } }],
            Rotations = [Seen(new() { Key = KeyName.Encryption }, new()).Rotation],
            Hosts = [Machine("c0", new() { RestoreEpoch = 1 })],
            Lease = new() { HolderIdentity = "daytwo cluster apply by ann", LeaseDurationSeconds = 15, RenewTime = Now },
        };

        Assert.Equal("Apply runs, KeyRotation waits, Upgrade waits", UnderWay(objects));
    }

    [Theory]
    [InlineData(Operations.RepairLabel, true), InlineData(Operations.DrillLabel, false)]
    public void Repair_is_known_by_its_label(string label, bool isRepair) =>
        Assert.Equal(isRepair, Operations.IsRepair(Labelled("w0", label, "w0", HostTaskState.Running)));

    private static Condition True(string type) => new() { Type = type, Status = "True", ObservedGeneration = 1 };

    private static HostTask Labelled(string host, string label, string owner, HostTaskState state) =>
        TaskOf(host, state) with { Metadata = new() { Name = host, Labels = new Dictionary<string, string> { [label] = owner } } };

    private static string UnderWay(Operations objects) =>
        string.Join(", ", objects.UnderWay(Now).Select(one => Words([one.Kind, one.IsRunning ? "runs" : "waits", .. one.Machines])));
}
