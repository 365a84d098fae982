using Daytwo.Agent.Tasks;
using Daytwo.AgentApi.Facts;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Unit.Tests.Agent.Tasks;

public sealed class TaskDecisionsTests
{
    private const string OneAtATime = "one part of the control plane stops at a time: spec.holder must hold the Lease daytwo-control-plane";
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly HostTask Task = new()
    {
        Metadata = new ObjectMeta { Name = "c1", Uid = "1" },
        Spec = new HostTaskSpec { Restart = new RestartOrder { Unit = "kubelet.service" } },
    };

    private static readonly HostProfile Profile = new("prod", "c1", "id", [new HostComponent("etcd", "my-etcd.service", [])]);

    private static readonly TaskSeen Seen = new(Task, Profile, new HostSpec(), RestoreEpoch: 0, Turn: null, Result: null);

    [Fact]
    public void Task_is_reported_as_running_before_it_starts()
    {
        var decision = TaskDecisions.Decide(Seen, Now);

        Assert.Equal((HostTaskState.Running, Now), (decision.Status.State!.Value, decision.Status.StartedAt!.Value));
        Assert.Equal(Task.Spec, decision.Effect!.Spec);
    }

    [Fact]
    public void Paused_host_starts_nothing_and_finishes_what_has_begun()
    {
        var waiting = TaskDecisions.Decide(Seen with { Allowed = new HostSpec { Paused = true } }, Now);
        var begun = Task with { Status = new HostTaskStatus { State = HostTaskState.Running, StartedAt = Now } };

        Assert.Equal((HostTaskState.Waiting, null), (waiting.Status.State, waiting.Effect));
        Assert.NotNull(waiting.WakeAt);
        Assert.NotNull(TaskDecisions.Decide(Seen with { Allowed = new HostSpec { Paused = true }, Task = begun }, Now.AddHours(1)).Effect);
    }

    [Fact]
    public void Task_of_a_newer_operator_is_refused_with_the_remedy()
    {
        var status = TaskDecisions.Decide(Seen with { Task = Task with { Spec = new HostTaskSpec() } }, Now).Status;

        Assert.Equal(
            (HostTaskState.Failed, "this agent does not support this task, because it is older than the operator; upgrade it with 'daytwo install --spec'"),
            (status.State!.Value, status.Message));
    }

    [Fact]
    public void Task_from_before_a_restore_is_refused()
    {
        var status = TaskDecisions.Decide(Seen with { RestoreEpoch = 1 }, Now).Status;

        Assert.StartsWith("the cluster was restored from a backup since this was decided", status.Message, StringComparison.Ordinal);
        Assert.Equal(HostTaskReasons.Restored, status.Conditions!.Single(condition => condition.Type == "Failed").Reason);
    }

    [Fact]
    public void After_a_restore_nothing_starts_until_a_person_has_looked()
    {
        var ordered = Seen with { Task = Task with { Spec = Task.Spec with { RestoreEpoch = 1 } }, RestoreEpoch = 1 };

        var waiting = TaskDecisions.Decide(ordered, Now);

        Assert.Equal((HostTaskState.Waiting, null), (waiting.Status.State, waiting.Effect));
        Assert.Contains("'daytwo resume'", waiting.Status.Message, StringComparison.Ordinal);
        Assert.NotNull(TaskDecisions.Decide(ordered with { Allowed = new HostSpec { RestoreEpoch = 1 } }, Now).Effect);
    }

    [Fact]
    public void Agent_does_not_stop_itself() =>
        Assert.StartsWith("an agent does not stop itself", Message("daytwo-agent.service", "me", Lease("me", Now)), StringComparison.Ordinal);

    [Fact]
    public void Part_of_the_control_plane_stops_only_for_whoever_holds_the_lease()
    {
        Assert.Equal("restart etcd.service", Message("etcd.service", "me", Lease("me", Now)));
        Assert.Equal($"{OneAtATime}, which someone holds; 'daytwo restart' takes care of it", Message("etcd.service", "me", Lease("someone", Now)));
        Assert.Equal($"{OneAtATime}; 'daytwo restart' takes care of it", Message("etcd.service", "me", Lease("me", Now.AddMinutes(-1))));
        Assert.Equal($"{OneAtATime}; 'daytwo restart' takes care of it", Message("haproxy.service", null, null));
        Assert.Equal($"{OneAtATime}; 'daytwo restart' takes care of it", Message("my-etcd.service", null, null));
    }

