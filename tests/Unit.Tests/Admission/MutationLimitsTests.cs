using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Daytwo.Admission.Mutating;
using Daytwo.Admission.Policies;
using Daytwo.Cel.Json;
using Daytwo.Cel.Values;
using Daytwo.Kubernetes.Patches;
using Daytwo.Unit.Tests.Admission.Mutating;

namespace Daytwo.Unit.Tests.Admission;

/// <summary>Whatever the shape of an object, mutating it takes a bounded amount of memory.</summary>
public sealed class MutationLimitsTests
{
    private static readonly PolicyCase Case = PolicyCase.Read("mutating.yaml")["json patch"];

    [Fact]
    public void Comparing_equal_objects_of_one_megabyte_that_are_150_deep_allocates_little()
    {
        var (before, after) = (Nested(150, 7000, new JsonArray()), Nested(150, 7000, new JsonArray()));

        var (patch, allocated) = Measure(() => JsonDifference.Of(before, after));

        Assert.Empty(patch);
        Assert.InRange(allocated, 0, 10_000_000);
    }

    [Fact]
    public void Many_changes_below_a_long_key_do_not_repeat_that_key()
    {
        var (before, after) = (Nested(1, 100_000, Numbers(0)), Nested(1, 100_000, Numbers(1)));
        (before["gone"], after["new"], before["same"], after["same"]) = (1, 2, 3, 3);

        var (patch, allocated) = Measure(() => JsonDifference.Of(before, after));

        Assert.InRange(allocated, 0, 20_000_000);
        Assert.True(JsonNode.DeepEquals(after, JsonPatch.Apply(before, patch).Value));

        static JsonArray Numbers(int first) => [.. Enumerable.Range(first, 1000).Select(number => JsonValue.Create(number))];
    }

    [Fact]
    public void Difference_of_generated_documents_makes_one_of_the_other()
    {
        var random = new Random(46);
        for (var i = 0; i < 2000; i++)
        {
            var (before, after) = (Map(4), Map(4));
            Assert.True(JsonNode.DeepEquals(after, JsonPatch.Apply(before, JsonDifference.Of(before, after)).Value));
        }

        JsonObject Map(int depth) =>
            new(new[] { "a", "b/c", "~0", "1" }.Where(_ => random.Next(4) > 0).Select(key => KeyValuePair.Create(key, Any(depth - 1))));

        JsonNode? Any(int depth) => random.Next(depth > 0 ? 6 : 2) switch
        {
            0 => random.Next(3),
            1 => "text",
            2 or 3 => new JsonArray([.. Enumerable.Range(0, random.Next(4)).Select(_ => Any(depth - 1))]),
            _ => Map(depth),
        };
    }

    [Theory]
    [InlineData(200, true)]
    [InlineData(201, false)]
    [InlineData(5000, false)]
    public void Object_that_is_too_deep_is_refused_by_name(int depth, bool allowed)
    {
        var verdict = Mutate(Deep(depth));

        Assert.Equal(allowed, verdict.Allowed);
        Assert.All(verdict.Failures, failure => Assert.Contains("more than 200 levels", failure.Message, StringComparison.Ordinal));
    }

    [Fact]
    public void Object_with_a_million_values_is_refused_before_they_are_copied()
    {
        var large = Parse($"{{\"a\":[0{new StringBuilder().Insert(0, ",0", 1_000_000)}]}}");

        var (verdict, allocated) = Measure(() => Mutate(large));

        Assert.InRange(allocated, 0, 10 << 20);
        Assert.Contains("more than 250,000 values", Assert.Single(verdict.Failures).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(250_000, 0, null)]
    [InlineData(250_001, 0, "250,000")]
    [InlineData(250_000, 1, null)]
    [InlineData(250_001, 1, "250,000")]
    [InlineData(250_000, 199, null)]
    [InlineData(250_000, 200, "200")]
    public void Refusal_names_the_limit_that_is_passed(int values, int listsAtTheEnd, string? limit)
    {
        var last = listsAtTheEnd == 0 ? CelValue.True : Parse(new string('[', listsAtTheEnd) + new string(']', listsAtTheEnd));
        var all = CelValue.Of([.. Enumerable.Repeat(CelValue.True, values - 1 - Math.Max(listsAtTheEnd, 1)), last]);

        var refusal = MutationLimits.Refusal(all);

        Assert.Equal(limit, refusal?.Split(' ').Single(word => char.IsDigit(word[0])));
    }

    [Fact]
    public void Object_that_is_too_deep_passes_unchanged_where_failures_are_ignored()
    {
        var policy = InlineMutation.Policy($"failurePolicy: Ignore, {InlineMutation.Sets("b", "1")}");
        var reinvocations = new Reinvocations();

        var verdict = new MutatingPolicies([policy]).Evaluate(
            CaseRequest.Of(Case) with { Object = Deep(201) }, new CaseCluster(Case), new SimpleTypes(), reinvocations);

        Assert.True(Assert.Single(verdict.Failures).Ignored);
        Assert.Equal([("policy", false)], verdict.Applied);
        Assert.Empty(verdict.Patch);
        Assert.False(reinvocations.NeedsSecondPass);
    }

    [Fact]
    public void Object_that_no_mutation_is_for_may_be_of_any_depth() =>
        Assert.True(Mutate(Deep(5000), condition: "has(object.b)").Allowed);

    private static (T Result, long Allocated) Measure<T>(Func<T> work)
    {
        var start = GC.GetAllocatedBytesForCurrentThread();
        var result = work();
        return (result, GC.GetAllocatedBytesForCurrentThread() - start);
    }

    private static JsonObject Nested(int depth, int keyLength, JsonNode innermost) =>
        new() { [new string('k', keyLength)] = depth == 1 ? innermost : Nested(depth - 1, keyLength, innermost) };

    private static CelValue Deep(int depth) => Parse($"{{\"a\":{new string('[', depth - 1)}{new string(']', depth - 1)}}}");

    private static CelValue Parse(string json) => JsonInput.Read(Encoding.UTF8.GetBytes(json));

    private static MutationVerdict Mutate(CelValue value, string condition = "true")
    {
        var written = (JsonObject)JsonNode.Parse(
            $$"""
            {
              "matchConstraints": {"resourceRules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": ["*"]}]},
              "matchConditions": [{"name": "wanted", "expression": "{{condition}}"}],
              "mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": "[JSONPatch{op: 'add', path: '/b', value: 1}]"} }]
            }
            """)!;
        var policy = MutatingPolicy.Compile(
            JsonSerializer.Deserialize(PolicyCase.Whole(written, "policy"), PolicyJson.Default.MutatingAdmissionPolicy)!,
            JsonSerializer.Deserialize(PolicyCase.Whole([], "binding"), PolicyJson.Default.MutatingAdmissionPolicyBinding)!);
        var request = CaseRequest.Of(Case) with { Object = value };
        return new MutatingPolicies([policy]).Evaluate(request, new CaseCluster(Case), new SimpleTypes(), new Reinvocations());
    }
}
