using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps.Moment;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>Which machine goes next, and what it does in its turn.</summary>
public sealed class MachineTurnTests
{
    private const string Two = "maxUnavailable: 2, ";
    private const string Soak = "canary: {hosts: [w0], soak: 1h}";

    [Theory]
    [InlineData("c0 w0:old w1:old w2:old w3:unready", Release + Two, "cordon w0")]
    [InlineData("c0 w0:old w1:unready w2", Release, "")]
    [InlineData("c0 w0:old:sick w1:old:unready w2:old w3", Release + "maxUnavailable: 3", "cordon w2")]
    [InlineData("c0 w0:old w1:rebooting", Release, ""), InlineData("c0 w0:old w1:closed", Release, "cordon w0")]
    [InlineData("c0 w0:old:closed w1:old w2:closed", Release + Two, "cordon w0")]
    [InlineData("c0 w0:old:draining w1:old w2 w3", Release + Two, "evict w0, cordon w1")]
    [InlineData("c0 w0:old:draining w1:old w2 w3", Release + Two + Soak, "evict w0")]
    [InlineData(Plane + "w0:cordoned:untested w1:outdated w2 w3", Updates + Two, "w0 Test")]
    [InlineData(Plane + "w0:outdated w1:untested", Updates + Soak, "cordon w1")]
    public void Worker_begins_only_if_it_works_and_the_cluster_can_spare_it(string machines, string spec, string next) =>
        Assert.Equal(next, See(machines, spec).Does());

    [Theory]
    [InlineData("a0:old w0:old w1", Release + Two, "cordon w0"), InlineData("a0:old a1:old w0", Release + Two, "cordon a0")]
    [InlineData("a0:old:draining w0:old w1", Release + Two, "evict a0")]
    [InlineData("a0:old w0:old:draining w1", Release + Two + "canary: {hosts: [a0]}", "evict w0")]
    [InlineData(Plane + "lb0:outdated lb1 m0:outdated", Updates, "m0 Update")]
    [InlineData("c0:outdated c1 c2 lb0 lb1:sick", Updates, ""), InlineData("c0:outdated:paused c1 c2", Updates, "")]
    [InlineData(Plane + "lb0:outdated:sick:untested lb1", Updates, "lb0 Update")]
    [InlineData(Plane + "lb0:outdated:down:untested lb1", Updates, ""), InlineData(Plane + "lb0:outdated:sick lb1", Updates, "")]
    [InlineData("c0:reboot c1 c2", Updates + "reboot: IfRequired", "c0 Reboot")]
    [InlineData("c0:reboot:dpkg c1 c2", Updates + "reboot: IfRequired", "")]
    [InlineData("c0:paused c1", "coreDNS: v1.13.2", "c1 v1.13.2"), InlineData("c0:paused w0", "coreDNS: v1.13.2", "")]
    public void Server_goes_alone_after_the_workers_and_only_while_it_and_the_balancers_work(string machines, string spec, string next) =>
        Assert.Equal(next, See(machines, spec).Does());

    [Theory]
    [InlineData("outdated", Night + "reboot: IfRequired", "", "uncordon w0"), InlineData("outdated", Night, "", "w0 Update")]
    [InlineData("outdated:untested", Night + "reboot: IfRequired", "", "w0 Update")]
    [InlineData("reboot", Night + "reboot: IfRequired", "", "uncordon w0")]
    [InlineData("reboot", Night + "reboot: IfRequired", "done: [kubelet.service]", "w0 Reboot")]
    [InlineData("old", Night + Release + "reboot: IfRequired", "", "w0 v1.36.3")]
    [InlineData("outdated:reboot:dpkg", "reboot: IfRequired", "", "w0 Update"), InlineData("untested:dpkg", "", "", "w0 Test")]
    [InlineData("reboot", "reboot: IfRequired", "bootID: earlier", "uncordon w0")]
    [InlineData("reboot", "reboot: IfRequired", "bootID: earlier, done: [packages]", "w0 Reboot")]
    public void Drained_worker_is_changed_unless_a_reboot_is_late_or_needless(string traits, string spec, string progress, string next) =>
        Assert.Equal(next, See($"{Plane} w0:cordoned:{traits} w1", Updates + spec, $"working: [{{name: w0, {progress}}}]").Does());

    [Theory]
    [InlineData("old:draining", "startedAt: @-3599", "evict w0", null), InlineData("old:draining", "startedAt: @-3600", "", "w0")]
    [InlineData("draining", "", "uncordon w0", null), InlineData("old:draining:data", "done: [containerd.service]", "", "w0")]
    [InlineData("cordoned:unready", "startedAt: @-900, updatedAt: @-299", "", null)]
    [InlineData("cordoned:unready", "startedAt: @-900, updatedAt: @-300", "", "w0")]
    public void Worker_fails_when_its_pods_cannot_leave_or_its_Node_is_late(string traits, string progress, string next, string? failed)
    {
        var seen = See($"c0 w0:{traits} w1", Release, $"working: [{{name: w0, {progress}}}]");
        Assert.Equal((next, failed), (seen.Does(), seen.Decide().Status.Failure?.Host));
    }

