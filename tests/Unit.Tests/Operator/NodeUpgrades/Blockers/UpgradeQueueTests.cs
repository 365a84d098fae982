using Daytwo.Operator.NodeUpgrades;
using static Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers.Given;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

/// <summary>Which of two NodeUpgrades waits for the other, and what else holds one up.</summary>
public sealed class UpgradeQueueTests
{
    private const string Weekly = "repeat: true, version: ''", Rests = "startedAt: T, othersDoneAt: T";

    private static readonly Daytwo.Crds.NodeUpgrade Elder = Seen().Upgrade.With("metadata: {name: elder, creationTimestamp: T-1h}");

    [Theory]
    [InlineData("", "", true), InlineData("", "metadata: {creationTimestamp: T+1s}", false), InlineData("", "spec: {repeat: true}", false)]
    [InlineData("", "status: {conditions: [{type: Complete, status: 'True', observedGeneration: 1}]}", false)]
    [InlineData("", "status: {trial: {stage: Undone, generation: 1}}", false), InlineData("", "spec: {repeat: true}", true, "elder")]
    [InlineData("", "metadata: {creationTimestamp: T+1s}", false, "elder"), InlineData(Weekly, "", false)]
    [InlineData(Weekly, "status: {startedAt: T}", true), InlineData(Weekly, "status: {startedAt: T}", false, "next")]
    [InlineData(Weekly, $"status: {{{Rests}, held: [{{}}]}}", false), InlineData(Weekly, $"status: {{{Rests}, postponed: why}}", false)]
    [InlineData(Weekly, $"status: {{{Rests}}}", true), InlineData(Weekly, "status: {startedAt: T, postponed: why}", true)]
    [InlineData(Weekly, $"status: {{{Rests}, postponed: why, failure: {{}}}}", true)]
    [InlineData(Weekly, $"status: {{{Rests}, postponed: why, working: [{{}}]}}", true)]
    [InlineData("repeat: true", $"status: {{{Rests}, postponed: why}}", true)]
    public void Older_upgrade_goes_first_unless_one_of_them_repeats(string spec, string other, bool waits, string? cordons = null)
    {
        var seen = Seen(spec, "c0; w0; w1") with { Others = [Elder.With(other)] };
        seen = cordons is null ? seen : seen.WithCordon("w1", cordons);

        Assert.Equal(waits, seen.Message().Contains("elder", StringComparison.Ordinal));
    }

    [Theory, InlineData("7", null), InlineData("8", "elder")]
    public void Upgrade_whose_trial_runs_waits_for_no_older_one(string trial, string? earlier)
    {
        var seen = Seen(status: "trial: {id: '7'}").WithHost("c0", $"status: {{trial: {{id: '{trial}', programs: [kube-apiserver]}}}}");

        Assert.Equal(earlier, UpgradeGate.Earlier(seen with { Others = [Elder] })?.Metadata.Name);
    }

    [Theory, InlineData("paused: true", ""), InlineData("window: {schedule: '0 1 * * 6', duration: 5h}", "")]
    [InlineData("", "spec: {paused: true}"), InlineData("", "status: {reportedAt: null, role: Worker}", "w0")]
    public void Nothing_begins_in_a_pause_outside_the_window_or_before_all_have_reported(string spec, string machine, string name = "c0") =>
        Assert.Equal("wait", Seen(spec).WithHost(name, machine).Next());

    [Theory, InlineData("c0", true), InlineData("c1", false)]
    public void Server_that_an_update_has_broken_may_get_the_next_one_while_the_others_work(string unready, bool goesOn)
    {
        var seen = Seen("version: '', system: {updates: All}", "c0; c1", "run: {machines: [{name: c0, uid: a, untested: true}]}")
            .WithHost("c0", "metadata: {uid: a}").WithHost(unready, "status: {conditions: [{type: Ready, status: 'False'}]}");

        Assert.Equal(goesOn ? "Order" : "wait", seen.Next());
    }
}
