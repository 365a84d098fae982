using Daytwo.Crds.Admission;
using Daytwo.Crds.Admission.Status;
using Daytwo.Operator.AdmissionRules.Decisions;
using Daytwo.Operator.AdmissionRules.Effects;
using Daytwo.Rules.Spelling;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

/// <summary>An outlet reads "ready InForce", "waits Applying" or "stalled NameTaken".</summary>
public sealed class ConditionDecisionsTests
{
    private const string InForce = "ready InForce";
    private const string Waits = "waits NotYetInForce";

    private static readonly FieldMistake Slip =
        new("imag", new RuleFinding { Level = FindingLevel.Warning, Field = "spec.validations[0].expression", Message = "'imag'" });

    private RuleWorld _world = new();

    [Theory]
    [InlineData("ready P", "ready W", "Ready P", "Normal P")]
    [InlineData("ready P", "waits W", "Reconciling W", "")]
    [InlineData("waits P", "waits W", "Reconciling P", "")]
    [InlineData("waits P", "stalled W", "Degraded W, Stalled W", "Warning W")]
    [InlineData("stalled P", "stalled W", "Degraded P, Stalled P", "Warning P")]
    [InlineData(null, "ready W", "Ready W", "Normal W")]
    public void Worst_outlet_speaks_for_the_rule_and_is_announced_once(string? policy, string webhook, string holds, string announced)
    {
        Assert.Equal(announced, Events(Decide(policy, webhook)));

        Assert.Equal(holds, Holding());
        Assert.Equal(policy is null, _world.Condition("PolicyReady") is null);
        Assert.Equal("", Events(Decide(policy, webhook)));
    }

    [Theory]
    [InlineData(Waits, 299, "Reconciling NotYetInForce", 1)]
    [InlineData(Waits, 300, "Degraded NotYetInForce, Stalled NotYetInForce", null)]
    [InlineData(Waits, 301, "Degraded NotYetInForce, Stalled NotYetInForce", null)]
    [InlineData("waits Applying", 300, "Reconciling Applying", null)]
    public void Rule_that_is_not_in_force_after_five_minutes_is_stalled(string outlet, int seconds, string holds, int? wakesIn)
    {
        Decide(outlet);
        _world.Wall = _world.Wall.AddSeconds(seconds);

        var decision = Decide(outlet);

        Assert.Equal((holds, wakesIn), (Holding(), (decision.WakeAt - _world.Wall)?.TotalSeconds));
    }

    [Fact]
    public void Stalled_rule_that_is_edited_has_five_minutes_again()
    {
        Decide(Waits);
        _world.Wall = _world.Wall.AddMinutes(5);
        Decide(Waits);
        _world.Change(spec => spec);

        Decide(Waits);

        Assert.Equal("Reconciling NotYetInForce", Holding());
        Assert.Equal(_world.Wall.AddMinutes(5), Decide(Waits).WakeAt);
    }

    [Theory, InlineData(InForce), InlineData("stalled NameTaken")]
    public void Five_minutes_begin_when_the_rule_begins_to_wait(string before)
    {
        Decide(before);
        _world.Wall = _world.Wall.AddHours(1);

        Assert.Equal(_world.Wall.AddMinutes(5), Decide(Waits).WakeAt);
        Assert.Equal("Reconciling NotYetInForce", Holding());
    }

    [Theory]
    [InlineData(InForce, false, false, "False AsExpected", null)]
    [InlineData(InForce, false, true, "True Findings", "spec.mode")]
    [InlineData(InForce, true, false, "True UnknownField", "spec.validations[0].expression")]
    [InlineData(InForce, true, true, "True UnknownField", "spec.validations[0].expression spec.mode")]
    [InlineData("stalled NameTaken", true, false, "True NameTaken", "spec.validations[0].expression")]
    public void Gravest_problem_degrades_the_rule_and_all_are_listed(string outlet, bool slip, bool warning, string said, string? fields)
    {
        _world = new RuleWorld(RuleMode.Warn, mutates: warning) { Fields = new FieldReport(slip ? [Slip] : [], []) };

        Decide(outlet);

        Assert.Equal(said, _world.Said("Degraded"));
        Assert.Equal(fields?.Split(' '), _world.Status.Findings?.Select(finding => finding.Field!));
    }

    [Fact]
    public void Unknown_field_is_announced_once_and_leaves_the_rule_ready()
    {
        Decide(InForce);
        _world.Fields = new FieldReport([Slip], []);

        Assert.Equal(("Warning UnknownField", ""), (Events(Decide(InForce)), Events(Decide(InForce))));

        Assert.Equal("Degraded UnknownField, Ready InForce", Holding());
        Assert.Contains(Slip.Finding.Field!, _world.Condition("Degraded")!.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, ""), InlineData(new string[0], "True SchemasKnown"), InlineData(new[] { "pods", "jobs" }, "False SchemaUnknown")]
    public void Fields_that_were_not_checked_are_named_and_degrade_nothing(string[]? left, string said)
    {
        _world.Fields = left is null ? null : new FieldReport([], left);

        Decide(InForce);

        Assert.Equal((said, "False AsExpected"), (_world.Said("FieldsChecked"), _world.Said("Degraded")));
        Assert.All(left ?? [], what => Assert.Contains(what, _world.Condition("FieldsChecked")!.Message, StringComparison.Ordinal));
        Assert.Equal(left is [_, ..], _world.Condition("Degraded")!.Message.Contains("FieldsChecked", StringComparison.Ordinal));
    }

    private static string Events(Decision<AdmissionRuleStatus, Effect> decision) =>
        string.Join(", ", decision.Events.Select(notice => $"{notice.Level} {notice.Reason}"));

    private static OutletVerdict? Verdict(string? outlet) =>
        outlet?.Split(' ') is [var state, var reason] ? new(state == "ready", state == "stalled", reason, outlet) : null;

    /// <summary>The conditions of the rule as a whole that are true.</summary>
    private string Holding() => string.Join(", ", _world.Status.Conditions!
        .Where(one => one is { Status: "True", Type: "Degraded" or "Ready" or "Reconciling" or "Stalled" })
        .Select(one => $"{one.Type} {one.Reason}")
        .Order(StringComparer.Ordinal));

    private Decision<AdmissionRuleStatus, Effect> Decide(string? policy, string? webhook = null) =>
        _world.Step(draft => ConditionDecisions.Apply(draft, Verdict(policy), Verdict(webhook)));
}
