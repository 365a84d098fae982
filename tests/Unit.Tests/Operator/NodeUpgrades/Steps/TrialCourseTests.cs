using Daytwo.Crds.Upgrades;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Runtime.Rules;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps.Moment;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>When a trial is refused, ends or goes back, and what it tells its owner.</summary>
public sealed class TrialCourseTests
{
    private const string Open = "trial: {id: '7', from: v1.36.3, to: v1.37.1, stage: Running, startedAt: @-60}, ";

    [Theory]
    [InlineData(TrialStage.Starting, false), InlineData(TrialStage.Running, true), InlineData(TrialStage.Committing, true)]
    [InlineData(TrialStage.Committed, false), InlineData(TrialStage.Undoing, true), InlineData(TrialStage.Undone, true)]
    public void Stage_stands_for_progress_except_while_machines_are_upgraded(TrialStage stage, bool shows) =>
        Assert.Equal(shows, TrialCourse.ShowsProgress(new() { Stage = stage }));

    [Theory]
    [InlineData(Trial, true), InlineData("version: v1.37.1", false)]
    public void Trial_is_refused_where_the_control_plane_runs_in_static_pods(string spec, bool refuses)
    {
        var seen = See("c0", spec).Running("c0", program => program with { Unit = "kube-apiserver.pod" });
        Assert.Equal((refuses, refuses), (seen.Does().Length == 0, seen.Ready().Contains("static pods", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("c0:Running", "version: v1.37.2", Open, "spec.version"), InlineData("c0:Running", "version: v1.37.2", "", "upgrade commit")]
    [InlineData("c0:1.37.0", Trial, "", "spec.trial"), InlineData("c0:Running", Trial, Open, "2026-05-01T12:59:00Z")]
    [InlineData("c0:Running", "version: v1.37.1", Open, "upgrade commit"), InlineData("c0:Undone", Trial, Open, "went back")]
    [InlineData("c0:Undone", Trial, "trial: {id: '7', to: v1.37.1, stage: Undoing}", "called off")]
    [InlineData("c0:Running:paused", Trial, "trial: {id: '7', to: v1.37.1, stage: Undoing}", "spec.paused")]
    public void Waiting_trial_names_what_it_waits_for(string machine, string spec, string status, string named) =>
        Assert.Contains(named, See(machine, spec, status).Ready(), StringComparison.Ordinal);

    [Theory]
    [InlineData("c0", -60, 3540), InlineData("c0", -59, 3600), InlineData("w0", -59, 3540)]
    public void Trial_gets_its_whole_time_again_after_a_restore(string machine, int restored, int ends)
    {
        var epoch = Now.AddSeconds(restored).ToUnixTimeSeconds();
        var seen = See("c0:Running c1:Running w0", Trial, Open).Reporting(machine, status => status with { RestoreEpoch = epoch });
        Assert.Equal(ends, TrialCourse.Refresh(seen, Now).Trial!.EndsAt.Seconds());
    }

    [Theory]
    [InlineData("c0:Running c1", Trial, "trial: {id: '7', from: v1.36.3, to: v1.37.1, startedAt: @-60}")]
    [InlineData("c0:Running", "version: v1.37.1", Open), InlineData("c0:Prepared", Trial, Open)]
    public void Only_a_running_trial_with_a_length_has_an_end(string machines, string spec, string status) =>
        Assert.Null(See(machines, spec, status).Decide().Status.Trial!.EndsAt);

    [Theory]
    [InlineData("c0:Running", Open, TrialStage.Undoing, true), InlineData("c0:Running", "", TrialStage.Running, false)]
    [InlineData("c0:Prepared", "trial: {id: '7', to: v1.37.1, stage: Committing}", TrialStage.Committing, false)]
    public void Failed_requests_undo_a_known_trial_that_can_go_back(string machine, string stored, TrialStage stage, bool undoes)
    {
        var status = (See(machine, Trial + "maxFailedRequests: 0", stored) with { Probe = new() { Failed = 1 } }).Decide().Status;
        Assert.Equal((stage, undoes, undoes), (status.Trial!.Stage, status.Trial.Fault is not null, status.Failure is null));
    }

    [Theory]
    [InlineData("crashed", "c1: crashed"), InlineData(null, null)]
    public void Machine_that_went_back_by_itself_gives_the_cause_and_a_warning(string? fault, string? cause)
    {
        var decision = See("c0:Undone c1:Undone", Trial, Open)
            .Reporting("c1", status => status with { Trial = status.Trial! with { Fault = fault } }).Decide();
        var notice = Assert.Single(decision.Events);
        Assert.Equal((cause, cause is not null), (decision.Status.Trial!.Fault, notice.Level == NoticeLevel.Warning));
        Assert.Contains(cause ?? "on request", notice.Note, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Open, false, null), InlineData("trial: {id: '6', stage: Running}", true, "7"), InlineData("", false, null)]
    [InlineData("trial: {id: '7', stage: Committed}", true, "7")]
    public void Trial_is_not_taken_from_an_upgrade_that_has_it_or_comes_first(string ofOther, bool isLater, string? adopted)
    {
        var other = See("", Trial, ofOther).Upgrade;
        other = other with { Metadata = other.Metadata with { Name = isLater || ofOther == Open ? "z" : "a" } };
        Assert.Equal(adopted, (See("c0:Running", Trial) with { Others = [other] }).Decide().Status.Trial?.Id);
    }

    [Theory]
    [InlineData("v1.37.1", true, ""), InlineData("v1.37.1", false, "c0 Begin kube-apiserver")]
    [InlineData("v1.37.0", true, "c0 Begin kube-apiserver")]
    public void Program_that_lost_its_release_or_its_emulation_begins_again(string release, bool emulates, string next)
    {
        var seen = See("c0:Running", Trial, Open)
            .Running("c0", program => program with { Version = release[1..], Emulates = emulates ? program.Emulates : null });
        Assert.Equal(next, seen.Does());
    }

    [Theory]
    [InlineData(Failed + "conditions: [{type: Stalled, lastTransitionTime: @-60}]", "undo/7/20260501115900")]
    [InlineData("conditions: [{type: Stalled, lastTransitionTime: @-60}]", "undo/7"), InlineData(Failed, "undo/7")]
    public void Request_names_the_trial_and_the_failure_that_it_lifts(string status, string request) =>
        Assert.Equal(request, TrialCourse.Request(TrialCourse.Undo, See("", Trial, Open + status).Upgrade));
}
