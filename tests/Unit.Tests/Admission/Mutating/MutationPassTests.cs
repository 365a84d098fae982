using System.Text.Json.Nodes;
using Daytwo.Admission.Mutating;
using Daytwo.Admission.Requests;
using static Daytwo.Unit.Tests.Admission.Mutating.InlineMutation;

namespace Daytwo.Unit.Tests.Admission.Mutating;

/// <summary>What policies see, and what the verdict says after they ran one after the other.</summary>
public sealed class MutationPassTests
{
    private const string RemovesA = "JSONPatch{op: 'remove', path: '/a'}";

    [Fact]
    public void Request_in_a_namespace_that_does_not_exist_ends_before_any_policy_runs()
    {
        var verdict = Verdict([Policy($"failurePolicy: Ignore, {Sets("a", "1")}")], "namespace: absent, object: {}");

        var fatal = Assert.NotNull(verdict.Fatal);
        Assert.Equal((404, "NotFound", false, 0), (fatal.Code, fatal.Reason, verdict.Allowed, verdict.Evaluated));
        Assert.Contains("absent", fatal.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("namespace: home", "namespaceObject.metadata.name", "home")]
    [InlineData("name: p", "namespaceObject == null", "true")]
    [InlineData("kind: Namespace, resource: namespaces, namespace: new", "namespaceObject == null", "true")]
    [InlineData("operation: UPDATE, oldObject: {a: before}", "oldObject.a", "before")]
    [InlineData("user: ada", "request.userInfo.username", "ada")]
    [InlineData("name: p", "authorizer.requestResource.check('get').allowed()", "true")]
    [InlineData("name: q", "authorizer.requestResource.check('get').allowed()", "false")]
    public void Mutation_reads_the_request_and_its_surroundings(string request, string expression, string seen)
    {
        var verdict = Verdict([Policy(Sets("a", expression))], $"object: {{}}, {request}", "namespaces: {home: {}}, may: [get pods /p]");

        PolicyCase.Same(Json($"a: {seen}"), verdict.Changed);
    }

    [Theory]
    [InlineData("1", "2", "1", "first, second", "")]
    [InlineData("1", "2", "3", "first, second", "3")]
    [InlineData("1", "2", "2", "first", "2")]
    [InlineData("1", "1", "2", "second", "2")]
    [InlineData("1", "1", "1", "", "")]
    public void Verdict_tells_who_changed_the_object_and_what_is_left_of_it(
        string before, string first, string second, string changing, string after)
    {
        var verdict = Verdict(
            [Policy($"name: first, {Sets("a", first)}"), Policy($"name: second, {Sets("a", second)}")], $"object: {{a: {before}}}");

        Assert.Equal(["first", "second"], verdict.Applied.Select(one => one.Policy));
        Assert.Equal(changing, string.Join(", ", verdict.Applied.Where(one => one.Changed).Select(one => one.Policy)));
        PolicyCase.Same(after == "" ? null : Json($"a: {after}"), verdict.Changed);
        PolicyCase.Same(after == "" ? [] : new JsonArray(Json($"op: replace, path: /a, value: {after}")), verdict.Patch);
    }

    [Fact]
    public void Request_without_an_object_is_allowed_as_it_is()
    {
        var verdict = Verdict([Policy(Sets("a", "1"))], "operation: CONNECT");

        Assert.Equal([("policy", false)], verdict.Applied);
        Assert.Equal((true, null, 0), (verdict.Allowed, verdict.Changed, verdict.Patch.Count));
    }

    [Theory]
    [InlineData("Ignore", "Ignore", true)]
    [InlineData("Ignore", "Fail", false)]
    [InlineData("Fail", "Ignore", false)]
    public void One_failure_that_is_not_ignored_discards_all_changes(string first, string second, bool allowed)
    {
        var verdict = Verdict(
        [
            Policy($"name: first, failurePolicy: {first}, {Patches(RemovesA)}"),
            Policy($"name: good, {Sets("b", "1")}"),
            Policy($"name: second, failurePolicy: {second}, {Patches(RemovesA)}"),
        ]);

        Assert.Equal(
            [("first", "binding", "Invalid", first == "Ignore"), ("second", "binding", "Invalid", second == "Ignore")],
            verdict.Failures.Select(failure => (failure.Policy, failure.Binding!, failure.Reason, failure.Ignored)));
        Assert.Equal((allowed, allowed, allowed), (verdict.Allowed, verdict.Changed is not null, verdict.Patch.Count > 0));
    }

    [Theory]
    [InlineData(RemovesA, "/a")]
    [InlineData("JSONPatch{op: 'add', path: '/a', value: object.absent}", "absent")]
    [InlineData("JSONPatch{op: 'add', path: '/a', value: 1.0 / 0.0}", "JSON")]
    [InlineData("JSONPatch{op: 'add', path: '/a', value: 1}, JSONPatch{op: 'remove', path: '/z'}", "/z")]
    public void Ignored_mutation_leaves_nothing_behind_and_the_others_of_its_policy_apply(string failing, string cause)
    {
        var verdict = Verdict([Policy($"failurePolicy: Ignore, {Patches(Add("b", "1"), failing, Add("c", "object.b + 1"))}")]);

        Assert.Contains(cause, Assert.Single(verdict.Failures).Message, StringComparison.Ordinal);
        PolicyCase.Same(Json("b: 1, c: 2"), verdict.Changed);
    }

    [Theory]
    [InlineData("Fail", false)]
    [InlineData("Ignore", true)]
    public void Condition_that_fails_is_reported_and_its_policy_does_not_run(string failurePolicy, bool allowed)
    {
        var verdict = Verdict(
            [Policy($"failurePolicy: {failurePolicy}, matchConditions: [{{name: c, expression: object.absent == 1}}], {Sets("a", "1")}")]);

        Assert.Contains("absent", Assert.Single(verdict.Failures).Message, StringComparison.Ordinal);
        Assert.Equal((allowed, 0), (verdict.Allowed, verdict.Evaluated));
    }

    [Theory]
    [InlineData("JSONPatch{op: 'add', path: '/unknown', value: 1}")]
    [InlineData("JSONPatch{op: 'replace', path: '', value: [1]}")]
    public void Object_that_cannot_be_read_any_more_ends_the_request_at_once(string ruinous)
    {
        var verdict = Verdict(
            [
                Policy($"name: good, {Sets("a", "1")}"),
                Policy($"name: ruinous, failurePolicy: Ignore, {Patches(ruinous, Add("b", "1"))}"),
                Policy($"name: unreached, {Sets("c", "1")}"),
            ],
            types: new SimpleTypes());

        var fatal = Assert.NotNull(verdict.Fatal);
        Assert.Equal((500, "InternalError", false, null), (fatal.Code, fatal.Reason, verdict.Allowed, verdict.Changed));
        Assert.Equal([("good", true), ("ruinous", false)], verdict.Applied);
        Assert.Empty(verdict.Failures);
    }

    [Fact]
    public void Cost_is_the_sum_of_all_conditions_and_mutations()
    {
        const string Condition = "matchConditions: [{name: c, expression: object.a == 1}]";
        var add = Add("b", "object.a");
        var (condition, mutation) = (Cost(Condition), Cost(Patches(add)));

        Assert.True(condition > 0 && mutation > 0);
        Assert.Equal(2 * (condition + (2 * mutation)), Cost($"{Condition}, {Patches(add, add)}", $"{Condition}, {Patches(add, add)}"));

        static long Cost(params string[] policies) => Verdict([.. policies.Select(policy => Policy(policy))], "object: {a: 1}").Cost;
    }

    [Fact]
    public void Apply_configuration_is_merged_with_the_version_and_kind_of_the_object()
    {
        var types = new RecordingTypes();

        Verdict([Policy(Applies("Object{kind: 'Secret', a: 1}"))], "object: {apiVersion: v1, kind: Pod, b: 2}", types: types);

        var (kind, configuration) = Assert.Single(types.Merged);
        Assert.Equal(new GroupVersionKind("", "v1", "Pod"), kind);
        PolicyCase.Same(Json("apiVersion: v1, kind: Pod, a: 1"), configuration);
    }

    [Theory]
    [InlineData("Object{a: 1.0 / 0.0}", "JSON")]
    [InlineData("Object{a: Object.b{}}", "Object.b")]
    public void Wrong_apply_configuration_is_not_merged(string expression, string cause)
    {
        var types = new RecordingTypes();

        var verdict = Verdict([Policy(Applies(expression))], types: types);

        Assert.Contains(cause, Assert.Single(verdict.Failures).Message, StringComparison.Ordinal);
        Assert.Empty(types.Merged);
    }

    [Fact]
    public void Apply_configuration_needs_a_schema()
    {
        var verdict = Verdict([Policy(Applies("Object{a: 1}"))]);

        Assert.Contains("Kind=Pod", Assert.Single(verdict.Failures).Message, StringComparison.Ordinal);
        Assert.Null(verdict.Fatal);
    }

    [Fact]
    public void Each_form_of_the_object_is_made_once()
    {
        var mutated = new MutatedObject(CaseRequest.Value(Json("a: 1")));
        Assert.Same(mutated.Document, mutated.Document);

        mutated.Replace(Json("a: 2"));

        var value = mutated.Value;
        PolicyCase.Same(Json("a: 2"), JsonConversion.Document(value));
        Assert.Equal(value, mutated.Value);
    }

    private sealed class RecordingTypes : IObjectTypes
    {
        public List<(GroupVersionKind Kind, JsonObject Configuration)> Merged { get; } = [];

        public MutationAnswer Merge(GroupVersionKind kind, JsonObject live, JsonObject configuration)
        {
            Merged.Add((kind, configuration));
            return MutationAnswer.Of(live);
        }

        public MutationAnswer Complete(GroupVersionKind kind, JsonObject patched) => MutationAnswer.Of(patched);
    }
}
