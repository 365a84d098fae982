using Daytwo.Crds;
using Daytwo.Crds.Admission;
using Daytwo.Crds.Exceptions;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.RuleExceptions;
using Daytwo.Rules;

namespace Daytwo.Unit.Tests.Operator.RuleExceptions;

public sealed class RuleExceptionDecisionsTests
{
    /// <summary>The match conditions that a policy has room for.</summary>
    private const int Room = 62;

    private static readonly DateTimeOffset End = new(2026, 12, 24, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Before = End.AddHours(-1);

    [Fact]
    public void Exception_is_active_until_it_expires()
    {
        var decision = RuleExceptionDecisions.Decide(Seen(Exception("e"), Rule("a")), Before);

        Assert.Equal(("True", "False", End), (Active(decision.Status).Status, Status(decision.Status, "Expired"), decision.WakeAt));
    }

    [Fact]
    public void Deleted_exception_that_a_finalizer_keeps_is_not_active()
    {
        var exception = Exception("e");
        exception = exception with { Metadata = exception.Metadata with { DeletionTimestamp = Before } };

        var status = RuleExceptionDecisions.Decide(Seen(exception, Rule("a")), Before).Status;

        Assert.Equal(("False", "Deleting", "False"), (Active(status).Status, Active(status).Reason, Status(status, "Ready")));
    }

    [Fact]
    public void Exception_is_expired_from_its_end_on()
    {
        var decision = RuleExceptionDecisions.Decide(Seen(Exception("e"), Rule("a")), End);

        Assert.Equal(("False", "True", null), (Active(decision.Status).Status, Status(decision.Status, "Expired"), decision.WakeAt));
    }

    [Fact]
    public void Exception_waits_for_its_rule_then_stalls_and_is_ready_once_it_holds_or_has_expired()
    {
        var exception = Exception("e");

        Assert.Equal(("Reconciling", Before.AddMinutes(2)), Step(Before));
        Assert.Equal(("Reconciling", Before.AddMinutes(2)), Step(Before.AddMinutes(1)));
        Assert.Equal(("Stalled", End), Step(Before.AddMinutes(2)));
        Assert.Equal(("Stalled", End), Step(Before.AddMinutes(3)));
        Assert.Equal(("Active Ready", End), Step(Before.AddMinutes(4), Rule("a")));
        exception = exception with { Spec = Exception("e", condition: "object.").Spec };
        Assert.Equal(("Stalled", End), Step(Before.AddMinutes(5), Rule("a")));
        Assert.Equal(("Expired Ready", null), Step(End, Rule("a")));

        (string True, DateTimeOffset? WakeAt) Step(DateTimeOffset wall, params AdmissionRule[] rules)
        {
            var decision = RuleExceptionDecisions.Decide(Seen(exception, rules), wall);
            exception = exception with { Status = decision.Status };
            var holding = decision.Status.Conditions!.Where(one => one.Status == "True").Select(one => one.Type);
            return (string.Join(' ', holding.Order(StringComparer.Ordinal)), decision.WakeAt);
        }
    }

    [Fact]
    public void Rule_that_does_not_exist_is_named()
    {
        var exception = Exception("e") with { Spec = Exception("e").Spec with { Rules = ["a", "typo"] } };

        var active = Active(RuleExceptionDecisions.Decide(Seen(exception, Rule("a")), Before).Status);

        Assert.Equal(("False", "RuleNotFound"), (active.Status, active.Reason));
        Assert.Equal(
            "AdmissionRule typo does not exist: correct spec.rules, or create the rule; it applies to the other rules that it names",
            active.Message);
    }

    [Theory]
    [InlineData(
        "object.", "AdmissionRule a does not apply it: correct spec.match.condition: compilation failed: ERROR: <input>:1:8: Syntax error")]
    [InlineData(
        "variables.x == 1",
        "AdmissionRule a does not apply it: correct spec.match.condition: match conditions cannot use variables: write the expression in full")]
    public void Condition_that_a_rule_cannot_use_is_reported_in_one_line_with_the_remedy(string condition, string says)
    {
        var decision = RuleExceptionDecisions.Decide(Seen(Exception("e", condition: condition), Rule("a")), Before);

        var active = Active(decision.Status);
        Assert.Equal(("False", "ConditionUnusable", End), (active.Status, active.Reason, decision.WakeAt));
        Assert.StartsWith(says, active.Message, StringComparison.Ordinal);
        Assert.DoesNotContain('\n', active.Message);
    }

    [Fact]
    public void Condition_that_one_of_two_rules_cannot_use_holds_for_the_other()
    {
        var exception = Exception("e", condition: "authorizer.path('/').check('get').allowed()");
        var seen = Seen(
            exception with
            {
                Spec = exception.Spec with { Rules = ["a", "b", "c"] },
            },
            Rule("a"),
            Rule("b", RuleOutlet.Webhook),
            Rule("c", RuleOutlet.Webhook));

        var active = Active(RuleExceptionDecisions.Decide(seen, Before).Status);

        Assert.Equal("ConditionUnusable", active.Reason);
        Assert.StartsWith(
            "AdmissionRules b, c do not apply it: correct spec.match.condition: a webhook cannot use 'authorizer'",
            active.Message,
            StringComparison.Ordinal);
        Assert.EndsWith("; it applies to the other rules that it names", active.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Youngest_exception_of_a_full_rule_is_ignored_until_another_expires()
    {
        var seen = Seen(Exception("a-young"), Rule("a")) with { Exceptions = [Exception("a-young"), .. Older(Room)] };

        var decision = RuleExceptionDecisions.Decide(seen, Before.AddDays(-1));

        var active = Active(decision.Status);
        Assert.Equal(("False", "NoRoom", End.AddDays(-1)), (active.Status, active.Reason, decision.WakeAt));
        Assert.Equal(
            "AdmissionRule a does not apply it: a rule can have 62 match conditions, of which this one defines 0. That leaves 62 for exceptions, and the oldest ones are applied: "
                + "merge exceptions that have the same owner and expiry, or delete some",
            active.Message);
    }

    [Fact]
    public void Exception_of_a_rule_without_room_holds_once_another_has_ended()
    {
        var seen = Seen(Exception("a-young"), Rule("a")) with { Exceptions = [Exception("a-young"), .. Older(Room)] };

        var decision = RuleExceptionDecisions.Decide(seen, End.AddDays(-1));

        Assert.Equal(("True", "Holds", End), (Active(decision.Status).Status, Active(decision.Status).Reason, decision.WakeAt));
    }

    [Fact]
    public void Older_exception_of_a_rule_without_room_holds()
    {
        var older = Older(Room).ToList();
        var seen = Seen(older[1], Rule("a")) with { Exceptions = [Exception("a-young"), .. older] };

        Assert.Equal("True", Active(RuleExceptionDecisions.Decide(seen, Before.AddDays(-1)).Status).Status);
    }

    [Fact]
    public void Exception_is_inactive_exactly_where_the_rule_is_rendered_without_it()
    {
        var rule = Rule("a");
        List<RuleException> all =
        [
            Exception("broken", condition: "object."),
            Exception("young"),
            Exception("younger", created: End),
            .. Older(Room - 1),
            Exception("over", end: Before),
        ];

        var rendered = RuleRenderer.Render(rule, all, Before.AddDays(-2));
        var active = all.Where(exception =>
            Active(RuleExceptionDecisions.Decide(Seen(exception, rule) with { Exceptions = all }, Before.AddDays(-2)).Status).Status
            == "True");

        Assert.Equal(
            rendered.Exceptions.Active.Select(exception => exception.Metadata.Name),
            active.Select(exception => exception.Metadata.Name).Order(StringComparer.Ordinal));
    }

    private static Condition Active(RuleExceptionStatus status) => status.Conditions!.Single(c => c.Type == "Active");

    private static string Status(RuleExceptionStatus status, string type) => status.Conditions!.Single(c => c.Type == type).Status;

    private static RuleExceptionSeen Seen(RuleException exception, params AdmissionRule[] rules) => new(exception, rules, [exception]);

    /// <summary>Created before the others; the first ends a day before them.</summary>
    private static IEnumerable<RuleException> Older(int count) =>
        Enumerable.Range(0, count).Select(i => Exception($"older-{i:00}", created: End.AddDays(-30), end: i == 0 ? End.AddDays(-1) : End));

    private static RuleException Exception(
        string name, string? condition = null, DateTimeOffset? created = null, DateTimeOffset? end = null) =>
        new()
        {
            Metadata = new ObjectMeta
            {
                Name = name,
                Generation = 1,
                CreationTimestamp = created ?? End.AddDays(-10),
            },
            Spec = new RuleExceptionSpec
            {
                Rules = ["a"],
                Match = new ExceptionMatch { Names = ["x"], Condition = condition },
                Owner = "o",
                Reason = "r",
                ExpiresAt = end ?? End,
            },
        };

    private static Daytwo.Crds.AdmissionRule Rule(string name, RuleOutlet outlet = RuleOutlet.Policy) =>
        new()
        {
            Metadata = new ObjectMeta { Name = name, Generation = 1 },
            Spec = new AdmissionRuleSpec
            {
                Outlet = outlet,
                Match = new RuleMatch
                {
                    ResourceRules =
                    [
                        new RuleResources
                        {
                            ApiGroups = [""],
                            ApiVersions = ["v1"],
                            Resources = ["pods"],
                            Operations = [AdmissionOperation.Create],
                        },
                    ],
                },
                Validations = [new RuleValidation { Expression = "true", Message = "m" }],
            },
        };
}
