using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using static Daytwo.Crds.Rotations.AuthorityPhase;
using static Daytwo.Unit.Tests.Operator.CertRotations.KeyScenes;
using static Daytwo.Unit.Tests.Operator.CertRotations.RotationScenes;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

public sealed class KeyStepTests
{
    [Theory]
    [InlineData(Old, Prepared, Preparing, "Preparing c1 Prepare c0"), InlineData(Old, Old, Trusting, "Preparing")]
    [InlineData(Both, Prepared, Preparing, "Trusting c1 Trust new"), InlineData(Switched, Both, Trusting, "Signing c1 Use new")]
    [InlineData(Both, Both + " pending:restart", Trusting, "Trusting c1 Trust old")]
    [InlineData(Both + " copy:fresh", Both, Trusting, "Trusting"), InlineData(Both + " copy:fresh", Both, Signing, "Signing c0 Use new")]
    [InlineData(Switched + " copy:fresh", Both, Trusting, "Signing c1 Use new")]
    [InlineData(Switched, Switched + " copy:fresh", Overlapping, "Overlapping")]
    [InlineData(New, Switched + " copy:fresh", Distrusting, "Distrusting c1 Drop old 7")]
    [InlineData(New, New + " trusts:old", Distrusting, "Distrusting c1 Drop old 7")]
    [InlineData(New, New + " has:new", Distrusting, "Distrusting c1 Drop old 7"), InlineData(New, New, Distrusting, "Complete")]
    [InlineData(New + " etcd:Leader", New + " etcd:Follower", Distrusting, "Distrusting c1 Defragment")]
    public void Each_phase_ends_on_all_machines_before_the_next_begins(string first, string second, AuthorityPhase phase, string step) =>
        Assert.Equal(step, Step(Scene(AtRest, phase, Ripe, Member("c1", second), Member("c0", first)).Decide()));

    [Theory]
    [InlineData("uses:other", "OtherKey Stalled"), InlineData("", "MachineNotReady"), InlineData(Both + " silent:180", "MachineNotReady")]
    [InlineData(Both + " ready:Fault", "MachineNotReady"), InlineData(Both + " ready:Fault pending:restart", "Current Reconciling c1")]
    public void No_key_changes_while_an_apiserver_is_unfit(string state, string outcome) =>
        Assert.Equal(outcome, Scene(AtRest, Trusting, Ripe, Member("c0", Both), Member("c1", state)).Decide().Outcome());

    [Theory]
    [InlineData("c1", "holder:old", "Overlapping"), InlineData("w0", "holder:unknown", "Overlapping")]
    [InlineData("e0", "silent:1", "Overlapping"), InlineData("c1", "stale:3", "Overlapping")]
    [InlineData("c1", "stale:2 holder:new", "Distrusting c0 Drop old")]
    [InlineData("w0", "stale:3", "Distrusting c0 Drop old"), InlineData("b0", "silent:1", "Distrusting c0 Drop old")]
    public void Old_key_stays_while_a_token_of_it_may_be_in_use(string name, string state, string step)
    {
        var progress = Ripe with { Rewrite = null, StaleTokens = 2, StaleTokenSeenAt = Now.AddMinutes(-15) };

        var decision = Scene(Tokens, Overlapping, progress, Member("c0", Switched), Member(name, $"{Switched} {state}")).Decide();

        var (key, waits) = (decision.Status.Key!, step == "Overlapping");
        Assert.Equal((step, waits ? null : Now, waits ? 1 : null), (Step(decision), key.DropAt, key.Users?.Count));
        Assert.Equal(waits && state == "stale:3" ? Now.AddMinutes(15) : null, decision.WakeAt);
    }

    [Theory]
    [InlineData(true, "", "Renewing c0 RenewTokens a/b"), InlineData(true, "a/b", "Renewing c0 kubelet.service")]
    [InlineData(true, "a/b c0", "Renewing w1 kubelet.service"), InlineData(true, "a/b c0 w1", "Overlapping")]
    [InlineData(false, "a/b", "Overlapping")]
    public void Leaked_key_goes_a_while_after_tokens_are_renewed_and_kubelets_restarted(bool distrusts, string renewed, string step)
    {
        Host[] hosts = [Member("c0", Switched), Member("w0", "silent:180"), Member("w1", "")];
        var progress = new KeyProgress { Renewed = renewed.Split(' '), SwitchedAt = Now.AddHours(-1) };

        var decision = Scene(Tokens with { DistrustOld = distrusts, RenewLegacyTokens = ["a/b"] }, Renewing, progress, hosts).Decide();

        var dropAt = step == "Overlapping" ? Now.AddSeconds(90) : (DateTimeOffset?)null;
        Assert.Equal((step, dropAt, dropAt), (Step(decision), decision.Status.Key!.DropAt, decision.WakeAt));
    }

    [Theory]
    [InlineData("e0", "Renewing e0 kubelet.service"), InlineData("b0", "Overlapping")]
    public void Leak_restarts_the_kubelet_of_a_machine_of_etcd_and_nothing_on_a_load_balancer(string name, string step)
    {
        Host[] hosts = [Member("c0", Switched), Member(name, "")];

        Assert.Equal(step, Step(Scene(Tokens with { DistrustOld = true }, Renewing, new() { Renewed = ["c0"] }, hosts).Decide()));
    }

    [Fact]
    public void Only_a_controller_needs_the_key_and_rewrites_objects() => Assert.Equal(
        "Renewing c0 Rewrite", Step(Scene(AtRest, Signing, new(), Member("e0", ""), Member("a0", ""), Member("c0", Switched)).Decide()));

    [Theory]
    [InlineData(null, HostTaskState.Succeeded, "x c0", 0), InlineData(null, HostTaskState.Failed, "x c0", 0)]
    [InlineData(null, HostTaskState.Running, "x", 0), InlineData(KeyStep.RenewTokens, HostTaskState.Succeeded, "x a/b", 0)]
    [InlineData(KeyStep.RenewTokens, HostTaskState.Failed, "x", 0), InlineData(KeyStep.Drop, HostTaskState.Failed, "x", null)]
    public void Restart_is_tried_once_and_a_refused_drop_needs_a_rewrite(KeyStep? step, HostTaskState state, string renewed, int? left)
    {
        HostTaskSpec spec = step is null ? new() { Restart = new() } : new() { Key = new() { Step = step.Value, Tokens = ["a/b"] } };
        var seen = Scene(AtRest, Distrusting, Ripe with { Renewed = ["x"] }, Member("c0", Switched));

        var status = (seen with { Task = TaskOf("c0", state, spec) }).Decide().Status;

        Assert.Equal((Distrusting, renewed, left), (status.Authority!.Phase, Words([.. status.Key!.Renewed!]), status.Key.Rewrite?.Left));
    }
}
