using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.NodeUpgrades;
using Daytwo.Operator.NodeUpgrades.Runs;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps.Moment;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>What the end of a task leaves in the status, and how long a failure stays there.</summary>
public sealed class TaskResultTests
{
    private const string Kubelet = "upgrade: {unit: kubelet.service, version: v1.36.3}";
    private const string Update = "system: {step: Update}";
    private const string Test = "system: {step: Test}";
    private const string Undoing = "trial: {stage: Undoing}";

    [Theory]
    [InlineData("c0", Kubelet, "", true), InlineData("c0", "reboot: {}, restoreEpoch: 5", "", false)]
    [InlineData("c0", "coreDNS: v1.13.2", "", true), InlineData("c0", "coreDNS: v1.13.1", "", false)]
    [InlineData("c0", "trial: {step: Undo}", Undoing, true), InlineData("c0", "trial: {step: Begin}", Undoing, false)]
    [InlineData("c0", "system: {step: Check}", "", false), InlineData("c0", "migrateFor: v1.36.3", "", true)]
    public void Failed_task_stops_the_upgrade_unless_it_is_a_check_or_overtaken(string machine, string task, string status, bool stops)
    {
        var after = See(machine, Release + "coreDNS: v1.13.2", status).Doing("c0", task, "state: Failed").Decide().Status;
        Assert.Equal((stops, null, null), (after.Failure is not null, after.CoreDNS, after.MigratedFor));
    }

    [Theory]
    [InlineData("trial: {step: Begin}", null, "w0"), InlineData(Kubelet, "c0", "w0 c0")]
    public void Unanswered_task_is_a_failure_except_in_a_trial(string task, string? failed, string working)
    {
        var seen = See("c0 w0", Trial, "working: [{name: c0}, {name: w0}]").Doing("c0", task, "");
        var status = UpgradeDecisions.Decide(seen, Now.AddMinutes(3)).Status;
        Assert.Equal((failed, working), (status.Failure?.Host, status.Working.Words(host => host.Name)));
    }

    [Theory]
    [InlineData(Kubelet, "Succeeded", "earlier kubelet.service", true, false), InlineData(Kubelet, "Failed", "earlier", false, true)]
    [InlineData(Test, "Failed", "earlier", true, true)]
    [InlineData(Kubelet, "Succeeded, digests: {kubelet: other}", "earlier kubelet.service", true, true)]
    public void Result_is_noted_and_announced(string task, string state, string done, bool canGoBack, bool warns)
    {
        const string before = "digests: {kubelet: first}, working: [{name: w0, done: [earlier], previous: {kubelet: v1.36.2}}]";
        var decision = See("c0 w0", Release, before).Doing("w0", task, "completedAt: @-5, state: " + state).Decide();
        var entry = Assert.Single(decision.Status.Working!);
        Assert.Equal((done, canGoBack, -5), (entry.Done.Words(step => step), entry.Previous is not null, entry.UpdatedAt.Seconds()));
        Assert.Equal(warns, Assert.Single(decision.Events).Reason == "UpgradeFailed");
    }

    [Theory]
    [InlineData("w0:outdated", Update, "Succeeded", false, true), InlineData("w0:outdated", Update, "Failed", true, true)]
    [InlineData("w0:outdated", Update, "Failed, system: {refused: true}", true, false)]
    [InlineData("w0:outdated", Update, "Failed, system: {refused: true, needsCheck: true}", false, false)]
    [InlineData("w0:outdated", Update + ", restoreEpoch: 5", "Failed, system: {refused: true, needsCheck: true}", true, false)]
    [InlineData("w0", "reboot: {}", "Failed", false, true), InlineData("w0", Test, "Failed", false, true)]
    [InlineData("w0:cordoned", Kubelet, "Succeeded", false, true), InlineData("w0:cordoned", Kubelet, "Failed", false, false)]
    [InlineData("w0 w1:cordoned", Kubelet, "Succeeded", false, false), InlineData("w0:untested", Kubelet, "Failed", false, true)]
    public void Machine_needs_a_test_once_it_may_have_changed(string machines, string task, string state, bool outdated, bool untested)
    {
        var machine = See(machines, Updates).Doing("w0", task, "state: " + state).Decide().Status.Run!.Machines[0];
        Assert.Equal((outdated, untested), (machine.Outdated, machine.Untested));
    }

