using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps.Moment;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>When a run begins and is due, and what is asked before its first change.</summary>
public sealed class RunTests
{
    private const string Daily = Updates + Noon + "repeat: true, ";
    private const string Complete = "conditions: [{type: Complete, status: 'True', observedGeneration: 2}], ";

    [Theory]
    [InlineData("c0:unchecked c1 c2 w1:unchecked w0:unchecked", Updates, "", "w0 Check, w1 Check")]
    [InlineData("c2:unchecked c1:unchecked c0", Updates, "", "c1 Check")]
    [InlineData(Plane + "w0:unchecked w1:unchecked:paused", Updates, "", "")]
    [InlineData("c0 c2:old c1:old", "version: v1.36", "", "c1 from v1.36.2")]
    [InlineData(Plane + "w0:outdated", Updates, "run: {obstacle: full, retryAt: @1}", "")]
    [InlineData(Plane + "w0:outdated", Updates, "run: {obstacle: full, retryAt: @0}", "w0 Check")]
    [InlineData(Plane + "w0:outdated", Updates, "run: {generation: 1}, working: [{name: c0}]", "")]
    public void Workers_are_checked_together_and_servers_alone(string machines, string spec, string status, string next) =>
        Assert.Equal(next, See(machines, spec, status).Does());

    [Theory]
    [InlineData("w0:unchecked", "", SystemStep.Check, false), InlineData("w0:unchecked", "reboot: Always", SystemStep.Check, true)]
    [InlineData("w0:cordoned:outdated", "", SystemStep.Update, false)]
    [InlineData("w0:cordoned:outdated", "reboot: Always", SystemStep.Update, true)]
    public void Machine_is_told_the_versions_and_whether_it_must_be_able_to_boot(string worker, string spec, SystemStep step, bool reboots)
    {
        var order = Order(See(Plane + worker, Updates + spec, "run: {packages: {ssl: '2'}}"));
        Assert.Equal((step, reboots, "2"), (order.Step, order.Reboots, order.Packages!["ssl"]));
    }

    [Theory]
    [InlineData("w0", "", 2, "10.0.0.1", true), InlineData("w0", "PodNetwork/DNS", 2, "10.0.0.1", false)]
    [InlineData("w0", "PodNetwork", 2, null, null), InlineData("c3", "", 2, null, null), InlineData("w0", "", 1, null, null)]
    public void Pod_network_is_tested_on_a_Node_with_room(string machine, string skipped, int room, string? service, bool? dns)
    {
        var seen = See($"{Plane} w9 {machine}:unchecked", $"{Updates} acknowledge: [{skipped}]");
        var (pod, pods) = (seen.Pods[^1], new Dictionary<string, string> { ["pods"] = $"{room}" });
        var ended = ((string[])["Succeeded", "Failed"]).Select(phase => pod with { Status = new() { Phase = phase } });
        seen = seen with { Nodes = [.. seen.Nodes.Select(node => node with { Status = node.Status! with { Allocatable = pods } })] };
        var test = Order(seen with { Load = new(seen.Nodes, [.. seen.Pods, .. ended], []) }).Test!;
        Assert.Equal((service, dns), (test.ApiService, test.Dns));
    }

    [Theory]
    [InlineData("10.96.0.0/12,fd00::/108", "10.96.0.1"), InlineData("fd00::/108", "fd00::1")]
    public void Service_of_the_API_has_the_first_address_of_the_first_range(string ranges, string address)
    {
        var status = Read<HostStatus>($"programs: [{{name: kube-apiserver, flags: {{service-cluster-ip-range: '{ranges}'}} }}]");
        Assert.Equal(address, NetworkTest.ApiService([new(), new() { Status = status }]));
    }

    [Theory]
    [InlineData("lb0 c0 w0", Updates, "c0 lb0"), InlineData("lb0 lb1 c0 c1", Updates, ""), InlineData("lb0 c0", "reboot: Always", "")]
    [InlineData("c0:etcd c1:etcd c2", Updates, "c0 c1"), InlineData("c0:etcd c1:etcd c2:etcd", Updates, "")]
    [InlineData(Plane + "w0:haproxy", Updates, "w0"), InlineData(Plane + "lb0 w0:haproxy", Updates, "lb0")]
    [InlineData("lb0 c0", Updates + "acknowledge: [Downtime/c0, Capacity/lb0]", "lb0"), InlineData("lb0 c0", Updates + "hosts: [c0]", "c0")]
    [InlineData("c0", "version: v1.36, repeat: true", ""), InlineData("c0", "reboot: Always, repeat: true", "c0")]
    [InlineData("c0", Updates + "version: v1.38.0", "")]
    public void Downtime_of_the_API_needs_consent_for_each_machine(string machines, string spec, string blocking) =>
        Assert.Equal(blocking, See(machines, spec).Decide().Status.Blockers.Words(blocker => blocker.Name.Split("Downtime/")[1]));

