using Daytwo.Cloud;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Draining;
using Daytwo.Operator.Fencing;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Unit.Tests.Operator.Repairs;
using static Daytwo.Unit.Tests.Operator.NodePools.Claims.ClaimScenes;

namespace Daytwo.Unit.Tests.Operator.NodePools.Claims;

/// <summary>When the instance of a deleted claim is terminated, and when its pods are freed.</summary>
public sealed class ClaimTerminationTests
{
    private static readonly PlacedPod Evicted = new() { Metadata = new() { Name = "evicted", DeletionTimestamp = Now } };
    private static readonly PlacedPod Finished = new() { Status = new() { Phase = "Succeeded" } };
    private static readonly PlacedPod Cache = new() { Spec = new() { Volumes = [new() { EmptyDir = new() }] } };

    private static readonly PlacedPod Kept = new()
    {
        Metadata = new() { Name = "kept", Annotations = new Dictionary<string, string> { ["karpenter.sh/do-not-disrupt"] = "true" } },
    };

    [Fact]
    public void Nothing_is_terminated_while_EC2_does_not_answer()
    {
        var decision = (Ending.Running() with { Fault = "timeout" }).At(0);

        Assert.Equal((null, 15, "timeout"), (decision.Does, decision.Wakes, decision.Message));
    }

    [Theory]
    [InlineData(false, 119, null, 122), InlineData(false, 120, "Forget", null), InlineData(true, 0, "Forget", null)]
    public void Claim_stays_while_its_request_may_have_started_an_instance(bool isRefused, int seconds, string? does, int? wakes)
    {
        var answer = new LaunchAnswer(1, isRefused ? new LaunchResult.Unavailable("X", "none", Shortage.Offering) : null, null, Now);

        var decision = (Asked.Deleted() with { Answer = answer }).At(seconds);

        Assert.Equal((does, wakes), (decision.Does, decision.Wakes));
    }

    [Fact]
    public void Instance_that_turns_up_after_the_deletion_is_recorded_and_terminated() => Assert.All(
        [Asked with { Instance = Started }, Asked with { Answer = new LaunchAnswer(1, new LaunchResult.Launched(Started), null, Now) }],
        seen =>
        {
            var status = seen.Deleted().At(300).Status;
            Assert.Equal(("i-1", "10.0.0.7", Now), (status.InstanceID, status.Address, status.LaunchedAt));
            Assert.Equal("Terminate", seen.Deleted().After(300).At(300).Does);
        });

    [Fact]
    public void Machine_that_never_joined_is_not_drained() =>
        Assert.Equal("Terminate", Ending.With(old => old with { ReadyAt = null }).At(0).Does);

    [Theory]
    [InlineData(14, null, 17), InlineData(15, "Terminate", null)]
    public void Termination_is_repeated_while_the_instance_runs_on(int seconds, string? does, int? wakes)
    {
        var decision = (Ending with { EndedAt = Now }).At(seconds);

        Assert.Equal((does, wakes), (decision.Does, decision.Wakes));
    }

    [Theory]
    [InlineData(false, false, "Terminate", null), InlineData(true, false, "Fence", 604), InlineData(true, true, null, 616)]
    public void Instance_that_EC2_does_not_list_is_off_only_if_terminated_by_id_and_NotReady(
        bool wasTerminated, bool isReady, string? does, int? wakes)
    {
        var decision = (Ending.In(null).Ready(isReady) with { EndedAt = wasTerminated ? Now : null }).At(601);

        Assert.Equal((does, wakes), (decision.Does, decision.Wakes));
    }

    [Theory]
    [InlineData(InstanceState.Terminated, true, true, "Fence", 3), InlineData(InstanceState.Terminated, false, true, "Fence", 3)]
    [InlineData(InstanceState.ShuttingDown, true, false, null, 3), InlineData(InstanceState.ShuttingDown, false, true, null, 3)]
    [InlineData(InstanceState.ShuttingDown, false, false, "Forget", null)]
    public void Pods_and_volumes_are_freed_only_when_the_instance_is_terminated(
        InstanceState state, bool hasPod, bool hasVolume, string? does, int? wakes)
    {
        var decision = (Ending.In(state).Running(hasPod ? Web : Finished) with { Volumes = hasVolume ? ["data"] : [] }).At(0);

        Assert.Equal((does, wakes), (decision.Does, decision.Wakes));
    }

    [Theory]
    [InlineData(119, null), InlineData(120, "Forget")]
    public void Node_is_fenced_once_and_stays_two_minutes_for_its_volumes_to_detach(int seconds, string? does)
    {
        var seen = Ending.In(InstanceState.Terminated).Running(Web, Finished);

        var later = seen.After(0).WithNode(old => old with { Taints = [FenceTaints.OutOfService] }).At(seconds);

        Assert.Equal([Web], Assert.IsType<ClaimEffect.Fence>(seen.At(0).Effect).Pods);
        Assert.Equal("Fenced", Assert.Single(seen.At(0).Events).Reason);
        Assert.Equal((does, Now, 0), (later.Does, later.Status.TerminatedAt, later.Events.Count));
    }

    [Fact]
    public void Node_is_cordoned_before_anything_else() => Assert.All(
        [Ending, Ending.Running(), Ending.Running(Web, Cache)],
        seen => Assert.Equal("Cordon", seen.WithNode(old => old with { Unschedulable = null }).At(0).Does));

