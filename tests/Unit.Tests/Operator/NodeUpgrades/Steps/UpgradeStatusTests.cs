using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts.Gating;
using Daytwo.Operator.NodeUpgrades;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps.Moment;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>What an upgrade tells people and other operations.</summary>
public sealed class UpgradeStatusTests
{
    private const string Never = "window: {schedule: '0 0 31 2 *', duration: 1h}";
    private const string Started = "startedAt: @-60, ";
    private const string Running = "conditions: [{type: Reconciling, status: 'True'}]";

    [Theory]
    [InlineData("c0:old", Release + Never, "", true), InlineData("c0:old", Release + Night, "", false)]
    [InlineData("c0 w0:old:cordoned w1:old", Release + Never, "", false), InlineData("c0 w0:unheard", "version: v1.38.0", "", false)]
    [InlineData("c0 undescribed", "version: v1.38.0", "", false), InlineData("c0 w0", Release, Failed, true)]
    [InlineData("c0 w0:old:data w1", Release, "", true), InlineData("c0 w0:old:data w1", Release + "paused: true", "", false)]
    [InlineData("c0:restored w0", Release, Failed, true), InlineData("c0:restored w0", Release, "", false)]
    [InlineData("c0", Trial, "trial: {stage: Undone, generation: 2}", true)]
    [InlineData("c0:Running:down", Trial, "trial: {id: '7', stage: Undoing}", false)]
    [InlineData("c0:Running w0", Trial, Failed + "trial: {id: '7', stage: Undoing}", true)]
    public void Upgrade_that_is_not_ready_is_stalled_only_if_it_needs_a_person(string machines, string spec, string stored, bool stalled)
    {
        var status = See(machines, spec, stored).Decide().Status;
        Assert.Equal((false, stalled), (status.Is("Ready"), status.Is("Stalled")));
    }

    [Theory]
    [InlineData("c0:old", Release, true, 0, "v1.36.3"), InlineData("c0 w0:old", Release, true, 0, "")]
    [InlineData(Plane + "w0:unchecked", Updates, true, null, ""), InlineData("c0:old", Release + Night, false, null, "")]
    public void Upgrade_runs_with_its_first_task_and_starts_with_its_first_change(
        string machines, string spec, bool runs, int? started, string begunFor)
    {
        var seen = See(machines, spec, "settings: []");
        var status = seen.Decide().Status;
        Assert.Equal((runs, started, begunFor), (status.Is("Reconciling"), status.StartedAt.Seconds(), status.BegunFor));
        Assert.Equal((runs, started is null, started is null), (seen.BeginsWith(status), status.Parts is null, status.Settings is []));
    }

    [Theory]
    [InlineData("c0 w0:old:cordoned", Release, ""), InlineData("c0:old", Release, Running)]
    [InlineData("c0:Running", Trial, "trial: {id: '7', stage: Undoing}")]
    public void What_has_begun_and_an_undo_do_not_ask_for_their_turn(string machines, string spec, string status) =>
        Assert.False(See(machines, spec, status).BeginsWith(See(machines, spec, status).Decide().Status));

    [Theory]
    [InlineData("w0:cordoned", "Running", ""), InlineData("w0:cordoned", "Failed", "clear w0")]
    [InlineData("w1:marked", "Running", "MarkForTest")]
    [InlineData("w0:cordoned w1:cordoned", "Running", "uncordon w1"), InlineData("w0", null, "")]
    public void Deleted_upgrade_lets_tasks_end_frees_their_Nodes_and_begins_no_run(string workers, string? task, string next)
    {
        var seen = See(workers, Updates + Noon + "repeat: true", "completedAt: @-60");
        seen = seen with { Upgrade = seen.Upgrade with { Metadata = seen.Upgrade.Metadata with { DeletionTimestamp = Now } } };
        seen = task is null ? seen : seen.Doing("w0", "reboot: {}", "state: " + task);
        Assert.Equal((next, seen.Upgrade.Status, null), (seen.Does(), seen.Decide().Status, seen.Decide().WakeAt));
    }

    [Theory]
    [InlineData("Complete", null, 0), InlineData("Workers", UpgradePhase.Workers, 3)]
    public void Restored_upgrade_does_not_look_complete_for_an_earlier_spec(string stored, UpgradePhase? phase, int upgraded)
    {
        var status = See("c0:restored", Release, "upgraded: 3, phase: " + stored).Decide().Status;
        Assert.Equal((phase, upgraded, false), (status.Phase, status.Upgraded, status.Is("Complete")));
    }

    [Theory]
    [InlineData("c0 w0", Release, UpgradePhase.Complete), InlineData("c0 w0:old", Release + Night, UpgradePhase.Workers)]
    [InlineData("c0 w0", "version: v1.37.1, via: [v1.36.3]", UpgradePhase.ControlPlane)]
    [InlineData("c0 w0:old", "version: v1.37.1, via: [v1.36.3]", UpgradePhase.Workers)]
    public void Outlook_is_the_phase_that_has_work_left_whatever_holds_it(string machines, string spec, UpgradePhase phase) =>
        Assert.Equal(phase, UpgradeDecisions.Outlook(See(machines, spec), Now));