    [Theory]
    [InlineData("c0 c1:old", Release, -14, "", 1), InlineData("c0 c1:old", Release, -15, "c1 v1.36.3", null)]
    [InlineData("c0:down c1:old", Release, -15, "", 180), InlineData("c0:replaced c1:old", Release, -1, "c1 v1.36.3", null)]
    [InlineData("c0 c1:outdated c2", Updates, -14, "", 1), InlineData("c0 c1:outdated c2", Updates, -15, "c1 Update", null)]
    [InlineData("c0:Running c1", Trial, -14, "", 1), InlineData("c0:Running c1", Trial, -15, "c1 Begin kube-apiserver", 5)]
    public void Next_server_waits_until_the_last_has_reported_and_has_clients(string machines, string spec, int ago, string next, int? wake)
    {
        var seen = See(machines, spec, $"working: [{{name: c0, startedAt: @-60, updatedAt: @{ago}, done: [test]}}]");
        Assert.Equal((next, wake), (seen.Does(), seen.Decide().WakeAt.Seconds()));
    }

    [Theory]
    [InlineData("c0:old w0:old:cordoned w1", Release, "working: [{name: w0}]", "c0 v1.36.3")]
    [InlineData("c0 w0:old:cordoned w1", Release + "hosts: [w0, w9]", "working: [{name: w0}]", "")]
    [InlineData("c0:old w0:cordoned w1", Release, "working: [{name: w0}]", "uncordon w0")]
    [InlineData("c0:old w0:cordoned w1", Release, "", "c0 v1.36.3")]
    [InlineData("c0:untested c1 c2 w0", Updates, Failed + "working: [{name: c0, done: [packages]}]", "")]
    [InlineData("c0:old w0", Release, Failed + "working: [{name: c0, done: [kube-apiserver.service]}]", "")]
    [InlineData("c0 w0:cordoned w1:cordoned", Release, Failed + "working: [{name: w1, previous: {kubelet: v1.36.2}}]",
        "uncordon w0, uncordon w1")]
    public void Begun_machine_yields_to_the_control_plane_and_to_a_failure(string machines, string spec, string status, string next) =>
        Assert.Equal(next, See(machines, spec, status).Does());

    [Theory]
    [InlineData("", "v1.36.2", "0"), InlineData("previous: {kubelet: v1.36.1}, bootID: first", "v1.36.1", "first")]
    public void Worker_remembers_the_release_and_the_boot_that_it_began_with(string progress, string release, string boot)
    {
        var worker = See("c0 w0:old:cordoned", Release, $"working: [{{name: w0, {progress}}}]").Decide().Status.Working!.Single();
        Assert.Equal((release, boot), (worker.Previous!["kubelet"], worker.BootID));
    }

    [Theory]
    [InlineData("", "Running, startedAt: @-899", null, 1), InlineData("", "Running, startedAt: @-900", "w0", 0)]
    [InlineData("rebootTimeout: 1m", "Running", null, 60), InlineData("", "Waiting, startedAt: @-900", null, 180)]
    public void Reboot_that_has_begun_must_end_in_time(string spec, string state, string? failed, int wake)
    {
        var decision = See("c0 w0:cordoned", "reboot: Always, " + spec).Doing("w0", "reboot: {}", "state: " + state).Decide();
        Assert.Equal((failed, wake), (decision.Status.Failure?.Host, decision.WakeAt.Seconds()));
    }

    [Theory]
    [InlineData("w0", -3599, ""), InlineData("w0", -3600, "w0 Test"), InlineData("w0:paused", -3600, "")]
    [InlineData("w0:tested", -3600, "cordon w1")]
    public void Others_begin_when_the_canary_has_passed_a_test_after_its_soak(string canary, int doneAt, string next) =>
        Assert.Equal(next, See($"{Plane} {canary} w1:outdated", Updates + Soak, $"canaryDoneAt: @{doneAt}").Does());

    [Theory]
    [InlineData("w0 w1:outdated", "", 0), InlineData("w0 w1:unchecked", "", null), InlineData("w0 w1:unchecked", "canaryDoneAt: @-9", -9)]
    [InlineData("w0:outdated w1", "canaryDoneAt: @-9", null), InlineData("c3:old w0 w1:unchecked", "canaryDoneAt: @-9", null)]
    public void Soak_counts_from_when_the_canary_and_the_control_plane_are_done(string machines, string status, int? since) =>
        Assert.Equal(since, See(Plane + machines, Release + Updates + Soak, status).Decide().Status.CanaryDoneAt.Seconds());

    [Theory]
    [InlineData("a0:outdated w1:outdated", "w0", "", "w1"), InlineData("w1:outdated w2:untested", "w0", "", "w2")]
    [InlineData("lb0:outdated m0:outdated w1", "w0", "", "m0"), InlineData("w1:outdated w2:outdated", "w0, w2", "", null)]
    [InlineData("w1:outdated w2:unchecked", "w0", "", null), InlineData("w1:outdated w2", "w0", "standIn: w2", "w2")]
    [InlineData("w1:outdated w2:outdated:data", "w0", "standIn: w2", "w1")]
    public void Next_machine_stands_in_while_all_canaries_are_held(string others, string canaries, string status, string? standIn)
    {
        var seen = See($"{Plane} w0:outdated:data {others}", $"{Updates} canary: {{hosts: [{canaries}]}}", status);
        Assert.Equal(standIn, seen.Decide().Status.StandIn);
    }

    [Theory]
    [InlineData("w2:outdated", false, "w1"), InlineData("w2", true, null)]
    public void Machine_that_stood_in_is_named_until_the_upgrade_is_complete(string last, bool complete, string? standIn)
    {
        var status = See($"{Plane} w0 w1 {last}", Updates + "canary: {hosts: [w0]}", "standIn: w1").Decide().Status;
        Assert.Equal((complete, standIn), (status.Is("Complete"), status.StandIn));
    }
}
