using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps.Moment;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>Which stages a spec goes through, and which phase each shows.</summary>
public sealed class StageOrderTests
{
    private const string Dns = "coreDNS: v1.13.2, ";
    private const string Route = "version: v1.38.0, via: [v1.37.1], ";
    private const string OnTrial = "trial: {id: '7', from: v1.36.3, to: v1.37.1, stage: Running, startedAt: @-9}, ";

    [Theory]
    [InlineData(Plane + "w0:unchecked", Updates, "", "Checking"), InlineData("c0:old w0:old", Release + "rehearse: true", "", "Rehearsing")]
    [InlineData("c0:old w0:old", Release, "", "ControlPlane"), InlineData("c0:etcd", "etcd: v1.36.4", "", "ControlPlane")]
    [InlineData("c0 undescribed", "etcd: v1.36.4", "", "ControlPlane"), InlineData("c0 undescribed", Release, "", "ControlPlane")]
    [InlineData("c0 undescribed", Release, "phase: Workers", "Workers"), InlineData("c0 undescribed", Release, "phase: Servers", "Workers")]
    [InlineData("c0 undescribed", Updates, "", "Servers"), InlineData("c0:outdated c1 c2 w0:outdated", Updates, "", "Workers")]
    [InlineData("c0:outdated c1 c2 w0", Updates, "", "Servers"), InlineData("a0:old w0", Release, "", "Workers")]
    [InlineData("c0", Release + Dns, "", "Workers"), InlineData(Plane, Updates + Dns, "", "Servers")]
    [InlineData("c0", Release + Dns, Dns, "Complete"), InlineData("c0", Release + Dns, "coreDNS: v1.13.1", "Workers")]
    [InlineData("c0", Release, Dns, "Complete"), InlineData("c0 w0:unheard", Release, "", "Workers")]
    [InlineData("c0", Trial, "", "ControlPlane"), InlineData("c0:Running", Trial, OnTrial, "Trial")]
    [InlineData("c0:Running", "version: v1.37.1", OnTrial, "Trial"), InlineData("c0:Prepared", Trial, OnTrial, "Committing")]
    [InlineData("c0:Running w0:unchecked", Trial + Updates, OnTrial, "Trial")]
    [InlineData("c0:Prepared w0:unchecked", Trial + Updates, OnTrial, "Committing")]
    [InlineData("c0:Running c1", Trial + "rehearse: true", OnTrial, "Trial")]
    [InlineData("c0 w0:unchecked", Trial + Updates, "", "Checking"), InlineData("c0", Trial + "rehearse: true", "", "Rehearsing")]
    [InlineData("c0:Undone c1:Running", Trial, OnTrial, "Undoing"), InlineData("c0:Undone", Trial, OnTrial, "Undone")]
    public void Phase_is_that_of_the_first_unfinished_stage(string machines, string spec, string status, string phase) =>
        Assert.Equal(phase, See(machines, spec, status).Decide().Status.Phase.ToString());

    [Theory]
    [InlineData("phase: Rehearsing", "rehearse: {}", Release, "Rehearsing"), InlineData("", "rehearse: {}", Release, "Rehearsing")]
    [InlineData("", "trySettings: {}", Release, "Checking"), InlineData("", "trySettings: {}", Updates, "Servers")]
    public void Task_that_only_looks_keeps_the_phase_of_its_stage(string status, string task, string spec, string phase) =>
        Assert.Equal(phase, See("c0:old c1 c2", spec, status).Doing("c0", task).Decide().Status.Phase.ToString());

    [Theory]
    [InlineData("", "v1.37.1"), InlineData("migratedFor: v1.37.1", null)]
    public void Stored_objects_are_written_again_before_each_release_of_a_route(string status, string? migratesFor) =>
        Assert.Equal(migratesFor, Assert.IsType<MachineEffect.Order>(See("c0", Route, status).Decide().Effect).Spec.MigrateFor);

    [Theory]
    [InlineData("migrateFor: v1.37.1", "v1.37.1", "v1.13.1"), InlineData(Dns, "v1.36.3", "v1.13.2")]
    public void Migration_and_CoreDNS_are_noted_when_they_succeed(string task, string migrated, string dns)
    {
        var status = See("c0", Route, "migratedFor: v1.36.3, coreDNS: v1.13.1").Doing("c0", task, "state: Succeeded").Decide().Status;
        Assert.Equal((migrated, dns), (status.MigratedFor, status.CoreDNS));
    }

