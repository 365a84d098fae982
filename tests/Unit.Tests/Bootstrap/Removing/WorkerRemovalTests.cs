using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Trials;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Removing;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Results;
using Daytwo.Unit.Tests.Bootstrap.Support;

namespace Daytwo.Unit.Tests.Bootstrap.Removing;

public sealed class WorkerRemovalTests : RemovalStory
{
    private const string Owner = """{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"db","uid":"2","controller":true}""";
    private const string EmptyDir = """{"name":"data","emptyDir":{}}""";
    private const string HostPath = """{"name":"data","hostPath":{"path":"/srv/data"}}""";

    [Fact]
    public async Task Worker_is_drained_and_wiped_before_the_api_forgets_it()
    {
        Place(isOwned: true, "");

        await Remove("w1");

        Assert.Equal($"PATCH nodes, POST eviction, wipe w1, {FromApi}", Changes);
        Assert.True(Assert.Single(Machines.Orders(Verbs.Remove)).Order.Others);
        Assert.Equal(("w1", 0), (Machines.Asked(ScriptedMachines.Lock), Machines.OpenConnections));
        Assert.All(["Node/w1", "Host/w1", "HostTask/w1"], name => Assert.Contains(Progress, said => Names(said, name)));
    }

    [Fact]
    public async Task Caller_can_stop_the_removal_before_the_drain()
    {
        Place(isOwned: true, "");

        await Refused("stop", () => Remove("w1", beforeStep: () => throw new BootstrapException("stop")));

        Assert.Empty(Changes);
    }

    [Fact]
    public async Task Gone_worker_is_not_asked_and_only_the_objects_that_were_seen_are_deleted()
    {
        Place(isOwned: false, EmptyDir);

        await Remove("w1", Gone);

        Assert.Equal(FromApi, Changes);
        Assert.Empty(Machines.Heard);
        Assert.All(
            Api.Requests.Where(one => one.Method == "DELETE"), one => Assert.True(Names(one.Body, "uid-of-" + one.Path.Split('/')[^2])));
        var mark = Api.Requests.Last(one => one.Method == "PATCH");
        Assert.True(Names(mark.Body, """{"daytwo.dev/abandoned":"removed"}""") && Names(mark.Body, "uid-of-hosttasks"));
        Assert.True(Names(mark.Path, "force=true"));
    }

    [Fact]
    public async Task Removal_goes_on_when_the_objects_are_gone_already()
    {
        Objects.Clear();

        await Remove("w1");

        Assert.Equal("wipe w1", Changes);
    }

    [Fact]
    public async Task Machine_with_a_successor_stays_in_the_description()
    {
        await Remove("w1", Gone, hasSuccessor: true);

        Assert.Equal(FromApi["PATCH configmaps, ".Length..], Changes);
    }

    [Theory]
    [InlineData(false, "", false, true, false)]
    [InlineData(false, "", true, false, true)]
    [InlineData(true, EmptyDir, true, false, false)]
    [InlineData(true, HostPath, true, false, false)]
    [InlineData(true, HostPath, false, true, true)]
    public async Task Each_loss_of_a_pod_or_its_data_needs_its_own_consent(bool isOwned, string volume, bool force, bool data, bool removes)
    {
        Place(isOwned, volume);

        await Removes(removes, "shop/db", Remove("w1", new() { Force = force, DeleteLocalData = data }));
    }

    [Theory]
    [InlineData(HostPath, false, false)]
    [InlineData(HostPath, true, true)]
    [InlineData("", false, true)]
    public async Task Disk_of_a_gone_worker_is_destroyed_with_data_only_by_consent(string volume, bool consent, bool removes)
    {
        Place(isOwned: true, volume);

        await Removes(removes, "shop/db", Remove("w1", Gone with { DeleteLocalData = consent }, destroysDisk: true));
    }

    [Theory]
    [InlineData("w1", false)]
    [InlineData("c1", true)]
    public async Task Disk_is_only_looked_at_in_place_of_a_drain(string name, bool gone)
    {
        Place(isOwned: true, HostPath);
        Objects.Remove("nodes");

        await Removes(true, "", Remove(name, new() { Gone = gone }, destroysDisk: true));
    }

    [Theory]
    [InlineData("w1", false, false, "create pods", false)]
    [InlineData("w1", false, false, "delete hosts", false)]
    [InlineData("w1", true, true, "list nodes", false)]
    [InlineData("w1", true, true, "create pods", true)]
    [InlineData("w1", true, false, "delete hosts", true)]
    [InlineData("c1", false, false, "create pods", true)]
    [InlineData("c1", true, false, "delete hosts", false)]
    public async Task Rights_for_steps_that_cannot_be_repeated_are_checked_first(string name, bool gone, bool later, string denied, bool ok)
    {
        Denied = denied;

        await Removes(ok, denied, Remove(name, new() { Gone = gone }, later: later ? [new("list", Node.Resource.Type)] : []));
    }

    [Theory]
    [InlineData("lb", 3, false)]
    [InlineData("c0", 1, false)]
    [InlineData("w0", 1, true)]
    public async Task Balancer_and_last_controller_stay(string name, int controllers, bool removes)
    {
        Spec = Spec with { Controllers = [.. Spec.Controllers.Take(controllers)] };

        await Removes(removes, "daytwo cluster destroy", Remove(name));
    }

