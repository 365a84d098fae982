using Daytwo.Admission.Mutating;
using static Daytwo.Unit.Tests.Admission.Mutating.InlineMutation;

namespace Daytwo.Unit.Tests.Admission.Mutating;

/// <summary>In the second pass, a policy that asks for it runs again if the object changed after it ran.</summary>
public sealed class ReinvocationTests
{
    private const string IfNeeded = "reinvocationPolicy: IfNeeded";

    [Theory]
    [InlineData("a: 0, b: 0", "a: 1, b: 1", true, "first")]
    [InlineData("a: 1, b: 0", "a: 1, b: 1", true, "first")]
    [InlineData("a: 0, b: 1", "a: 1, b: 1", true, "")]
    [InlineData("a: 1, b: 1", "a: 1, b: 1", false, "")]
    [InlineData("a: 1, b: 1", "a: 1, b: 1, byWebhook: 1", false, "first, last")]
    [InlineData("a: 0, b: 0", "a: 1, b: 1, byWebhook: 1", true, "first, last")]
    public void Policy_runs_again_after_a_change_by_somebody_else(string first, string second, bool needsSecondPass, string again)
    {
        MutatingPolicy[] policies =
        [
            Policy($"name: first, {IfNeeded}, {Sets("a", "1")}"),
            Policy($"name: fixed, reinvocationPolicy: Never, {Sets("a", "1")}"),
            Policy($"name: last, {IfNeeded}, {Sets("b", "1")}"),
        ];
        var reinvocations = new Reinvocations();

        Assert.Equal(3, Verdict(policies, $"object: {{{first}}}", reinvocations: reinvocations).Evaluated);
        Assert.Equal((false, needsSecondPass), (reinvocations.IsSecondPass, reinvocations.NeedsSecondPass));
        reinvocations.BeginSecondPass();
        var verdict = Verdict(policies, $"object: {{{second}}}", reinvocations: reinvocations);

        Assert.Equal(again, string.Join(", ", verdict.Applied.Select(one => one.Policy)));
    }

    [Fact]
    public void Change_of_the_returned_object_in_place_counts_as_a_change()
    {
        MutatingPolicy[] policies = [Policy($"{IfNeeded}, {Sets("a", "1")}")];
        var reinvocations = new Reinvocations();

        Verdict(policies, reinvocations: reinvocations).Changed!["b"] = 2;
        reinvocations.BeginSecondPass();

        Assert.Equal(1, Verdict(policies, "object: {a: 1, b: 2}", reinvocations: reinvocations).Evaluated);
    }

    [Theory]
    [InlineData("name: b, paramRef: {name: one, namespace: x}", "name: b2, paramRef: {name: one, namespace: x}")]
    [InlineData("name: b, paramRef: {name: one, namespace: x}", "name: b, paramRef: {name: two, namespace: x}")]
    [InlineData("name: b, paramRef: {name: one, namespace: x}", "name: b, paramRef: {name: one, namespace: z}")]
    public void Bindings_and_parameters_of_a_policy_run_again_each_on_its_own(string earlier, string later)
    {
        const string Cluster = "params: [{kind: ConfigMap, metadata: {name: one, namespace: x}}, "
            + "{kind: ConfigMap, metadata: {name: two, namespace: x}}, {kind: ConfigMap, metadata: {name: one, namespace: z}}]";
        MutatingPolicy[] policies = [Policy($"{IfNeeded}, paramKind: {{kind: ConfigMap}}, {Sets("a", "object.a + 1")}", [earlier, later])];
        var reinvocations = new Reinvocations();

        Verdict(policies, "object: {a: 0}", Cluster, reinvocations: reinvocations);
        reinvocations.BeginSecondPass();

        Assert.False(reinvocations.Skips(new InvocationKey("policy", "b", "x", "one")));
        var binding = Binding(later);
        var reference = binding.Spec.ParamRef!;
        Assert.True(reinvocations.Skips(new InvocationKey("policy", binding.Metadata.Name, reference.Namespace, reference.Name)));
    }

    [Theory]
    [InlineData("null", "", "")]
    [InlineData("{}", "", "")]
    [InlineData("{metadata: {name: one}}", "", "one")]
    [InlineData("{metadata: {name: 1, namespace: x}}", "x", "")]
    public void Key_has_what_the_parameter_says_of_itself(string param, string ns, string name)
    {
        var policy = Policy("");

        var invocation = new MutatingInvocation(policy, policy.Bindings[0], default, CaseRequest.Value(Json($"param: {param}")["param"]));

        Assert.Equal(new InvocationKey("policy", "binding", ns, name), invocation.Key);
    }
}