    [Theory]
    [InlineData("migrateFor: v1.37.1", "Failed", true), InlineData("migrateFor: v1.37.1", "Succeeded", false)]
    [InlineData(Dns, "Failed", false)]
    public void Failed_migration_says_how_to_skip_it(string task, string state, bool says)
    {
        var notice = Assert.Single(See("c0", Route).Doing("c0", task, "state: " + state).Decide().Events);
        Assert.Equal(says, notice.Note.Contains(UpgradeRoute.SkipMigration, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("w0", "v1.36.2", Release, false), InlineData("w0", "v1.36.3", Release, true), InlineData("w0", "odd", Release, true)]
    [InlineData("w0:unready", "v1.36.2", Release, true), InlineData("w0", "v1.36.2", Updates, true)]
    public void Upgrade_is_not_complete_while_a_ready_Node_contradicts_its_agent(string worker, string shown, string spec, bool ends) =>
        Assert.Equal(ends, See(Plane + worker, spec).Showing("w0", shown).Decide().Status.Is("Complete"));

    [Theory]
    [InlineData("w0:old", "retrying: [{host: w0}]", false), InlineData("w0:old", "", true)]
    [InlineData("w0", "retrying: [{host: w0}]", true)]
    public void Leaving_out_a_machine_that_has_failed_does_not_complete_the_upgrade(string worker, string status, bool ends) =>
        Assert.Equal(ends, See($"c0 {worker} w1", Release + "hosts: [w1]", status).Decide().Status.Is("Complete"));

    [Fact]
    public void Upgrade_is_not_complete_while_a_kubelet_is_stopped() =>
        Assert.False(See("c0 w0", Release).Reporting("w0", status => status with { Programs = [] }).Decide().Status.Is("Complete"));

    [Theory]
    [InlineData("c0 lb0", false), InlineData(Plane, true)]
    public void Settings_are_tried_despite_a_blocker_that_Ready_goes_on_naming(string machines, bool ready)
    {
        var seen = See(machines, Updates + "version: v1.37.1")
            .Running("c0", program => program with { Flags = new Dictionary<string, string>() });
        Assert.NotNull(Assert.IsType<MachineEffect.Order>(seen.Decide().Effect).Spec.TrySettings);
        Assert.Equal((ready, null), (seen.Decide().Status.Is("Ready"), seen.Decide().Status.StartedAt));
    }

    [Theory]
    [InlineData(true, "", "locked"), InlineData(false, "c0 v1.36.3", null)]
    public void Rehearsal_that_could_not_be_ordered_replaces_the_last_one(bool isUnsealed, string next, string? error)
    {
        const string rehearsal = "version: v1.36.3, generation: 2, completedAt: @0, ";
        var seen = See("c0:old", Release + "rehearse: true", $"rehearsal: {{{rehearsal} result: {{}} }}");
        seen = seen with { Unsealed = isUnsealed ? Read<UpgradeRehearsal>(rehearsal + "error: locked") : null };
        Assert.Equal((next, error), (seen.Does(), seen.Decide().Status.Rehearsal!.Error));
    }

    [Theory]
    [InlineData("c0:old", "RequestRun", false), InlineData("c0 w0:old", "cordon w0", true)]
    public void Snapshot_comes_before_the_control_plane_and_does_not_start_the_upgrade(string machines, string next, bool starts)
    {
        var seen = See(machines, Release) with { Backups = [.. new ModelBackup { State = "idle" }.At(Now)] };
        var status = seen.Decide().Status;
        Assert.Equal((next, starts), (seen.Does(), status.StartedAt is not null));
        Assert.Equal((starts, starts), (status.Is("Ready"), status.Is("Reconciling")));
    }

    [Theory]
    [InlineData(Route, "target: v1.37.1", "v1.37.1 v1.38.0"), InlineData(Route, "target: v1.38.0", "v1.38.0")]
    [InlineData(Route, "", "v1.38.0"), InlineData(Release + Updates, "", "")]
    public void Goal_names_the_release_whose_turn_it_is_and_the_last_one(string spec, string status, string releases)
    {
        var words = RunScope.Goal(See("", spec, status).Upgrade).Split(' ', ',');
        Assert.Equal(releases, words.Where(word => word.StartsWith('v')).Words(word => word));
    }

    [Theory]
    [InlineData("c0 lb0", 3, "lb0"), InlineData("c0 c1", 3, "c0"), InlineData("c0 lb0", 2, null)]
    public void Too_many_failed_requests_are_a_failure_of_the_balancer_or_the_first_machine(string machines, int failed, string? blamed)
    {
        var seen = See(machines + " w0:old", Release + "maxFailedRequests: 2") with { Probe = new() { Requests = 9, Failed = failed } };
        Assert.Equal((blamed, blamed is null ? "cordon w0" : ""), (seen.Decide().Status.Failure?.Host, seen.Does()));
    }

    [Theory]
    [InlineData("c0 w0", 2, 0), InlineData("c0 w0:old", 1, null)]
    public void Status_counts_machines_and_has_an_end_only_when_all_are_done(string machines, int upgraded, int? completed)
    {
        var status = See(machines, Release).Decide().Status;
        Assert.Equal((2, upgraded, completed, 2), (status.Hosts, status.Upgraded, status.CompletedAt.Seconds(), status.ObservedGeneration));
        Assert.True(status is { Held: null, Blockers: null, Working: null, Retrying: null });
    }

    [Fact]
    public void Upgrade_that_has_work_again_is_no_longer_complete() => Assert.False(
        See("c0:old", Release, "conditions: [{type: Complete, status: 'True', observedGeneration: 1}]").Decide().Status.Is("Complete"));

    [Fact]
    public void Machines_at_work_are_listed_by_name() =>
        Assert.Equal("w0 w1", See("c0 w1:cordoned w0:cordoned", Release).Decide().Status.Working.Words(host => host.Name));

    [Theory]
    [InlineData("c0:Running", "Undoing", "", 0, "upgrade undo"), InlineData("c0:Prepared", "Committing", "", 0, "upgrade commit")]
    [InlineData("c0:Prepared", "Committing", "", 1, "change the spec")]
    [InlineData("c0:Running", "Running", "paused: true", 0, "spec.paused")]
    [InlineData("c0:Running", "Running", "", 0, "change the spec")]
    public void Failure_says_what_asks_for_another_try(string machine, string stage, string spec, int failed, string remedy)
    {
        var seen = See(machine + " w0", $"{Trial} maxFailedRequests: 0, {spec}", $"{Failed} trial: {{id: '7', stage: {stage}}}");
        Assert.Contains(remedy, (seen with { Probe = new() { Failed = failed } }).Ready(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("w1:cordoned:untested", true), InlineData("w1:cordoned", false)]
    public void Failure_names_the_workers_that_stay_cordoned(string worker, bool isNamed) =>
        Assert.Equal(isNamed, See($"{Plane} w0 {worker}", Updates, Failed).Ready().Contains("w1", StringComparison.Ordinal));
}
