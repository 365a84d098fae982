using System.Text.Json.Nodes;
using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps.Moment;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>How the turn of a machine begins and ends.</summary>
public sealed class MachineVisitTests
{
    [Theory]
    [InlineData("c0:outdated:sick c1 c2 lb0 lb1", ""), InlineData("c0:outdated c1 c2 lb0 lb1 w0:sick", "c0 Update")]
    [InlineData(Plane + "lb0:outdated lb1:down", ""), InlineData(Plane + "a0:outdated w0", "cordon a0")]
    [InlineData("c0:outdated c1 c2 w0:cordoned w1", "uncordon w0"), InlineData("c0:outdated c1:untested c2", "c1 Test")]
    public void Server_begins_when_no_worker_is_away_and_the_other_balancers_work(string machines, string next) =>
        Assert.Equal(next, See(machines, Updates).Does());

    [Theory]
    [InlineData("c0:outdated c1 c2 lb0:sick lb1", "lb0"), InlineData("c0:outdated:paused c1 c2 lb0:sick lb1", "spec.paused")]
    [InlineData("c0:reboot:dpkg c1 c2", "linux"), InlineData(Plane + "w0:outdated:sick w1", "a service is down")]
    [InlineData(Plane + "w0:outdated:unready w1", "describe node w0")]
    public void Machine_that_cannot_begin_says_why(string machines, string cause) =>
        Assert.Contains(cause, See(machines, Updates + "reboot: IfRequired").Ready(), StringComparison.Ordinal);

    [Theory]
    [InlineData(true, "cordon a0"), InlineData(false, "")]
    public void Server_with_a_kubelet_or_a_Node_is_not_changed_without_a_drain(bool hasNode, string next)
    {
        var seen = See(Plane + "a0:outdated w0", Updates);
        seen = hasNode
            ? seen.Reporting("a0", status => status with { Programs = [status.Programs![0]] })
            : seen with { Nodes = [seen.Nodes[1]] };
        Assert.Equal(next, seen.Does());
    }

    [Fact]
    public void Nodes_that_use_up_the_limit_are_named()
    {
        var words = See("c0 w0:old w1:unready w2 w3:unready", Release).Ready().Split(' ', ',');
        Assert.Equal("w1 w3", words.Where(word => word.StartsWith('w')).Words(word => word));
    }

    [Theory]
    [InlineData("w0:old w1:old w2:old w3:old w4:old", "2", "cordon w0, cordon w3"), InlineData("w0:old w1:old", "'100%'", "cordon w0")]
    [InlineData("w3:old w2:old w1:old w0:old", "2", "cordon w0, cordon w2"), InlineData("w0:old w1:old", "'1%'", "cordon w0")]
    [InlineData("w0:old w1:old w2:closed", "2", "cordon w0"), InlineData("w0:old:cordoned w1:old w2:closed", "2", "w0 v1.36.3")]
    public void Workers_of_a_round_reach_across_all_names_and_leave_one_open(string workers, string most, string next) =>
        Assert.Equal(next, See("c0 " + workers, $"{Release} maxUnavailable: {most}").Does());

    [Theory]
    [InlineData("v1.36.3 0", "reboot", "uncordon w0"), InlineData("v1.36.3 earlier", "reboot", ""), InlineData("v1.36.2 0", "reboot", "")]
    [InlineData("v1.36.3", "reboot", "uncordon w0"), InlineData("v1.36.3 earlier", "packages", "uncordon w0")]
    public void Worker_gets_pods_when_its_Node_shows_its_boot_and_its_release(string shown, string done, string next)
    {
        var seen = See(Plane + "w0:cordoned", Updates, $"working: [{{name: w0, updatedAt: @-9, done: [{done}]}}]");
        Assert.Equal(next, seen.Showing("w0", shown).Does());
    }

