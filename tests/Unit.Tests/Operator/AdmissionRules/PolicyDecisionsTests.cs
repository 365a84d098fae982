using System.Text.Json.Nodes;
using Daytwo.Crds.Admission;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.AdmissionRules.Decisions;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Operator.AdmissionRules.Observation;
using Daytwo.Rules;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

/// <summary>Which policies are written, kept and deleted.</summary>
public sealed class PolicyDecisionsTests
{
    private const string Policies = "ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding";

    private readonly RuleWorld _world = new();

    [Fact]
    public void Status_names_the_objects_of_the_rule()
    {
        _world.Settle();

        Assert.Equal(Policies.Split(' ').Select(kind => $"{kind}/rule.rule.daytwo.dev"), _world.Status.Policy!.Objects!);
        Assert.Null(_world.Status.Policy.PendingOn);
    }

    [Fact]
    public void Rule_is_reconciling_from_its_first_write_and_says_after_thirty_seconds_that_it_waits()
    {
        _world.AwaitsProof = true;

        Assert.Equal(
            ["True Applying", "True Applying", "True NotYetInForce", "True NotYetInForce"], [After(0), After(29), After(1), After(0)]);
        Assert.Empty(_world.Notices);

        string After(int seconds)
        {
            _world.Wall = _world.Wall.AddSeconds(seconds);
            _world.Settle();
            Assert.Equal("False", _world.Condition("Ready")!.Status);
            return _world.Said("Reconciling");
        }
    }

    [Fact]
    public void Object_of_somebody_else_that_the_rule_does_not_need_is_neither_deleted_nor_proven()
    {
        _world.Put(PolicyTypes.MutatingBinding, new JsonObject { ["metadata"] = new JsonObject() });

        _world.Settle();

        Assert.Equal(($"MutatingAdmissionPolicyBinding {Policies}", "True InForce"), (_world.Kinds, _world.Said("Ready")));
        Assert.DoesNotContain(_world.Made[0].State, _world.Proof.Asked.AsEnumerable());
        Assert.Equal([PolicyTypes.ValidatingBinding], PolicyDecisions.Bindings(_world.Draft()).Select(made => made.Type));
    }

    [Fact]
    public void Object_that_is_being_deleted_is_not_deleted_again()
    {
        _world.Settle();
        var (policy, binding) = (_world.Made[0], _world.Made[1]);
        var deleted = binding.Metadata with { DeletionTimestamp = _world.Wall };
        var ending = binding with { Live = new DynamicObject(binding.Live.Json, deleted) };

        Assert.Equal(new Effect.Delete(policy), CleaningDecisions.Next(_world.Draft().Seen, [policy, ending]));
    }

    [Fact]
    public void Deleted_rule_reports_on_its_last_generation()
    {
        _world.Settle();
        _world.Rule = _world.Rule! with { Metadata = _world.Rule.Metadata with { DeletionTimestamp = _world.Wall, Generation = 2 } };

        _world.Settle();

        Assert.Equal((2, "False Deleting", ""), (_world.Status.ObservedGeneration, _world.Said("Ready"), _world.Kinds));
    }

    [Theory]
    [InlineData(RuleMode.Enforce, "Deny", true, null)]
    [InlineData(RuleMode.Warn, "Warn Audit", false, null)]
    [InlineData(RuleMode.Warn, "Audit Deny", false, "ValidatingAdmissionPolicyBinding")]
    [InlineData(RuleMode.Warn, "Warn", true, "MutatingAdmissionPolicyBinding")]
    public void Rule_with_a_mistake_loses_only_the_bindings_that_its_mode_forbids(RuleMode mode, string actions, bool mutates, string? lost)
    {
        var world = new RuleWorld(mutates: mutates);
        world.Settle();
        var binding = world.Made[1].Live.Json.DeepClone().AsObject();
        binding["spec"]!["validationActions"] = new JsonArray([.. actions.Split(' ').Select(action => (JsonNode)action)]);
        world.Put(PolicyTypes.ValidatingBinding, binding);
        world.Change(spec => Broken(spec) with { Mode = mode });
        world.Done.Clear();
        var message = PolicyDecisions.Apply(world.Draft(), wants: true)!.Message;

        world.Settle();

        Assert.Equal(lost is null ? [] : [$"delete {lost}"], world.Done);
        Assert.Equal(lost is not null, message.Contains($"{mode}", StringComparison.Ordinal));
        Assert.Equal("True CannotBeRendered", world.Said("Stalled"));
    }

    [Fact]
    public void New_rule_with_a_mistake_says_nothing_of_earlier_policies()
    {
        _world.Change(Broken);

        _world.Settle();

        Assert.EndsWith(_world.Status.Findings![0].Message, _world.Condition("PolicyReady")!.Message, StringComparison.Ordinal);
        Assert.Null(PolicyDecisions.Apply(_world.Draft(), wants: false));
    }

    [Theory]
    [InlineData("ValidatingAdmissionPolicy", 59, true), InlineData("ValidatingAdmissionPolicy", 60, false)]
    [InlineData("MutatingAdmissionPolicy", 0, false)]
    public void Refusal_holds_back_the_same_object_for_a_minute(string kind, int secondsAgo, bool waits)
    {
        var content = _world.Draft().Rendered.Objects[0].Json.ToJsonString();
        _world.Refusal = new Refusal(kind, content, Error(ApiErrorKind.Invalid), _world.Wall.AddSeconds(-secondsAgo));
        var draft = _world.Draft();

        var verdict = PolicyDecisions.Apply(draft, wants: true)!;

        Assert.Equal((false, waits, waits), (verdict.Ready, verdict.Stalled, draft.Effect is null));
    }

    [Theory]
    [InlineData(ApiErrorKind.Invalid, 0, "^whole$")]
    [InlineData(ApiErrorKind.Invalid, 2, "^spec.match.f0: m0; spec.match.f1: m1$")]
    [InlineData(ApiErrorKind.Forbidden, 1, "SomePolicy.*whole.*config/rbac")]
    [InlineData(ApiErrorKind.NotFound, 1, @"SomePolicy.*1\.36")]
    public void Refusal_names_what_to_mend(ApiErrorKind kind, int causes, string pattern)
    {
        var draft = _world.Draft();

        var text = RefusalText.Of(draft.Rule, draft.Rendered, new Refusal("SomePolicy", "", Error(kind, causes), _world.Wall));

        Assert.Matches(pattern, text);
    }

    [Fact]
    public void Only_the_exception_that_has_just_ended_is_announced()
    {
        _world.Except("earlier", _world.Wall.AddDays(-1));
        _world.Except("ending", _world.Wall.AddMinutes(1));
        _world.Except("later", _world.Wall.AddDays(1));
        _world.Settle();
        _world.Wall = _world.Wall.AddMinutes(2);

        _world.Settle();

        Assert.Contains(" ending ", Assert.Single(_world.Notices, one => one.Reason == "ExceptionExpired").Note, StringComparison.Ordinal);
    }

    private static ApiError Error(ApiErrorKind kind, int causes = 0)
    {
        var fields = Enumerable.Range(0, causes).Select(index => new ApiErrorCause($"spec.matchConstraints.f{index}", "", $"m{index}"));
        return new ApiError(kind, 400, "", "whole", [.. fields], null);
    }

    private static AdmissionRuleSpec Broken(AdmissionRuleSpec spec) =>
        spec with { Match = spec.Match with { MatchConditions = [new RuleMatchCondition { Name = "a", Expression = "variables.x" }] } };
}
