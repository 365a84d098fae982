using System.Text.Json.Nodes;
using Daytwo.Admission.Policies;
using Daytwo.Admission.Validating;
using static Daytwo.Unit.Tests.Admission.InlineCase;

namespace Daytwo.Unit.Tests.Admission.Validating;

public sealed class EvaluationTests
{
    private const string Refuses = "validations: [{expression: 'false', message: m}]";
    private const string Two = "binding: [{name: a, validationActions: [Audit]}, {name: b, validationActions: [Audit]}]";
    private const string Noted = "auditAnnotations: [{key: k, valueExpression: string(object.s)}]";

    /// <summary>Costs a little more than <see cref="Unit"/> on <see cref="Large"/>: a budget has room for twelve.</summary>
    private const string Costly = "object.s.contains(object.s)";
    private const string CostlyText = $"'string({Costly})'";
    private const long Unit = 810_000;
    private static readonly string Large = $"object: {{s: {new string('x', 9000)}}}";

    [Theory]
    [InlineData(12, 13, false, true)]
    [InlineData(13, 1, true, false)]
    public void Validations_over_their_budget_leave_one_error_and_nothing_else(int count, int findings, bool error, bool noted)
    {
        var verdict = Verdict($"validations: [{{expression: 'false'}}, {Times(count, $"{{expression: '!{Costly}'}}")}], {Noted}", Large);
        Assert.Equal((findings, error, noted), (verdict.Findings.Count, verdict.Denial!.IsError, verdict.AuditAnnotations.Count > 0));
    }

    [Theory]
    [InlineData(6, 6, 0)]
    [InlineData(12, 1, 13)]
    [InlineData(1, 12, 13)]
    public void Messages_share_the_budget_of_validations_even_of_those_that_hold(int validations, int messages, int errors)
    {
        var spoken = Times(messages, $"{{expression: 'true', messageExpression: {CostlyText}}}");
        var verdict = Verdict($"validations: [{Times(validations, $"{{expression: '{Costly}'}}")}, {spoken}]", Large);
        Assert.Equal(Enumerable.Range(0, errors), verdict.Findings.Where(finding => finding.IsError).Select(one => one.ExpressionIndex));
    }

    [Fact]
    public void Variables_of_a_message_count_towards_the_budget() => Assert.False(Verdict(
        $$"""
        variables: [{{Times(13, $"{{name: v#, expression: '{Costly}'}}")}}],
          validations: [{expression: 'true', messageExpression: 'string(size([{{Times(13, "variables.v#")}}]))'}]
        """,
        Large).Allowed);

    [Theory]
    [InlineData(12, false)]
    [InlineData(13, true)]
    public void Annotations_have_a_budget_of_their_own_whose_end_replaces_all_findings(int count, bool error)
    {
        var annotations = Times(count, $"{{key: k#, valueExpression: {CostlyText}}}");
        var verdict = Verdict($"validations: [{{expression: '!{Costly}'}}], auditAnnotations: [{annotations}]", Large);
        Assert.Equal(error, Assert.Single(verdict.Findings).IsError);
    }

    [Theory]
    [InlineData("matchConditions: [{name: c, expression: '!" + Costly + "'}], " + Refuses, 2, 0)]
    [InlineData("validations: [{expression: variables.v, messageExpression: string(variables.v)}]", 2, 2)]
    [InlineData("validations: [{expression: 'object.no == 1', messageExpression: string(variables.v)}]", 0, 2)]
    [InlineData("validations: [{expression: '!variables.v', messageExpression: string(variables.v)}]", 4, 2)]
    [InlineData("validations: [{expression: variables.v}], auditAnnotations: [{key: k, valueExpression: string(variables.v)}]", 4, 2)]
    public void Each_binding_pays_for_each_group_of_expressions_that_is_needed(string policy, int units, int evaluated)
    {
        var verdict = Verdict($"variables: [{{name: v, expression: '{Costly}'}}], {policy}", Large, Two);
        Assert.Equal((units, evaluated), (verdict.Cost / Unit, verdict.Evaluated));
    }