    [Theory]
    [InlineData("timeout: 1m", -59, "evict w0"), InlineData("timeout: 1m", -60, "")]
    [InlineData("timeout: 1m, onTimeout: Delete", -60, "Delete")]
    public void Drain_ends_as_its_spec_says(string drain, int started, string next) => Assert.Equal(
        next, See("c0 w0:old:draining w1", $"{Release} drain: {{{drain}}}", $"working: [{{name: w0, startedAt: @{started}}}]").Does());

    [Theory]
    [InlineData("", 1, "c0 v1.36.3", null), InlineData("", 2, "", "c0"), InlineData("updatedAt: @0,", 2, "", null)]
    [InlineData("updatedAt: @-60,", 1, "c0 v1.36.3", null)]
    public void Program_that_keeps_its_release_is_upgraded_twice_at_most(string progress, int tries, string next, string? failed)
    {
        var done = string.Join(", ", Enumerable.Repeat("kube-apiserver.service", tries));
        var seen = See("c0:old", Release, $"working: [{{name: c0, {progress} done: [etcd.service, {done}]}}]");
        Assert.Equal((next, failed), (seen.Does(), seen.Decide().Status.Failure?.Host));
    }

    [Theory]
    [InlineData("system: {step: Update}", "packages", true, -1), InlineData("reboot: {}", "reboot", true, -1)]
    [InlineData("system: {step: Test}", "test", false, 0)]
    public void Visit_of_a_command_remembers_each_task(string task, string step, bool untested, int testedAt)
    {
        var seen = See("w0", Updates);
        var visit = MachineVisit.Of(seen, seen.Hosts[0], new() { Done = ["earlier"] })
            .After(Read<HostTaskSpec>(task), new(TaskEnding.Succeeded, Now, ""), Now);
        Assert.Equal(["earlier", step], visit.Progress.Done);
        Assert.Equal((untested, testedAt, Now), (visit.Entry!.Untested, visit.Entry.TestedAt.Seconds(), visit.Progress.UpdatedAt));
    }

    [Fact]
    public void Other_task_of_a_command_counts_as_a_change_and_needs_no_test()
    {
        var seen = See("w0", Updates);
        var visit = MachineVisit.Of(seen, seen.Hosts[0], new())
            .After(Read<HostTaskSpec>("upgrade: {unit: kubelet.service}"), new(TaskEnding.Succeeded, Now, ""), Now);
        Assert.Single(visit.Progress.Done!);
        Assert.Null(TurnStages.Next(visit, Now));
    }

    [Theory]
    [InlineData("w0", "{apiService: 10.0.0.1}", true), InlineData("w0:marked", "{}", false), InlineData("w0", "{}", null)]
    [InlineData("w0:marked", "{apiService: 10.0.0.1}", null)]
    public void Node_is_marked_for_as_long_as_its_pod_network_is_tested(string worker, string test, bool? wanted)
    {
        var effect = See($"{Plane} {worker} w1", Updates).Doing("w0", $"system: {{step: Test, test: {test}}}").Decide().Effect;
        Assert.Equal(wanted, ((UpgradeEffect.MarkForTest?)effect)?.IsWanted);
    }

    [Theory]
    [InlineData(true, "next", "true", "next"), InlineData(true, null, "true", null), InlineData(false, "next", null, null)]
    public async Task Mark_selects_the_Node_and_names_the_upgrade_that_owns_it(bool wanted, string? owner, string? label, string? note)
    {
        var api = new CannedApi(_ => (200, "{}"));
        var node = See("w0", Updates).Nodes[0] with { Metadata = new() { Name = "w0", Uid = "u" } };

        await NetworkTest.Apply(new KubernetesClient(api), node, wanted, owner, TestContext.Current.CancellationToken);

        var (_, path, body) = Assert.Single(api.Requests);
        var sent = JsonNode.Parse(body)!["metadata"]!;
        Assert.Contains("force=true", path, StringComparison.Ordinal);
        Assert.Equal(("u", label, note), ((string?)sent["uid"], Mark("labels"), Mark("annotations")));
        Assert.Equal(note is null, sent["annotations"] is null);

        string? Mark(string kind) => (string?)sent[kind]?["daytwo.dev/network-test"];
    }
}