    [Theory]
    [InlineData("etcd", "me", 14, 1, "starts"), InlineData("etcd", "me", 15, 599, "waits"), InlineData("etcd", "me", 15, 600, "Failed")]
    [InlineData("etcd", "other", 14, 1, "Failed"), InlineData("etcd", "", 0, 1, "waits"), InlineData("kubelet", "me", 15, 1, "starts")]
    [InlineData("haproxy", "me", 15, 600, "Failed"), InlineData("haproxy kubelet", "me", 15, 600, "starts")]
    [InlineData("etcd haproxy kubelet", "me", 15, 600, "Failed")]
    public void Task_that_changed_nothing_waits_a_while_for_a_free_lease(string programs, string holder, int age, int since, string outcome)
    {
        var running = new HostTaskStatus { State = HostTaskState.Running, StartedAt = Now.AddSeconds(-since) };
        var task = Task with { Spec = new() { Reboot = new(), Holder = "me" }, Status = running };
        var profile = new HostProfile("prod", "c1", "id", [.. programs.Split(' ').Select(name => new HostComponent(name, name, []))]);
        var seen = Seen with { Task = task, Profile = profile, Turn = Lease(holder, Now.AddSeconds(-age)), HasChangedNothing = true };

        var decision = TaskDecisions.Decide(seen, Now);

        Assert.Equal(outcome, decision.Effect is not null ? "starts" : decision.WakeAt > Now ? "waits" : $"{decision.Status.State}");
        Assert.Equal(running.StartedAt, decision.Status.StartedAt);
    }

    [Theory]
    [InlineData("me", 14, 599, HostTaskState.Running), InlineData("me", 15, 599, HostTaskState.Waiting)]
    [InlineData("me", 15, 600, HostTaskState.Failed), InlineData("other", 15, 1, HostTaskState.Failed)]
    [InlineData("", 0, 1, HostTaskState.Failed)]
    public void Task_that_has_not_started_waits_a_while_for_its_expired_lease(string holder, int age, int since, HostTaskState state)
    {
        var metadata = Task.Metadata with { CreationTimestamp = Now.AddSeconds(-since) };
        var task = Task with { Metadata = metadata, Spec = new() { Reboot = new(), Holder = "me" } };
        var seen = Seen with { Task = task, Turn = Lease(holder, Now.AddSeconds(-age)) };

        var decision = TaskDecisions.Decide(seen, Now);

        Assert.Equal(HostTaskState.Failed, TaskDecisions.Decide(seen with { RestoreEpoch = 1 }, Now).Status.State);
        Assert.Equal((state, state == HostTaskState.Running), (decision.Status.State, decision.Effect is not null));
    }

    [Theory]
    [InlineData(23, HostTaskState.Failed), InlineData(24, HostTaskState.Running)]
    public void Certificate_is_renewed_for_a_day_at_least(int hours, HostTaskState state)
    {
        var task = Task with { Spec = new() { Renew = new() { Validity = TimeSpan.FromHours(hours) }, Holder = "me" } };

        Assert.Equal(state, TaskDecisions.Decide(Seen with { Task = task, Turn = Lease("me", Now) }, Now).Status.State);
    }

    [Theory]
    [InlineData(true, false, "Succeeded Complete:Done"), InlineData(false, false, "Failed Failed:NotDone Stalled:NotDone")]
    [InlineData(false, true, "Failed Failed:Interrupted Stalled:Interrupted")]
    public void Result_ends_a_task_for_good(bool succeeded, bool interrupted, string expected)
    {
        var status = TaskDecisions.Decide(Seen with { Result = new("1", succeeded, "", Now) { IsInterrupted = interrupted } }, Now).Status;
        var again = TaskDecisions.Decide(Seen with { Task = Task with { Status = status } }, Now);

        Assert.Equal(expected, $"{status.State} {string.Join(' ', status.Conditions!.Select(one => $"{one.Type}:{one.Reason}"))}");
        Assert.Equal((status, null), (again.Status, again.Effect));
    }

    private static string? Message(string unit, string? holder, LeaseSpec? lease)
    {
        var spec = new HostTaskSpec { Restart = new RestartOrder { Unit = unit }, Holder = holder };
        return TaskDecisions.Decide(Seen with { Task = Task with { Spec = spec }, Turn = lease }, Now).Status.Message;
    }

    private static LeaseSpec Lease(string holder, DateTimeOffset renewed) =>
        new() { HolderIdentity = holder, RenewTime = renewed, LeaseDurationSeconds = 15 };
}