    [Theory]
    [InlineData(Refuses, "namespace: gone", "")]
    [InlineData(Noted, "object: {}", "")]
    [InlineData(Refuses, "", ", matchResources: {objectSelector: {matchExpressions: [{key: k, operator: Near}]}}")]
    [InlineData(Refuses + ", paramKind: {apiVersion: v1, kind: Other}", "", ", paramRef: {name: p}")]
    public void Error_outside_of_validations_follows_the_failure_policy_and_not_the_binding(string policy, string request, string binding)
    {
        PolicyFinding Finding(string failure) => Assert.Single(
            Verdict($"{policy}, failurePolicy: {failure}", request, $"binding: {{validationActions: [Warn]{binding}}}").Findings);
        Assert.Equal((true, true, -1), (Finding("Fail").Denies, Finding("Fail").IsError, Finding("Fail").ExpressionIndex));
        Assert.Empty(Finding("Ignore").Actions);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Policy_without_constraints_refuses_once_it_is_bound(int bindings)
    {
        var policy = ValidatingPolicy.Compile(new(), [.. Enumerable.Repeat(new ValidatingAdmissionPolicyBinding(), bindings)]);
        var verdict = new ValidatingPolicies([Policy("name: silent"), policy])
            .Evaluate(CaseRequest.Of(new([])), new CaseCluster(new([])), TestContext.Current.CancellationToken);
        Assert.Equal(bindings == 0, verdict.Allowed);
    }

    [Theory]
    [InlineData("v1", "as-sent as-sent")]
    [InlineData("v2", "v1 v1")]
    public void Both_objects_are_converted_if_the_rule_names_another_version(string version, string seen) => Assert.Equal(seen, Verdict(
        """
        matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: ['*'], resources: [pods]}]},
          validations: [{expression: 'true'}, {expression: 'false', messageExpression: "object.apiVersion + ' ' + oldObject.apiVersion"}]
        """,
        $"version: {version}, object: {{apiVersion: as-sent}}, oldObject: {{apiVersion: as-sent}}",
        "cluster: {equivalents: [{group: '', version: v1, resource: pods, kind: Pod}]}").Denial?.Message);

    [Theory]
    [InlineData('x', 5120, 5120)]
    [InlineData('x', 5121, 1)]
    [InlineData('ä', 2561, 1)]
    public void Computed_messages_have_at_most_five_KiB(char letter, int length, int said) => Assert.Equal([said, said], Verdict(
        $"validations: [{Times(2, "{expression: 'false', message: m, messageExpression: string(object.s)}")}]",
        $"object: {{s: {new string(letter, length)}}}").Findings.Select(finding => finding.Message.Length));

    [Theory]
    [InlineData('x', 10_241, 10_240)]
    [InlineData('ä', 5121, 5120)]
    public void Annotation_is_cut_to_ten_KiB_and_not_repeated_for_another_binding(char letter, int length, int kept) =>
        Assert.Equal(kept, Verdict(Noted, $"object: {{s: {new string(letter, length)}}}", Two).AuditAnnotations["policy/k"].Length);

    [Fact]
    public void Fifty_failures_are_audited_and_the_first_is_logged()
    {
        const string key = "validation.policy.admission.k8s.io/validation_failure";
        static IEnumerable<int> Indexes(string json) => JsonNode.Parse(json)!.AsArray().Select(one => (int)one!["expressionIndex"]!);
        var verdict = Verdict($"validations: [{Times(50, "{expression: 'false'}")}], {Noted}", "object: {s: text}", Two);
        var logged = verdict.LoggedAnnotations.ToDictionary();
        Assert.Equal(Enumerable.Range(0, 50), Indexes(verdict.AuditAnnotations[key]));
        Assert.Equal([0], Indexes(logged[key]));
        Assert.Equal("text", logged["policy/k"]);
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("variables: [{name: v, expression: '1'}]", 1)]
    [InlineData("variables: [{name: v, expression: '1'}], paramKind: {kind: Limit}", 0)]
    public void Params_compile_only_with_a_kind_of_parameters(string more, int problems) =>
        Assert.Equal(problems, Policy($"auditAnnotations: [{{key: k, valueExpression: string(params.a)}}], {more}").Problems.Count);
}
