using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Stages;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps.Moment;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>What a step waits for, and what happens when something comes in between.</summary>
public sealed class InterruptedStepTests
{
    private const string Open = "trial: {id: '7', from: v1.36.3, to: v1.37.1, stage: Running, startedAt: @-60}, ";

    [Fact]
    public void No_snapshot_is_taken_for_a_machine_that_could_not_begin() =>
        Assert.Equal("", (See("c0:old:paused", Release) with { Backups = [.. new ModelBackup { State = "idle" }.At(Now)] }).Does());

    [Fact]
    public void Stages_list_the_programs_of_the_control_plane_before_those_of_workers()
    {
        var seen = See("w0:old c0:old", Release);
        var plan = UpgradePlan.Of(seen.Upgrade.Spec, seen.Hosts);
        var programs = UpgradeStages.Of(seen.Upgrade).SelectMany(stage => stage.Programs(plan));
        Assert.Equal("kube-apiserver kubelet", programs.Words(part => part.Program));
    }

    [Theory]
    [InlineData("c0 w0:cordoned undescribed", "", "uncordon w0"), InlineData("c0 w0:cordoned", "paused: true", "uncordon w0")]
    [InlineData("c0 w0:cordoned w1:old w2", "maxUnavailable: 2, paused: true", "uncordon w0")]
    [InlineData("c0 w0:cordoned", "coreDNS: v1.13.2", "uncordon w0")]
    public void Finished_worker_gets_its_pods_back_whatever_waits(string machines, string spec, string next) =>
        Assert.Equal(next, See(machines, Release + spec).Does());

    [Fact]
    public void Worker_that_a_person_uncordons_is_cordoned_again_before_an_eviction()
    {
        var seen = See("c0 w0:old:draining w1", Release);
        Assert.Equal("cordon w0", (seen with { Nodes = [seen.Nodes[0] with { Spec = new() }, seen.Nodes[1]] }).Does());
    }

    [Theory]
    [InlineData("w0", "w0 v1.36.2"), InlineData("w0:old", "uncordon w0"), InlineData("w0:old:untested", "")]
    public void Failed_worker_goes_back_and_gets_pods_unless_it_is_untested(string worker, string next) => Assert.Equal(
        next, See($"{Plane} {worker}:cordoned", Release + Updates, Failed + "working: [{name: w0, previous: {kubelet: v1.36.2}}]").Does());

    [Theory]
    [InlineData("reboot: {}", "startedAt: @-900"), InlineData(null, "")]
    public void First_failure_is_not_replaced_by_a_later_one(string? task, string since)
    {
        const string working = "working: [{name: c0, done: [kube-apiserver.service, kube-apiserver.service]}]";
        var seen = See("c0:old w0", Release, Failed + working) with { Probe = new() { Failed = 9 } };
        seen = seen with { Upgrade = seen.Upgrade with { Spec = seen.Upgrade.Spec with { MaxFailedRequests = 0 } } };
        Assert.Equal("w0", (task is null ? seen : seen.Doing("c0", task, "state: Running, " + since)).Decide().Status.Failure!.Host);
    }

    [Fact]
    public void Machine_without_a_boot_id_is_not_rebooted() => Assert.True(
        See("c0 w0", Release + "reboot: Always").Reporting("w0", status => status with { BootID = null }).Decide().Status.Is("Complete"));

    [Theory]
    [InlineData(HostRole.Etcd, "cordon w1"), InlineData(HostRole.Worker, "cordon w0, cordon w1")]
    public void Kubelet_of_an_etcd_machine_does_not_go_with_workers(HostRole role, string next)
    {
        var seen = See("c0 w0:old w1:old w2", Release + "maxUnavailable: 2").Reporting("w0", status => status with { Role = role });
        Assert.Equal(next, seen.Does());
    }

    [Theory]
    [InlineData("w0 w1:outdated", "", "cordon w1"), InlineData("w0:outdated w1:outdated", "", "cordon w0")]
    [InlineData("w0 w1:outdated w2:cordoned", "", "uncordon w2, cordon w1")]
    [InlineData("w0 w1:outdated w2:cordoned:untested", "", "w2 Test"), InlineData("w0 w1", ", soak: 1h", "")]
    public void Without_a_soak_the_others_follow_the_canary_unless_one_is_untested(string workers, string soak, string next)
    {
        var seen = See($"{Plane} {workers} w8 w9", $"{Updates} maxUnavailable: 2, canary: {{hosts: [w0]{soak}}}");
        Assert.Equal(next, seen.Does());
    }

