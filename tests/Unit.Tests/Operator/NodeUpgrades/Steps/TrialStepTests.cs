using Daytwo.Crds.Upgrades;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Trials;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps.Moment;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>The stage of a trial follows from its machines, and gives the next task.</summary>
public sealed class TrialStepTests
{
    [Theory]
    [InlineData("c1 c0", "Starting", "", TrialStage.Starting, "c0 Begin kube-apiserver")]
    [InlineData("c0:Running c1:Running", "Starting", "", TrialStage.Running, "")]
    [InlineData("c0:Running", "Running, startedAt: @-3599", "", TrialStage.Running, "")]
    [InlineData("c0:Running", "Running, startedAt: @-3600", "", TrialStage.Running, "c0 Prepare")]
    [InlineData("c0:Running c1", "Running, startedAt: @-3600", "", TrialStage.Running, "c1 Begin kube-apiserver")]
    [InlineData("c0:Running", "Running", "commit/7", TrialStage.Running, "c0 Prepare")]
    [InlineData("c0:Running", "Running", "commit/6", TrialStage.Running, "")]
    [InlineData("c0:Running", "Running", "undo/6", TrialStage.Running, "")]
    [InlineData("c0:Prepared c1:Running", "Running", "", TrialStage.Committing, "c1 Prepare")]
    [InlineData("c0:Prepared c1:Running", "Committing", "undo/7", TrialStage.Undoing, "c0 Undo kube-apiserver")]
    [InlineData("c0:Prepared c1:Prepared", "Committing", "undo/7", TrialStage.Committing, "c0 Commit kube-apiserver")]
    [InlineData("c0:Committed c1:Prepared", "Running", "undo/7", TrialStage.Committing, "c1 Commit kube-apiserver")]
    [InlineData("c0:Committed", "Committing", "", TrialStage.Committed, "")]
    [InlineData("c0:Undone c1:Running:kube-scheduler", "Running", "", TrialStage.Undoing, "c1 Undo kube-scheduler")]
    [InlineData("c0:Running c1:Running:sick", "Undoing", "", TrialStage.Undoing, "c1 Undo kube-apiserver")]
    [InlineData("c0:Running:paused c1:Running", "Undoing", "", TrialStage.Undoing, "c1 Undo kube-apiserver")]
    [InlineData("c0:Running:paused", "Undoing", "", TrialStage.Undoing, ""), InlineData("c0", "Undoing", "", TrialStage.Undone, "")]
    [InlineData("c0:Undone undescribed", "Running", "", TrialStage.Running, "")]
    public void Trial_goes_as_its_machines_and_its_owner_say(string machines, string stored, string wish, TrialStage stage, string next)
    {
        var seen = Asked(See(machines, Trial, Stored(stored)), wish);
        Assert.Equal((stage, next), (seen.Decide().Status.Trial!.Stage, seen.Does()));
    }

    [Theory]
    [InlineData("c0:Running", "Running", "Prepare", TrialStage.Committing)]
    [InlineData("c0:Running", "Starting", "Begin", TrialStage.Starting)]
    [InlineData("c0:Undone", "Undoing", "Undo", TrialStage.Undoing), InlineData("c0", "Running", "Begin", TrialStage.Running)]
    public void Task_that_is_under_way_counts_before_its_machine_reports(string machine, string stored, string step, TrialStage stage) =>
        Assert.Equal(stage, See(machine, Trial, Stored(stored)).Doing("c0", $"trial: {{step: {step}}}").Decide().Status.Trial!.Stage);

    [Theory]
    [InlineData(-14, ""), InlineData(-15, "c1 Commit kube-apiserver")]
    public void Commit_leaves_the_balancer_time_between_two_apiservers(int ago, string next) => Assert.Equal(
        next, See("c0:Committed c1:Prepared", Trial, Stored("Committing") + $"working: [{{name: c0, updatedAt: @{ago}}}]").Does());

    [Theory]
    [InlineData(-3599, ""), InlineData(-3600, "w0 Check")]
    public void Check_that_an_edit_asks_for_waits_until_the_trial_has_run_its_time(int started, string next) => Assert.Equal(
        next, See("c0:Running c1:Running c2:Running w0:unchecked", Trial + Updates, Stored($"Running, startedAt: @{started}")).Does());

    [Theory]
    [InlineData("c0:down:Running", "", "", "clear c0"), InlineData("c0:Running", "", "", "")]
    [InlineData("c0:down:Running", "state: Running", "", ""), InlineData("c0:down:Undone", "", "", "")]
    [InlineData("c0:down:Running", null, "working: [{name: c0, updatedAt: @-5}]", "c1 Undo kube-apiserver")]
    public void Undo_passes_over_a_silent_machine_unless_it_is_at_work(string machine, string? task, string status, string next)
    {
        var seen = See(machine + " c1:Running", Trial, Stored("Undoing") + status);
        Assert.Equal(next, (task is null ? seen : seen.Doing("c0", "trial: {step: Undo}", task)).Does());
    }