    [Theory]
    [InlineData("etcd: {}", 0), InlineData("health: {faults: [{program: kubelet}, {program: etcd}]}", 0)]
    [InlineData("health: {faults: [{program: kubelet}]}", 2)]
    public void Member_of_etcd_that_is_stopped_counts_for_the_quorum(string status, int blockers)
    {
        var seen = See("c0:etcd c1:etcd", Updates);
        Assert.Equal(blockers, Servers.Blockers(seen.Upgrade.Spec, [.. seen.Hosts, new() { Status = Read<HostStatus>(status) }]).Count());
    }

    [Theory]
    [InlineData("w0", Complete + "completedAt: @-60", true), InlineData("w0", Complete + "completedAt: @0", false)]
    [InlineData("w0:cordoned", Complete + "completedAt: @-60", false), InlineData("w0", "othersDoneAt: @-60", true)]
    [InlineData("w0", "othersDoneAt: @0", false), InlineData("w0", Failed + "othersDoneAt: @-60", false)]
    [InlineData("w0:cordoned", "othersDoneAt: @-60", false), InlineData("w0:untested", "othersDoneAt: @-60", false)]
    [InlineData("w0", "working: [{name: w0}], othersDoneAt: @-60", false)]
    public void Next_window_begins_a_new_run_unless_a_machine_is_half_way(string worker, string status, bool begins) =>
        Assert.Equal(begins, See(Plane + worker, Daily, status).Decide().Status.Run is null);

    [Theory]
    [InlineData(Complete + "completedAt: @-60", -60), InlineData("othersDoneAt: @-60", -900)]
    public void New_run_remembers_the_last_success_and_what_is_unfinished(string last, int success)
    {
        var status = See(Plane, Daily, last + ", previousCompletedAt: @-900, held: [{name: w0}], retrying: [{host: w1}]").Decide().Status;
        Assert.Equal((success, false, UpgradePhase.Checking), (status.PreviousCompletedAt.Seconds(), status.Is("Complete"), status.Phase));
        Assert.Equal(("w0", "w1"), (status.Held![0].Name, status.Retrying![0].Host));
    }

    [Fact]
    public void New_run_keeps_all_conditions_but_Complete()
    {
        const string conditions = "conditions: [{type: Complete, status: 'True', observedGeneration: 2}, {type: Ready, status: 'True'}]";
        var status = See(Plane, Daily, "completedAt: @-60, " + conditions).Decide().Status;
        Assert.Equal((UpgradePhase.Checking, "Ready"), (status.Phase, status.Conditions.Words(condition => condition.Type)));
    }

    [Theory]
    [InlineData(Daily, 0, true), InlineData(Daily, -60, false), InlineData(Updates + Night + "repeat: true", -60, false)]
    [InlineData(Updates + Night, -60, true)]
    public void Edit_of_a_complete_upgrade_continues_its_run_only_in_the_same_window(string spec, int completed, bool continues)
    {
        var run = See(Plane, spec, $"completedAt: @{completed}, run: {{generation: 1}}").Decide().Status.Run!;
        Assert.Equal((continues, false), (run.Machines[0].TestedAt is not null, run.Machines[0].Checked));
    }

    /// <summary>The upgrade is 48 hours old, so it has seen a window 35 hours ago.</summary>
    [Theory]
    [InlineData(Updates, "", 120), InlineData(Updates + "canary: {soak: 2h}", "", 122), InlineData(Updates, Complete, null)]
    [InlineData(Updates + Night, "", -34), InlineData(Updates + Night, "previousCompletedAt: @-60", 14)]
    [InlineData(Daily, Complete + "completedAt: @0, previousCompletedAt: @-60", 25)]
    [InlineData(Updates + Night + "canary: {soak: 59m}", "", -34), InlineData(Updates + Night + "canary: {soak: 1h}", "", -10)]
    [InlineData(Release, "", null), InlineData(Release + Night, "", -34), InlineData(Release + Night + "paused: true", "", null)]
    [InlineData(Release + Night, "startedAt: @0", null), InlineData(Release + Night, "startedAt: @0, othersDoneAt: @0, held: []", -34)]
    [InlineData(Night + Release + "via: [v1.35.1]", "target: v1.35.1", -34)]
    [InlineData(Night + Release + "via: [v1.35.1]", "target: v1.36.3", null)]
    public void Run_is_due_at_the_end_of_its_window_or_after_a_week(string spec, string status, int? hours) =>
        Assert.Equal(hours * 3600, RunSchedule.DueAt(See("", spec, status).Upgrade).Seconds());

    private static SystemOrder Order(UpgradeSeen seen) => Assert.IsType<MachineEffect.Order>(seen.Decide().Effect).Spec.System!;
}