    [Theory]
    [InlineData(null, "new", "new"), InlineData("old", "new", "old; new"), InlineData("old; new", "new", "old; new")]
    public void Each_note_of_a_machine_is_kept_once(string? before, string note, string after)
    {
        var seen = See("w0", Updates).Doing("w0", Update, $"state: Succeeded, system: {{note: {note}}}");
        seen = seen.With(new() { Run = seen.Upgrade.Status.Run!.With("w0", machine => machine with { Note = before }) });
        Assert.Equal(after, seen.Decide().Status.Run!.Machines[0].Note);
    }

    [Theory]
    [InlineData("", "", "a: '1'", "w0", false), InlineData("a: '1'", "a: '1'", "", "w0 w1", false)]
    [InlineData("a: '1'", "", "a: '1'", "w0 w1", false), InlineData("a: '1'", "", "", "w1", false)]
    [InlineData("a: '1'", "", "a: '2'", "w1", false), InlineData("a: '1'", "a: '1'", "a: '2'", "w1", true)]
    public void Check_counts_only_with_all_versions_of_the_run(string pinned, string asked, string found, string done, bool fails)
    {
        var seen = See("w0:unchecked w1", Updates, $"run: {{packages: {{{pinned}}} }}")
            .Doing("w0", $"system: {{step: Check, packages: {{{asked}}} }}", $"state: Succeeded, system: {{packages: {{{found}}} }}");
        var run = seen.Decide().Status.Run!;
        Assert.Equal((done, "1"), (run.Machines.Where(machine => machine.Checked).Words(machine => machine.Name), run.Packages!["a"]));
        Assert.Equal((fails, fails ? 900 : null), (run.Obstacle is not null, run.RetryAt.Seconds()));
    }

    [Theory]
    [InlineData(SystemOrder.MaxPackages, 1, true), InlineData(SystemOrder.MaxPackages + 1, 1, false)]
    [InlineData(1000, 396, true), InlineData(1000, 397, false)]
    public void Run_takes_no_more_updates_than_fit_into_its_status(int count, int length, bool fits)
    {
        var seen = See("w0:unchecked", Updates).Doing("w0", "system: {step: Check}");
        var found = new SystemResult { Packages = Enumerable.Range(1000, count).ToDictionary(n => $"{n}", _ => new string('1', length)) };
        var run = (seen with { Tasks = [seen.Tasks[0] with { Status = new() { State = HostTaskState.Succeeded, System = found } }] })
            .Decide().Status.Run!;
        Assert.Equal((fits, fits), (run.Obstacle is null, run.Packages is not null));
    }

    [Theory]
    [InlineData("w0:old", Release, 2, true), InlineData("w0:old", Release, 1, false), InlineData("w0", Release + "paused: true", 1, true)]
    [InlineData("w0:replaced", Release, 2, false), InlineData("w0:replaced", Updates, 2, true)]
    public void Failure_stands_until_an_edit_or_a_new_machine_without_packages(string worker, string spec, int generation, bool stands)
    {
        const string since = "conditions: [{type: Ready, status: 'False', reason: MachineFailed, lastTransitionTime: @-60}]";
        var status = See(Plane + worker, spec, $"{since}, failure: {{host: w0, generation: {generation}}}").Decide().Status;
        Assert.Equal((stands, false), (status.Failure is not null, stands && status.Phase == UpgradePhase.Complete));
    }

    [Theory]
    [InlineData("c0:old w0:old", "", "", "c0 w0"), InlineData("c0 w1:old", "", "", ""), InlineData("c0 w0:old", "", Failed, "")]
    [InlineData("c0 w0:old", "", "failure: {host: w0, generation: 1}", "w0"), InlineData("c0 w0:cordoned", "", "", "w0")]
    [InlineData("c0 w0", "hosts: [w9]", "", "c0 w0"), InlineData("c0 w0 undescribed", "", "", "c0 w0")]
    [InlineData("c0:old w0", "hosts: [w0]", "", "c0"), InlineData("c0 w0 w1:old", "hosts: [w1]", "", "")]
    [InlineData("c0 w0", "coreDNS: v1.13.2", "", "c0"), InlineData("c0 w0 w1:old", "coreDNS: v1.13.2", "", "")]
    [InlineData("c0:Running w0:old", "", "trial: {id: '7', stage: Undoing}", "")]
    public void Earlier_failure_is_named_until_its_machine_is_done(string machines, string spec, string status, string named)
    {
        var seen = See(machines, Release + spec, "retrying: [{host: w0}, {host: c0}], " + status);
        Assert.Equal(named, seen.Decide().Status.Retrying.Words(failure => failure.Host));
    }
}
