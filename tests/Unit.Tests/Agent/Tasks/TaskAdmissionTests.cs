using Daytwo.Agent.Tasks;
using Daytwo.AgentApi.Facts;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Unit.Tests.Agent.Tasks;

/// <summary>Which of the conditions for a task count when, and what its status passes on.</summary>
public sealed class TaskAdmissionTests
{
    private const HostTaskState Running = HostTaskState.Running, Waiting = HostTaskState.Waiting;
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero), Began = Now.AddMinutes(-1);

    [Theory]
    [InlineData(Running, "me", true, "Running in 10 s"), InlineData(Running, "me", false, "starts")]
    [InlineData(Running, "", true, "Failed"), InlineData(Running, null, true, "Failed"), InlineData(Waiting, "me", true, "Failed")]
    public void Only_a_running_task_with_a_holder_waits_for_a_free_lease(HostTaskState state, string? holder, bool isNew, string outcome)
    {
        var seen = Seen(Restart("etcd") with { Holder = holder }, state) with { HasChangedNothing = isNew };

        Assert.Equal(outcome, Outcome(seen));
    }

    [Theory]
    [InlineData("me", 15, "starts"), InlineData("me", null, "Failed"), InlineData("", 15, "Failed"), InlineData(null, 15, "Failed")]
    public void Lease_counts_only_with_a_holder_and_a_duration(string? holder, int? seconds, string outcome)
    {
        var lease = new LeaseSpec { HolderIdentity = holder, RenewTime = Now, LeaseDurationSeconds = seconds };

        Assert.Equal(outcome, Outcome(Seen(Restart("etcd") with { Holder = holder }) with { Turn = lease }));
    }

    [Theory]
    [InlineData("kube-apiserver", "Failed"), InlineData("kube-controller-manager", "Failed"), InlineData("kube-scheduler", "Failed")]
    [InlineData("containerd", "starts"), InlineData("kube-proxy", "starts")]
    public void Only_the_control_plane_needs_the_lease(string program, string outcome) =>
        Assert.Equal(outcome, Outcome(Seen(Restart(program))));

    [Theory]
    [InlineData(2, 1, 2, true, "Failed"), InlineData(1, 2, 2, true, "Failed"), InlineData(1, 2, 1, true, "Failed")]
    [InlineData(1, 1, 2, true, "starts"), InlineData(2, 2, 1, true, "Waiting in 10 s"), InlineData(1, 2, 1, false, "starts")]
    public void Restore_stops_a_task_until_it_has_changed_something(long ordered, long own, long resumed, bool isNew, string outcome)
    {
        var seen = Seen(Restart("kubelet") with { RestoreEpoch = ordered }, Running) with { HasChangedNothing = isNew };

        Assert.Equal(outcome, Outcome(seen with { RestoreEpoch = own, Allowed = new HostSpec { RestoreEpoch = resumed } }));
    }

    [Theory]
    [InlineData(59, "Failed"), InlineData(60, "starts"), InlineData(null, "starts")]
    public void Machine_may_allow_shorter_certificates(int? minutes, string outcome)
    {
        var seen = Seen(new() { Renew = new() { Validity = minutes * TimeSpan.FromMinutes(1) } });

        Assert.Equal(outcome, Outcome(seen with { MinValidity = TimeSpan.FromHours(1) }));
    }

    [Fact]
    public void Order_names_its_task_and_the_rotation_that_wants_it()
    {
        var seen = Seen(new() { Key = new() { Name = KeyName.Encryption } });
        var metadata = seen.Task.Metadata with { Labels = new Dictionary<string, string> { ["daytwo.dev/certrotation"] = "yearly" } };

        var decision = TaskDecisions.Decide(seen with { Task = seen.Task with { Metadata = metadata } }, Now);

        Assert.Equal(new TaskOrder("1", seen.Task.Spec, "Encryption/yearly"), decision.Effect);
        Assert.Null(decision.Status.ObservedGeneration);
    }

    [Fact]
    public void Status_gets_all_of_a_result_also_when_the_task_could_no_longer_begin()
    {
        var result = new TaskResult("1", true, "done", Now.AddSeconds(-5))
        {
            Sealed = new Dictionary<string, string> { ["c2"] = "box" },
            Digests = new Dictionary<string, string> { ["file"] = "sum" },
            Rewrite = new(),
            System = new(),
            Release = "v1.36.4",
            Rehearsal = new(),
            Settings = new(),
        };

        var status = TaskDecisions.Decide(Seen(Restart("etcd")) with { Result = result, RestoreEpoch = 1 }, Now).Status;

        Assert.Equal((HostTaskState.Succeeded, "done", 3L), (status.State, status.Message, status.ObservedGeneration));
        Assert.Equal((Began, result.At), (status.StartedAt, status.CompletedAt));
        Assert.Equal((result.Sealed, result.Digests, result.Release), (status.Sealed, status.Digests, status.Release));
        Assert.Equal((result.Rewrite, result.System), (status.Rewrite, status.System));
        Assert.Equal((result.Rehearsal, result.Settings), (status.Rehearsal, status.Settings));
    }

    private static HostTaskSpec Restart(string program) => new() { Restart = new() { Unit = program + ".service" } };

    private static TaskSeen Seen(HostTaskSpec spec, HostTaskState state = Waiting)
    {
        var task = new HostTask
        {
            Metadata = new ObjectMeta { Name = "c1", Uid = "1", Generation = 3 },
            Spec = spec,
            Status = new HostTaskStatus { State = state, StartedAt = Began },
        };
        return new TaskSeen(task, new HostProfile("prod", "c1", "id", []), new HostSpec(), RestoreEpoch: 0, Turn: null, Result: null);
    }

    private static string Outcome(TaskSeen seen) => TaskDecisions.Decide(seen, Now) switch
    {
        { Effect: not null } => "starts",
        { WakeAt: { } again, Status: var status } => $"{status.State} in {(again - Now).TotalSeconds} s",
        var ended => $"{ended.Status.State}",
    };
}
