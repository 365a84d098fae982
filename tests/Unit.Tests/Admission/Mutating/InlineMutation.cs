using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Admission.Expressions;
using Daytwo.Admission.Mutating;
using Daytwo.Admission.Policies;
using Daytwo.Cel;
using Daytwo.Cel.Values;

namespace Daytwo.Unit.Tests.Admission.Mutating;

/// <summary>Mutating policies, requests and clusters, written as for <see cref="InlineCase"/>.</summary>
internal static class InlineMutation
{
    public const string AllResources = "resourceRules: [{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*']}]";

    /// <summary>The mutations of a policy: a JSON patch for each list of operations.</summary>
    public static string Patches(params string[] patches) =>
        $"mutations: [{string.Join(", ", patches.Select(one => $"{{patchType: JSONPatch, jsonPatch: {{expression: \"[{one}]\"}}}}"))}]";

    public static string Add(string field, string value) => $"JSONPatch{{op: 'add', path: '/{field}', value: {value}}}";

    public static string Sets(string field, string value) => Patches(Add(field, value));

    public static string Applies(string expression) =>
        $"mutations: [{{patchType: ApplyConfiguration, applyConfiguration: {{expression: \"{expression}\"}}}}]";

    /// <summary>For all resources and with one binding, unless it says otherwise.</summary>
    public static MutatingPolicy Policy(string policy, string[]? bindings = null)
    {
        var written = Json(policy);
        written.TryAdd("matchConstraints", Json(AllResources));
        return MutatingPolicy.Compile(
            JsonSerializer.Deserialize(PolicyCase.Whole(written, "policy"), PolicyJson.Default.MutatingAdmissionPolicy)!,
            [.. (bindings ?? [""]).Select(Binding)]);
    }

    public static MutatingAdmissionPolicyBinding Binding(string binding) =>
        JsonSerializer.Deserialize(PolicyCase.Whole(Json(binding), "binding"), PolicyJson.Default.MutatingAdmissionPolicyBinding)!;

    public static MutationVerdict Verdict(
        MutatingPolicy[] policies,
        string request = "object: {}",
        string cluster = "",
        IObjectTypes? types = null,
        Reinvocations? reinvocations = null)
    {
        var item = InlineCase.Of($"request: {{{request}}}, cluster: {{{cluster}}}");
        return new MutatingPolicies(policies).Evaluate(
            CaseRequest.Of(item),
            new CaseCluster(item),
            types ?? SchemalessTypes.Instance,
            reinvocations ?? new Reinvocations(),
            TestContext.Current.CancellationToken);
    }

    public static JsonObject Json(string members) => InlineCase.Of(members).Json;

    /// <summary>What an expression of a mutation evaluates to, whatever its type is.</summary>
    public static CelValue Computed(string expression)
    {
        var environment = Composition.Without(false).Environment.WithMutations();
        var compiled = CompiledExpression.Compile(environment, expression);
        Assert.Null(compiled.Error);
        var result = compiled.Program!.Evaluate(new CelActivation(environment), CelProgram.DefaultCostLimit, CancellationToken.None);
        Assert.Null(result.Error);
        return result.Value;
    }
}
