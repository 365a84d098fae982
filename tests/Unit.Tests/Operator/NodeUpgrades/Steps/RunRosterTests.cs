using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps.Moment;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Steps;

/// <summary>Which machines a run has, and what it remembers of them.</summary>
public sealed class RunRosterTests
{
    private const string Reboots = Release + "reboot: Always, ";

    [Theory]
    [InlineData("w1 c0 w0", Updates, "c0 w0 w1"), InlineData("w1 c0 w0", Reboots, "w0 w1"), InlineData("c0 w0", Release, "")]
    [InlineData("c0 w0 w1", Updates + "hosts: [w1]", "w1"), InlineData("c0 w0:untested w1", Updates + "hosts: [w1]", "w0 w1")]
    [InlineData("w1 w0 undescribed", Updates + "hosts: [w1]", "w1 w0")]
    public void Run_lists_what_the_spec_covers_and_what_is_untested(string machines, string spec, string listed) =>
        Assert.Equal(listed, Machines(See(machines, spec)).Words(machine => machine.Name));

    [Theory]
    [InlineData("", "", "c0 w0"), InlineData("", "startedAt: @-9", "c0"), InlineData("hosts: [c0]", "", "c0")]
    [InlineData("", "startedAt: @-9, run: {generation: 1}", "c0 w0")]
    public void Machine_that_comes_after_the_start_waits_for_the_next_check_of_all(string spec, string status, string listed)
    {
        var seen = See("c0 w0", Updates + spec, status).WithRun(run => run with { Machines = [run.Machines[0]] });
        Assert.Equal(listed, Machines(seen).Words(machine => machine.Name));
    }

    [Theory]
    [InlineData("startedAt: @-9"), InlineData("completedAt: @-9")]
    public void Workers_owe_a_reboot_that_is_added_to_a_spec_without_a_run(string status) =>
        Assert.False(Machines(See("c0 w0", Reboots, status).WithRun(_ => null))[^1].Rebooted);

    [Theory]
    [InlineData("w0", "{name: w0, done: [reboot]}", true), InlineData("w0:untested", "{name: w0, done: [reboot]}", false)]
    [InlineData("w0", "{name: c0, done: [reboot]}", false), InlineData("w0", "{name: w0, bootID: '0'}", false)]
    public void Reboot_counts_once_the_machine_has_passed_its_test(string worker, string working, bool counts) =>
        Assert.Equal(counts, Machines(See("c0 " + worker, Reboots + Updates, $"working: [{working}]"))[^1].Rebooted);

    [Theory]
    [InlineData(Updates, "", false, true), InlineData(Updates, "", true, false), InlineData(Updates, "working: [{name: c0}]", false, false)]
    [InlineData(Reboots, "working: [{name: c0}]", true, true)]
    public void Edit_forgets_checks_but_no_reboot_once_no_machine_is_at_work(string spec, string status, bool hasTask, bool forgets)
    {
        var seen = See("c0 w0:outdated", spec, "run: {generation: 1}, " + status).Noting("w0", machine => machine with { Rebooted = true });
        var machine = Machines(hasTask ? seen.Doing("c0", "system: {step: Check}") : seen)[^1];
        Assert.Equal((!forgets, !forgets, true), (machine.Checked, machine.Outdated, machine.Rebooted));
    }

    [Fact]
    public void Successor_of_a_machine_inherits_nothing_and_all_are_checked_anew()
    {
        var seen = See("c0 w0:untested", Updates, "startedAt: @-9").Noting("w0", machine => machine with { Uid = "gone" });
        Assert.False(Machines(seen)[0].Checked);
        Assert.Equal(new RunMachine { Name = "w0", Uid = seen.Hosts[1].Metadata.Uid }, Machines(seen)[1]);
    }

    [Fact]
    public void Machine_that_has_gone_leaves_the_checks_of_the_others_valid()
    {
        var seen = See("c0 w0", Updates);
        Assert.True(Assert.Single(Machines(seen with { Hosts = [seen.Hosts[0]] })).Checked);
    }

    [Theory]
    [InlineData(10, 10), InlineData(11, 10)]
    public void Ten_workers_are_checked_at_once(int workers, int asked)
    {
        var seen = See(Plane + Enumerable.Range(0, workers).Words(number => $"w{number}:unchecked"), Updates);
        Assert.Equal(asked, Assert.IsType<UpgradeEffect.Several>(seen.Decide().Effect).Effects.Count);
    }

    [Theory]
    [InlineData("w0:unchecked", true), InlineData("w0:unchecked:untested", false)]
    public void Check_leaves_out_the_test_of_a_machine_that_an_update_may_cure(string worker, bool tests)
    {
        var order = Assert.IsType<MachineEffect.Order>(See(Plane + worker, Updates).Decide().Effect).Spec.System!;
        Assert.Equal((tests, true), (order.Test is not null, order.Updates is not null));
    }

    [Fact]
    public void No_check_begins_while_another_is_under_way() =>
        Assert.Equal("", See(Plane + "w0:unchecked w1:unchecked", Updates).Doing("w0", "system: {step: Check}").Does());

    [Theory]
    [InlineData("findPatch: {}", "Succeeded, release: v1.36.9", "v1.36.9", false), InlineData("findPatch: {}", "Succeeded", "", false)]
    [InlineData("findPatch: {}", "Failed", null, true), InlineData("findPatch: {}, restoreEpoch: 5", "Failed", null, false)]
    public void Search_for_a_patch_release_settles_the_version_or_is_tried_again(string task, string state, string? version, bool retries)
    {
        var status = See("c0", "version: v1.36", "working: [{name: c0}]").Doing("c0", task, "state: " + state).Decide().Status;
        Assert.Equal((version, retries, null), (status.Run!.Version, status.Run.RetryAt is not null, status.Working));
    }

    [Theory]
    [InlineData("Check", "Succeeded, system: {outdated: true}", true, true), InlineData("Check", "Succeeded", true, false)]
    [InlineData("Update", "Failed, system: {refused: true, needsCheck: true}", false, false)]
    public void Check_says_whether_a_machine_is_outdated_until_it_lapses(string step, string state, bool isChecked, bool outdated)
    {
        var status = See("w0", Updates).Doing("w0", $"system: {{step: {step}}}", "state: " + state).Decide().Status;
        var run = status.Run!;
        Assert.Equal((isChecked, outdated, isChecked), (run.Machines[0].Checked, run.Machines[0].Outdated, run.Obstacle is null));
        Assert.Null(run.Packages);
    }

    [Theory]
    [InlineData(Release, "reboot: {}", false), InlineData(Release, "system: {step: Update}", true)]
    public void Spec_without_tests_asks_for_one_only_after_an_update(string spec, string task, bool untested) =>
        Assert.Equal(untested, Machines(See("w0", spec).Doing("w0", task, "state: Succeeded"))[0].Untested);

    private static IReadOnlyList<RunMachine> Machines(UpgradeSeen seen) => seen.Decide().Status.Run?.Machines ?? [];
}