    [Theory]
    [InlineData("c0 c1:old", Trial, "v1.36.2"), InlineData("c0 c1:1.37.0", Trial, null), InlineData("c0", "version: v1.37.1", null)]
    [InlineData("w0", Trial, null), InlineData("c0:Running", "version: v1.37.1", "v1.36.3"), InlineData("c0:Running", Release, null)]
    public void Trial_is_from_the_oldest_apiserver_or_taken_over_from_the_machines(string machines, string spec, string? from) =>
        Assert.Equal(from, See(machines, spec).Decide().Status.Trial?.From);

    [Theory]
    [InlineData("c0", Trial, "Starting", true), InlineData("c0", "version: v1.37.2, trial: 1h", "Starting", false)]
    [InlineData("c0", Trial, "Running", false), InlineData("c0", "version: v1.37.2, trial: 1h", "Committed", false)]
    public void Trial_that_no_machine_knows_keeps_its_id_only_as_the_same_plan(string machines, string spec, string stored, bool keeps) =>
        Assert.Equal(keeps, See(machines, spec, Stored(stored)).Decide().Status.Trial!.Id == "7");

    [Theory]
    [InlineData("c0", "version: v1.37.2", "v1.37.1", false), InlineData("c0", Trial, "v1.37.1", true)]
    [InlineData("c0", "version: v1.37.2", "v1.38.0", true), InlineData("c0:old", Release, "v1.36.1", true)]
    [InlineData("c0:1.31.4", "version: v1.32.1, trial: 1h", "", false), InlineData("c0:1.32.4", "version: v1.33.1, trial: 1h", "", true)]
    [InlineData("c0:1.31.4", "version: v1.32.1", "", true), InlineData("c0:Running w0:old", "version: v1.36.3", "", false)]
    [InlineData("c0:Running w0", "reboot: Always", "", true)]
    public void Upgrade_is_refused_where_it_does_not_fit_a_trial(string machines, string spec, string undone, bool begins)
    {
        var other = See("", Trial, $"trial: {{to: '{undone}', stage: Undone, generation: 2}}").Upgrade;
        var decision = (See(machines, spec) with { Others = [other] }).Decide();
        Assert.Equal((begins, !begins), (decision.Effect is not null, decision.Status.Is("Stalled")));
    }

    [Theory]
    [InlineData("c0", "Starting", "", 5), InlineData("c0:Running", "Starting", "TrialRunning", 5)]
    [InlineData("c0:Running", "Running", "", 5)]
    [InlineData("c0:Undone", "Undoing", "TrialUndone", null)]
    [InlineData("c0:Committed", "Committing", "TrialCommitted UpgradeComplete", null)]
    public void Open_trial_is_watched_and_each_new_stage_is_announced(string machine, string stored, string events, int? wake)
    {
        var decision = See(machine, Trial, Stored(stored)).Decide();
        Assert.Equal((events, wake), (decision.Events.Words(notice => notice.Reason), decision.WakeAt.Seconds()));
    }

    [Theory]
    [InlineData("commit/7/20260501115900", false), InlineData("commit/7/20260501115800", true), InlineData("undo/7", false)]
    public void Failure_is_lifted_by_an_undo_or_by_a_request_that_names_it(string wish, bool stands)
    {
        const string stalled = "conditions: [{type: Ready}, {type: Stalled, lastTransitionTime: @-60}]";
        var seen = Asked(See("c0:Running w0", Trial, Stored("Running") + Failed + stalled), wish);
        Assert.Equal(stands, seen.Decide().Status.Failure is not null);
    }

    [Fact]
    public void Edit_after_an_undo_forgets_the_failed_requests_and_the_snapshot()
    {
        var decision = See("c0", Trial, Stored("Undone, generation: 1") + "probe: {failed: 9}, startedAt: @-9, begunFor: v1.37.1").Decide();
        Assert.True(decision is { Effect: null, Status: { Trial: null, Probe: null, StartedAt: null, BegunFor: "" } });
        Assert.Equal(Now, decision.WakeAt);
    }

    private static string Stored(string stage) => $"trial: {{id: '7', from: v1.36.3, to: v1.37.1, stage: {stage}}}, ";

    private static UpgradeSeen Asked(UpgradeSeen seen, string wish)
    {
        var annotations = new Dictionary<string, string> { [TrialCourse.Annotation] = wish };
        return seen with { Upgrade = seen.Upgrade with { Metadata = seen.Upgrade.Metadata with { Annotations = annotations } } };
    }
}
