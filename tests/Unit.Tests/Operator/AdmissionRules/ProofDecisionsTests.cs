using System.Collections.Frozen;
using Daytwo.Operator.AdmissionRules.Canary;
using Daytwo.Operator.AdmissionRules.Decisions;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Operator.AdmissionRules.Observation;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

public sealed class ProofDecisionsTests
{
    [Fact]
    public void Rule_that_waits_for_the_apiservers_asks_no_second_time_and_is_not_ready()
    {
        var world = new RuleWorld { AwaitsProof = true };
        var first = world.Decide().Status;

        world.Settle();

        Assert.DoesNotContain("prove", world.Done);
        Assert.Equal(first.Conditions, world.Status.Conditions);
        Assert.Equal(("False", "Applying"), (world.Condition("Ready")!.Status, world.Condition("Ready")!.Reason));
    }

    [Fact]
    public void Rule_whose_proof_never_comes_is_stalled_in_the_end()
    {
        var world = new RuleWorld { AwaitsProof = true };
        var end = world.Wall.AddMinutes(6);

        while (world.Wall < end)
        {
            world.Wall = world.Settle().WakeAt!.Value;
        }

        Assert.Equal(("True", "NotYetInForce"), (world.Condition("Stalled")!.Status, world.Condition("Stalled")!.Reason));
    }

    [Theory]
    [InlineData("pb", "pb", true, "a"), InlineData("pb", "p", false, "a"), InlineData("p", "p", false, null)]
    public void Proof_counts_only_if_it_covers_the_policy_and_its_binding(string asked, string proven, bool holds, string? activeOn)
    {
        var draft = new RuleWorld().Draft();
        var proof = new CanaryResult(States(proven), States(asked), [new("a", null), new("b", "no answer")], draft.Wall, draft.Wall);

        var standing = ProofDecisions.Judge(draft, States("pb"), proof, new Effect.ProveWebhooks());

        Assert.Equal((holds, activeOn, true), (standing.Proven, standing.ActiveOn?.Single(), standing.Patient));
        Assert.Equal((activeOn is null, activeOn is null), (draft.Effect is not null, standing.PendingOn is null));
    }

    [Theory]
    [InlineData(0, 0.5, true), InlineData(10, 5, true), InlineData(59, 29.5, true)]
    [InlineData(60, 30, false), InlineData(90, 30, false)]
    public void Silent_apiserver_is_asked_after_half_of_its_silence_and_has_a_minute(int silentFor, double pause, bool holds)
    {
        var draft = new RuleWorld().Draft();
        var proof = new CanaryResult(States("p"), States("p"), [new("a", "no answer")], draft.Wall, draft.Wall.AddSeconds(-silentFor));

        var standing = ProofDecisions.Judge(draft, States("p"), proof, new Effect.ProveWebhooks());

        Assert.Equal((holds, holds, draft.Wall.AddSeconds(pause)), (standing.Proven, standing.Patient, draft.Finish().WakeAt));
    }

    [Fact]
    public void Rule_whose_apiservers_are_being_asked_looks_again_after_thirty_seconds()
    {
        var world = new RuleWorld();

        var decision = world.Step(draft => ProofDecisions.Judge(draft, States("p"), CanaryResult.None, ask: null));

        Assert.Equal((null, world.Wall.AddSeconds(30)), (decision.Effect, decision.WakeAt));
    }

    private static FrozenSet<ObjectState> States(string uids) => uids.Select(uid => new ObjectState($"{uid}", 1)).ToFrozenSet();
}