    [Fact]
    public async Task Machine_of_an_adopted_cluster_stays()
    {
        Spec = Spec with { Adopted = true };

        await Removes(false, "kubectl delete host w1", Remove("w1", Gone));
    }

    [Fact]
    public async Task Machine_that_does_not_answer_is_not_taken_for_gone()
    {
        Machines.Unreachable["w1"] = ScriptedMachines.Silence;

        await Removes(false, "--gone", Remove("w1"));
    }

    [Theory]
    [InlineData("w0", 0)]
    [InlineData("w1", 1)]
    public async Task Nothing_changes_when_the_machine_is_another_one_or_busy(string answersAs, int busy)
    {
        Machines.Profiles["w1"] = ScriptedMachines.Profile(answersAs);
        Machines.Fail("w1", ScriptedMachines.Lock.Name, busy: true, times: busy);

        await Assert.ThrowsAsync<HostException>(() => Remove("w1"));
        Assert.Empty(Changes);
    }

    [Theory]
    [InlineData("[]", 1_000, false, true)]
    [InlineData("""["example.com/hold"]""", 50, false, true)]
    [InlineData("""["example.com/hold"]""", 50, true, true)]
    [InlineData("""["example.com/hold"]""", 70, false, false)]
    public async Task Finalizers_of_the_node_get_a_minute(string finalizers, int seconds, bool isReplaced, bool succeeds)
    {
        Objects["nodes"] = ""","finalizers":""" + finalizers;
        var after = isReplaced ? (200, """{"metadata":{"name":"w1","uid":"new"}}""") : CannedApi.Refusal(404, "NotFound");
        Intercept = asked => asked == "GET nodes" && Clock.GetElapsedTime(0).TotalSeconds >= seconds ? after : null;

        await (succeeds ? Remove("w1", Gone) : Refused("example.com/hold", () => Remove("w1", Gone)));

        Assert.Equal(FromApi, Changes);
    }

    [Theory]
    [InlineData("DELETE nodes", false)]
    [InlineData("PATCH hosttasks", false)]
    [InlineData("DELETE hosttasks", false)]
    [InlineData("PATCH hosttasks", true)]
    [InlineData("DELETE hosttasks", true)]
    public async Task Refusal_of_the_api_is_a_failure_unless_the_task_has_gone_meanwhile(string refused, bool isCleared)
    {
        Intercept = asked => asked == refused && (!isCleared || Objects.Remove("hosttasks")) ? CannedApi.Refusal(409, "Conflict") : null;

        var failure = await Record.ExceptionAsync(() => Remove("w1", Gone));

        Assert.Equal(isCleared ? null : typeof(ApiErrorException), failure?.GetType());
        Assert.False(Names(Changes, "DELETE hosttasks"));
    }

    [Fact]
    public async Task Destroy_skips_and_names_a_worker_that_is_off()
    {
        Machines.Unreachable["w0"] = ScriptedMachines.Silence;
        var removal = new ClusterRemoval(Spec, Machines.Open, Clock, (_, _) => { });

        Assert.Equal(["lb", "c0", "c1", "c2", "w1"], await removal.Run(default));
        Assert.Equal("w0", Assert.Single(removal.Off).Name);
    }

    [Theory]
    [InlineData(false, 1, 0, true)]
    [InlineData(false, 0, 1, false)]
    [InlineData(true, 0, 0, true)]
    [InlineData(true, 1, 0, false)]
    public async Task Destroy_touches_no_machine_while_one_is_busy_or_would_keep_a_trial(bool adopted, int tried, int busy, bool removes)
    {
        Spec = Spec with { Adopted = adopted };
        Machines.Profiles["c2"] = ScriptedMachines.Profile("c2") with { Adopted = adopted };
        Machines.Fail("w1", ScriptedMachines.Lock.Name, busy: true, times: busy);
        TriedProgram[] programs = [.. Enumerable.Repeat(new TriedProgram("kube-apiserver", "", "", "", ""), tried)];
        Machines.On(UpgradeVerbs.ReadTrial, (_, _) => new(new("1", "v1.36.3", "v1.37.1", TrialState.Running, programs), true));

        var failure = await Record.ExceptionAsync(() => new ClusterRemoval(Spec, Machines.Open, Clock, (_, _) => { }).Run(default));

        Assert.Equal((removes ? 6 : 0, !removes), (Machines.Orders(Verbs.Remove).Length, failure is HostException));
    }

    private static bool Names(string text, string value) => text.Contains(value, StringComparison.Ordinal);

    private async Task Removes(bool expected, string named, Task removal)
    {
        await (expected ? removal : Refused(named, () => removal));
        Assert.Equal((expected, expected), (Changes.Length > 0, Names(Changes, "DELETE hosts")));
    }

    private void Place(bool isOwned, string volume) => Pod = $$"""
        {
          "metadata": {
            "namespace": "shop", "name": "db", "uid": "1",
            "ownerReferences": [{{(isOwned ? Owner : "")}}]
          },
          "spec": {"volumes":[{{volume}}],"containers":[{"name":"db","volumeMounts":[{"name":"data","mountPath":"/data"}]}]},
          "status": {"phase":"Running"}
        }
        """;
}