    [Theory]
    [InlineData("c0", Release, "", "UpgradeComplete", null), InlineData("c0", "version: v1.37.1, via: [v1.36.3]", "", "ReleaseReached", 0)]
    [InlineData(Plane, Updates + Noon + "repeat: true", "", "UpgradeComplete", 86400), InlineData("c0 w0:old:sick", Release, "", "", 180)]
    [InlineData(Plane, Updates, "run: {obstacle: full, retryAt: @99}", "", 99)]
    [InlineData(Plane, Updates, "run: {obstacle: full, retryAt: @0}, working: [{name: c0}]", "", 10)]
    [InlineData(Plane, Updates, "run: {generation: 1}, working: [{name: c0}]", "", 10)]
    public void Upgrade_announces_its_end_and_wakes_up_for_what_no_event_tells(
        string machines, string spec, string status, string events, int? wake)
    {
        var decision = See(machines, spec, status).Decide();
        Assert.Equal((events, wake), (decision.Events.Words(notice => notice.Reason), decision.WakeAt.Seconds()));
    }

    [Theory]
    [InlineData(true, 60), InlineData(false, null)]
    public void Pods_that_a_broken_worker_leaves_without_a_node_are_named_and_watched(bool arePending, int? wake)
    {
        var seen = See(Plane + "w0:cordoned:untested", Updates, Failed);
        var decision = (seen with { PendingPods = arePending ? [seen.Pods[^1]] : [] }).Decide();
        Assert.Equal(arePending, decision.Status.Conditions![0].Message.Contains("default/w0", StringComparison.Ordinal));
        Assert.Equal(wake, decision.WakeAt.Seconds());
    }

    [Theory]
    [InlineData("w0:outdated:data", "", -9), InlineData("w0:outdated", "", null), InlineData("w0:outdated", "repeat: true", -9)]
    [InlineData("w0", "repeat: true", null)]
    public void Time_at_which_all_others_were_done_stays_until_a_repeating_run_is_complete(string worker, string spec, int? since) =>
        Assert.Equal(since, See($"{Plane} {worker} w1", Updates + spec, "othersDoneAt: @-9").Decide().Status.OthersDoneAt.Seconds());

    [Theory]
    [InlineData("c0", "", "", false), InlineData("c0", "", Started, true), InlineData("c0:restored", "", Started, false)]
    [InlineData("c0", "", "trial: {startedAt: @0}", true), InlineData("c0", "", Started + "trial: {stage: Undone}", false)]
    [InlineData("c0", "acknowledge: [Downtime/c0]", Started + "working: [{name: c0}, {name: w0}]", false)]
    [InlineData("c0", "acknowledge: [Downtime/c0]", Started, true), InlineData("c0", "acknowledge: [Downtime/w1]", Started, false)]
    [InlineData("c0", "repeat: true", Started, false), InlineData("c0", "repeat: true", Started + Running, true)]
    public void Requests_count_only_while_their_failure_would_be_news(string machine, string spec, string status, bool counts) =>
        Assert.Equal(counts, UpgradeReport.IsProbed(See(machine, spec, status).Doing("w1", "reboot: {}")));

    [Theory]
    [InlineData("c0:old", 100, "requests: 349", 100), InlineData("c0:old", 100, "requests: 350", 350)]
    [InlineData("c0:old", 0, "requests: 1", 1)]
    [InlineData("c0:old", 100, "requests: 101, failed: 1", 101), InlineData("c0:old", 100, "requests: 101, restarts: 1", 101)]
    [InlineData("c0", 100, "requests: 101", 101), InlineData("c0:old", 100, null, 100)]
    public void Count_of_requests_is_written_in_steps_with_news_and_at_the_end(string machine, int before, string? now, int written)
    {
        var seen = See(machine, Release, $"probe: {{requests: {before}}}") with { Probe = now is null ? null : Read<UpgradeProbe>(now) };
        Assert.Equal(written, seen.Decide().Status.Probe!.Requests);
    }

    [Theory]
    [InlineData("c0 w0:old", "ControlPlane:7 Workers:"), InlineData("c0 w0", "ControlPlane:7 Workers:30")]
    [InlineData("c0:old w0", "ControlPlane:7 Workers:30")]
    public void Part_ends_when_its_phase_does_and_keeps_its_time(string machines, string parts)
    {
        const string before = "parts: [{name: ControlPlane, startedAt: @-60, seconds: 7}, {name: Workers, startedAt: @-30}]";
        Assert.Equal(parts, See(machines, Release, Started + before).Decide().Status.Parts.Words(part => $"{part.Name}:{part.Seconds}"));
    }

    [Theory]
    [InlineData(true, Running, true), InlineData(true, "", false), InlineData(false, Running, false)]
    public void Running_upgrade_keeps_its_place_while_a_command_interrupts_it(bool isCommand, string status, bool keeps)
    {
        var other = new Operation(isCommand ? OperationKind.Apply : OperationKind.KeyRotation, "other", true, "") { IsCommand = isCommand };
        var decision = (See("c0:old", Release, status) with { Gate = new([other]) }).Decide();
        Assert.Equal((null, keeps), (decision.Effect, decision.Status.Is("Reconciling")));
    }
}