    [Fact]
    public void Upgrade_wakes_up_at_the_end_of_the_soak() => Assert.Equal(
        3591, See("c0 w0 w1:old", Release + "canary: {hosts: [w0], soak: 1h}", "canaryDoneAt: @-9").Decide().WakeAt.Seconds());

    [Fact]
    public void Soak_does_not_count_while_the_control_plane_is_unknown() => Assert.Null(
        See("c0 undescribed w0", Release + "canary: {hosts: [w0], soak: 1h}", "canaryDoneAt: @-9").Decide().Status.CanaryDoneAt);

    [Theory]
    [InlineData("Succeeded", "v1.36.3"), InlineData("Failed", null)]
    public void Rehearsal_is_noted_and_cleared_unless_a_restore_has_made_it_fail(string state, string? noted)
    {
        var seen = See("c0:old", Release, "working: [{name: c0}], rehearsal: {version: v1.36.1}")
            .Doing("c0", "rehearse: {version: v1.36.3, source: {snapshot: s}}, restoreEpoch: 5", "state: " + state);
        Assert.Equal((noted, null, "clear c0"), (seen.Decide().Status.Rehearsal?.Version, seen.Decide().Status.Working, seen.Does()));
    }

    [Fact]
    public void Search_for_a_patch_release_is_told_how_old_it_must_be()
    {
        var order = Assert.IsType<MachineEffect.Order>(See("c0", "version: v1.36, minReleaseAge: 72h").Decide().Effect);
        Assert.Equal(TimeSpan.FromDays(3), order.Spec.FindPatch!.MinAge);
    }

    [Fact]
    public void Next_window_begins_no_run_while_a_task_is_under_way() => Assert.NotNull(
        See(Plane, Updates + Noon + "repeat: true", "othersDoneAt: @-60").Doing("c0", "reboot: {}").Decide().Status.Run);

    [Fact]
    public void Count_of_requests_goes_on_with_the_next_release()
    {
        var seen = See("c0", "version: v1.37.1, via: [v1.36.3]") with { Probe = new() { Requests = 7 } };
        Assert.Equal(("v1.37.1", 7), (seen.Decide().Status.Target, seen.Decide().Status.Probe!.Requests));
    }

    [Theory]
    [InlineData("a", false), InlineData("z", true)]
    public void Refusal_needs_no_person_while_an_earlier_upgrade_may_end_it(string name, bool stalled)
    {
        var other = See("", Release).Upgrade;
        var seen = See("c0", "version: v1.38.0") with { Others = [other with { Metadata = other.Metadata with { Name = name } }] };
        Assert.Equal(stalled, seen.Decide().Status.Is("Stalled"));
    }

    [Theory]
    [InlineData(Trial, "Alpha/kube-apiserver/Gate"), InlineData("version: v1.37.1", "")]
    public void Alpha_setting_blocks_only_a_trial(string spec, string blocking)
    {
        var seen = See("c0", spec).Running("c0", program => program with { Alpha = ["Gate"] }) with { Load = new([], [], []) };
        Assert.Equal(blocking, seen.Decide().Status.Blockers.Words(blocker => blocker.Name));
    }

    [Theory]
    [InlineData("c0", "1m", 1), InlineData("c0", "2m", 0), InlineData("w0", "1m", 0)]
    public void Edit_of_a_control_plane_machine_blocks_the_commit_once_that_is_due(string edited, string length, int blockers)
    {
        var seen = See("c0:Running w0", "version: v1.37.1, trial: " + length, Open).Running(edited, one => one with { Edited = "flags" });
        Assert.Equal(blockers, seen.Decide().Status.Blockers?.Count ?? 0);
    }

    [Theory]
    [InlineData("", TrialStage.Undone, 2L), InlineData("working: [{name: c0}]", TrialStage.Undoing, null)]
    public void Trial_is_undone_for_this_spec_when_all_machines_have_reported(string working, TrialStage stage, long? generation)
    {
        var trial = See("c0:Undone", Trial, Open + working).Decide().Status.Trial!;
        Assert.Equal((stage, generation), (trial.Stage, trial.Generation));
    }
}