    [Theory]
    [InlineData(false, 3599, "Ending", "web"), InlineData(false, 3600, "DrainBlocked", "web"), InlineData(true, 0, "Ending", "web kept")]
    public void Pod_that_must_not_be_disturbed_is_evicted_only_from_a_reclaimed_machine(
        bool isReclaimed, int seconds, string reason, string evicted)
    {
        var decision = (Ending.Running(Web, Kept) with { TakenBackAt = isReclaimed ? Now : null }).At(seconds);

        Assert.Equal(reason, decision.Reason);
        Assert.Equal(evicted.Split(' '), Assert.IsType<ClaimEffect.Evict>(decision.Effect).Pods.Select(pod => pod.Metadata.Name));
    }

    [Fact]
    public void Last_pod_that_must_not_be_disturbed_is_waited_for()
    {
        var decision = Ending.Running(Kept).At(0);

        Assert.Equal((null, 15), (decision.Does, decision.Wakes));
    }

    [Theory]
    [InlineData(14, null), InlineData(15, "Evict")]
    public void Blocked_drain_asks_the_budget_at_intervals_however_long_another_pod_has_been_ending(int seconds, string? does)
    {
        var decision = (Ending with { Drain = new Drain([Web, Evicted], Now.AddHours(2), []) }).At(7200 + seconds);

        Assert.Equal((does, 7215 + seconds), (decision.Does, decision.Wakes));
    }

    [Theory]
    [InlineData("p1", 1, 119, "Evict"), InlineData("p1", 1, 120, "TerminateAtOnce")]
    [InlineData("p0", 1, 120, "Evict"), InlineData("p1", 2, 120, "Evict")]
    public void Budget_stops_counting_after_two_minutes_unless_the_agent_answers_or_most_look_dead(
        string answers, int dead, int seconds, string does) =>
        Assert.Equal(does, NotReady(answers, dead).After(0).At(seconds).Does);

    [Theory]
    [InlineData(2, true, "Evict"), InlineData(1, false, "TerminateAtOnce")]
    public void Nodes_of_controllers_do_not_count_for_whether_most_look_dead(int dead, bool areReady, string does)
    {
        var seen = NotReady("p1", dead);
        var controllers = "012".Select(number => ModelWorker.HostOf($"c{number}", HostRole.Controller, Now, Now)).ToArray();
        var nodes = controllers.Select(host => new Node { Metadata = host.Metadata, Status = new() { Ready = areReady } });
        seen = seen with { Machines = new([.. seen.Machines.All, .. controllers], null), Nodes = [.. seen.Nodes, .. nodes] };

        Assert.Equal(does, seen.After(0).At(120).Does);
    }

    [Theory]
    [InlineData(119, null), InlineData(120, "Terminate")]
    public void Evicted_pod_is_not_awaited_without_a_kubelet(int seconds, string? does) =>
        Assert.Equal(does, NotReady("p0", 1).Running(Evicted).After(0).At(seconds).Does);

    [Fact]
    public void Time_without_a_kubelet_begins_anew_when_the_Node_was_Ready_or_the_balancer_down()
    {
        var dead = NotReady("p1", 1).After(0);

        Assert.Equal(Now, dead.At(60).Status.NotReadySince);
        Assert.Null(dead.Ready(true).At(60).Status.NotReadySince);
        Assert.Null(WithoutBalancer(dead).At(60).Status.NotReadySince);
        Assert.Contains("lb-1", WithoutBalancer(dead).At(60).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ClaimJoin.Unrepaired, 299, null), InlineData(ClaimJoin.Unrepaired, 300, "Terminate")]
    [InlineData("InstanceEnded", 300, null)]
    public void Ready_worker_that_no_repair_has_cured_waits_five_minutes_for_evicted_pods(string failure, int seconds, string? does)
    {
        var seen = Failed(Ending, failure);

        Assert.Equal(does, seen.Running(Evicted).At(seconds).Does);
        Assert.Equal("Evict", seen.At(seconds).Does);
        Assert.Null(WithoutBalancer(seen.Running(Evicted)).At(seconds).Does);
    }

    [Fact]
    public void EmptyDir_keeps_an_unrepaired_worker_whose_agent_answers()
    {
        var decision = Failed(NotReady("p0", 1), ClaimJoin.Unrepaired).Running(Cache).After(0).At(120);

        Assert.Equal((null, "LocalData", Now), (decision.Does, decision.Reason, decision.Status.NotReadySince));
    }

    [Fact]
    public void Worker_that_stays_for_its_data_names_the_pool_that_can_consent() => Assert.All(
        [Ending.Running(Cache), Ending.Running(Cache).In(InstanceState.Stopped)],
        seen => Assert.Contains(
            "general", (seen with { Pool = new() { Metadata = new() { Name = "general" } } }).At(0).Message, StringComparison.Ordinal));

    /// <summary>Among three workers, of which so many are NotReady, and one has an agent that answers.</summary>
    private static ClaimSeen NotReady(string answers, int dead)
    {
        string[] names = ["p0", "p1", "p2"];
        var hosts = names.Select(name => ModelWorker.HostOf(name, HostRole.Worker, name == answers ? Now : Now.AddHours(-1), Now));
        var nodes = names.Select((name, index) => new Node { Metadata = new() { Name = name }, Status = new() { Ready = index >= dead } });
        return Ending.Ready(false) with { Machines = new FilteredHosts([.. hosts], null), Nodes = [.. nodes] };
    }

    private static ClaimSeen WithoutBalancer(ClaimSeen seen) =>
        seen with { Machines = new([ModelWorker.HostOf("lb-1", HostRole.Balancer, Now.AddHours(-1), Now)], null) { Balancers = ["lb-1"] } };

    private static ClaimSeen Failed(ClaimSeen seen, string reason) =>
        seen.With(old => old with { Conditions = [.. old.Conditions!, new() { Type = "Failed", Status = "True", Reason = reason }] });
}
