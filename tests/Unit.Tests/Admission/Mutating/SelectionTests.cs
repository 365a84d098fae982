using Daytwo.Admission.Mutating;
using static Daytwo.Unit.Tests.Admission.Mutating.InlineMutation;

namespace Daytwo.Unit.Tests.Admission.Mutating;

/// <summary>Which policies run for a request, and what a fault of their configuration means.</summary>
public sealed class SelectionTests
{
    private const string Labelled = "objectSelector: {matchLabels: {a: b}}";
    private const string BrokenSelector = "objectSelector: {matchExpressions: [{key: a, operator: Near}]}";
    private const string Limits = "paramKind: {apiVersion: x/v1, kind: Limit}";

    private static readonly string Marks = Sets("mark", "1");

    [Fact]
    public void Only_policies_with_a_binding_are_in_force()
    {
        Assert.True(MutatingPolicies.None.IsEmpty);
        Assert.True(new MutatingPolicies([Policy(Marks, [])]).IsEmpty);
        Assert.False(new MutatingPolicies([Policy(Marks, []), Policy(Marks)]).IsEmpty);
    }

    [Theory]
    [InlineData("operation: CREATE", 1)]
    [InlineData("operation: UPDATE", 1)]
    [InlineData("operation: DELETE", 0)]
    [InlineData("group: admissionregistration.k8s.io, resource: mutatingadmissionpolicies", 0)]
    [InlineData("group: authentication.k8s.io, resource: tokenreviews", 0)]
    public void Deletions_and_exempt_resources_meet_no_policy(string request, int runs)
    {
        var verdict = Verdict([Policy(Marks)], $"object: {{}}, {request}");

        Assert.Equal((true, runs, runs, runs), (verdict.Allowed, verdict.Evaluated, verdict.Applied.Count, verdict.Patch.Count));
    }

    [Theory]
    [InlineData($"matchConstraints: {{{AllResources}, {Labelled}}}", "", "b", 1)]
    [InlineData($"matchConstraints: {{{AllResources}, {Labelled}}}", "", "c", 0)]
    [InlineData("failurePolicy: Fail", $"matchResources: {{{Labelled}}}", "b", 1)]
    [InlineData("failurePolicy: Fail", $"matchResources: {{{Labelled}}}", "c", 0)]
    [InlineData("matchConditions: [{name: c, expression: \"object.metadata.labels.a == 'b'\"}]", "", "b", 1)]
    [InlineData("matchConditions: [{name: c, expression: \"object.metadata.labels.a == 'b'\"}]", "", "c", 0)]
    [InlineData(Limits, "paramRef: {name: absent, parameterNotFoundAction: Allow}", "b", 0)]
    public void Policy_runs_where_it_and_its_binding_match(string policy, string binding, string label, int runs)
    {
        var verdict = Verdict([Policy($"{Marks}, {policy}", [binding])], $"object: {{metadata: {{labels: {{a: {label}}}}}}}");

        Assert.Empty(verdict.Failures);
        Assert.Equal((runs, runs), (verdict.Evaluated, verdict.Patch.Count));
    }

    [Theory]
    [InlineData("matchConstraints: null", "", null, "constraints")]
    [InlineData($"matchConstraints: {{{AllResources}, {BrokenSelector}}}", "", null, "Near")]
    [InlineData(Limits, $"matchResources: {{{BrokenSelector}}}", "binding", "Near")]
    [InlineData(Limits, "paramRef: {name: absent, parameterNotFoundAction: Deny}", "binding", "parameterNotFoundAction")]
    public void Wrong_configuration_forbids_the_request_unless_it_is_ignored(string policy, string binding, string? blamed, string cause)
    {
        foreach (var (failurePolicy, ignored) in new[] { ("Fail", false), ("Ignore", true) })
        {
            var verdict = Verdict([Policy($"{Marks}, {policy}, failurePolicy: {failurePolicy}", [binding])]);

            var failure = Assert.Single(verdict.Failures);
            Assert.Equal(new MutationFailure("policy", blamed, failure.Message, "Forbidden", ignored), failure);
            Assert.Contains(cause, failure.Message, StringComparison.Ordinal);
            Assert.Equal((ignored, 0), (verdict.Allowed, verdict.Evaluated));
        }
    }

    [Theory]
    [InlineData(null, "policy \"p\" denied request: why")]
    [InlineData("b", "policy 'p' with binding 'b' denied request: why")]
    public void Client_is_told_as_kube_apiserver_tells_it(string? binding, string text) =>
        Assert.Equal(text, new MutationFailure("p", binding, "why", "Invalid", Ignored: false).Text);

    [Fact]
    public void Policy_runs_for_each_binding_and_parameter_in_order()
    {
        var policy = Policy(
            $"{Limits}, {Sets("seen/-", "params.metadata.name")}", ["name: a, paramRef: {name: two}", "name: b, paramRef: {selector: {}}"]);

        var verdict = Verdict(
            [policy], "object: {seen: []}", "params: [{kind: Limit, metadata: {name: one}}, {kind: Limit, metadata: {name: two}}]");

        PolicyCase.Same(Json("seen: [two, one, two]"), verdict.Changed);
        Assert.Equal(3, verdict.Evaluated);
    }

    [Fact]
    public void Missing_namespace_does_not_concern_a_request_that_no_binding_matches() =>
        Assert.True(Verdict([Policy(Marks, [$"matchResources: {{{Labelled}}}"])], "namespace: absent, object: {}").Allowed);

    [Theory]
    [InlineData(Limits, 0)]
    [InlineData("paramKind: null", 1)]
    public void Params_compile_only_with_a_kind_of_parameters(string kind, int problems) =>
        Assert.Equal(problems, Policy($"{kind}, {Sets("a", "params.a")}").Problems.Count);

    [Theory]
    [InlineData("patchType: JSONPatch, applyConfiguration: {expression: '[]'}", "jsonPatch")]
    [InlineData("patchType: ApplyConfiguration, jsonPatch: {expression: 'Object{}'}", "applyConfiguration")]
    public void Mutation_without_the_expression_of_its_type_refuses_requests(string mutation, string field)
    {
        var policy = Policy($"mutations: [{{{mutation}}}]");

        var problem = Assert.Single(policy.Problems);
        Assert.Equal($"spec.mutations[0].{field}.expression", problem.Field);
        Assert.Equal(problem.Text, Assert.Single(Verdict([policy]).Failures).Message);
    }
}
