using Daytwo.Cli.Proof;
using Daytwo.Cli.Proof.Suites;

namespace Daytwo.Unit.Tests.Proof.Suites;

public sealed class SuiteRunnerTests : IDisposable
{
    private const string Rule = """
        apiVersion: daytwo.dev/v1alpha1
        kind: AdmissionRule
        metadata: {name: small}
        spec:
          match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]}
          validations: [{expression: "request.operation == 'DELETE' || size(object.?data.orValue({})) < 2", message: at most one key}]
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("daytwo-").FullName;

    public static TheoryData<string> Library =>
        [.. Directory.GetFiles(Repository.Path("config", "rules", "tests"), "*.yaml").Select(file => Path.GetFileName(file)!)];

    [Theory, MemberData(nameof(Library))]
    public void Rules_of_the_library_judge_as_their_suites_say(string file)
    {
        var results = SuiteRunner.RunAll([Repository.Path("config", "rules", "tests", file)], Stream.Null, DateTimeOffset.UnixEpoch);
        Assert.NotEmpty(results);
        Assert.Empty(
            results.Where(result => !result.Passed).SelectMany(result => result.Problems.Select(problem => $"{result.Case}: {problem}")));
    }

    [Theory]
    [InlineData("{object: {apiVersion: v1, kind: ConfigMap, data: {a: b}}, expect: deny}", "verdict: expected deny, got allow")]
    [InlineData(
        "{object: {apiVersion: v1, kind: ConfigMap, data: {a: b, c: d}}, expect: allow}",
        "verdict: expected allow, got deny: at most one key")]
    [InlineData(
        "{object: {apiVersion: v1, kind: ConfigMap, data: {a: b, c: d}}, expect: warn, message: other}",
        "message: expected other\n              got at most one key")]
    [InlineData(
        "{object: {apiVersion: v1, kind: ConfigMap, data: {a: b}}, expect: allow, result: {apiVersion: v1, kind: ConfigMap, data: {a: c}}}",
        "object: expected data.a: \"c\"\n             got data.a: \"b\"")]
    public void Case_that_is_judged_otherwise_fails_and_says_how(string item, string problem) =>
        Assert.Equal([problem], Run(item).Problems);

    [Theory]
    [InlineData("{object: {apiVersion: v1, kind: ConfigMap, data: {a: b, c: d}}, expect: deny, message: at most one key}")]
    [InlineData("{object: {apiVersion: v1, kind: ConfigMap, data: {a: b, c: d}}, expect: warn}")]
    [InlineData("{oldObject: {apiVersion: v1, kind: ConfigMap, data: {a: b, c: d}}, expect: allow}")]
    public void Case_that_is_judged_as_expected_passes(string item) => Assert.True(Run(item).Passed);

    [Theory]
    [InlineData("newer: 1", "object: evaluated without newer: unknown field")]
    [InlineData("metadata: {labels: {x: y}}", "object: metadata.labels.x: true is not a string; put it in quotes")]
    public void What_the_case_is_not_about_is_a_warning(string member, string warning)
    {
        var result = Run($"{{object: {{apiVersion: v1, kind: ConfigMap, {member}}}, expect: allow}}");
        Assert.Empty(result.Problems);
        Assert.Equal([warning], result.Warnings);
    }

    [Theory]
    [InlineData("{expect: deny}", "give object, oldObject or both")]
    [InlineData("{object: {apiVersion: v1, kind: ConfigMap}}", "expect is missing; write allow, deny or warn")]
    [InlineData("{object: {apiVersion: v1, kind: ConfigMap}, expect: refuse}", "expect is 'refuse'; write allow, deny or warn")]
    [InlineData("{object: {apiVersion: v1, kind: ConfigMap}, expected: deny}", "unknown field 'expected'; did you mean expect?")]
    public void Case_that_cannot_be_read_names_file_case_and_member(string item, string said)
    {
        var e = Assert.Throws<ProofException>(() => Run(item));
        Assert.Contains("suite.yaml: cases[0]", e.Message, StringComparison.Ordinal);
        Assert.Contains(said, e.Message, StringComparison.Ordinal);
    }

    /// <summary>Each resource is matched by the rule, which refuses everything.</summary>
    [Theory]
    [InlineData(
        "deployments/scale",
        "{resource: deployments, subresource: scale, object: {apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 9}}}")]
    [InlineData("deployments/scale", "{object: {apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 9}}}")]
    [InlineData("pods/eviction", "{object: {apiVersion: policy/v1, kind: Eviction, metadata: {name: a}}}")]
    [InlineData("pods/exec", "{object: {apiVersion: v1, kind: PodExecOptions, command: [sh]}}")]
    [InlineData("deployments/status", "{subresource: status, object: {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}}}")]
    [InlineData("indices", "{object: {apiVersion: example.com/v1, kind: Index, metadata: {name: a}}}")]
    [InlineData(
        "network-attachment-definitions", "{object: {apiVersion: example.com/v1, kind: NetworkAttachmentDefinition, metadata: {name: a}}}")]
    [InlineData("people", "{resource: people, object: {apiVersion: example.com/v1, kind: Human, metadata: {name: a}}}")]
    public void Request_goes_to_the_resource_that_takes_its_object(string resource, string item)
    {
        const string rule = """
            apiVersion: daytwo.dev/v1alpha1
            kind: AdmissionRule
            metadata: {name: small}
            spec:
              match: {resourceRules: [{apiGroups: ["", apps, example.com], apiVersions: [v1], operations: ["*"], resources: [RESOURCE]}]}
              validations: [{expression: "false", message: m}]
            """;
        Assert.Equal([], Run(item.Insert(1, "expect: deny, "), rule.Replace("RESOURCE", resource, StringComparison.Ordinal)).Problems);
    }

    [Theory]
    [InlineData(
        "{object: {apiVersion: autoscaling/v1, kind: Scale}}",
        "several resources take objects of kind Scale: add 'resource: replicationcontrollers/scale'")]
    [InlineData(
        "{resource: configmap, object: {apiVersion: v1, kind: ConfigMap}}", "there is no resource configmap; did you mean configmaps?")]
    [InlineData("{resource: configmaps/scale, object: {apiVersion: autoscaling/v1, kind: Scale}}", "configmaps has no subresource scale")]
    public void Resource_that_does_not_exist_is_reported(string item, string message) =>
        Assert.Contains(
            message, Assert.Throws<ProofException>(() => Run(item.Insert(1, "expect: deny, "))).Message, StringComparison.Ordinal);

    [Fact]
    public void Object_in_another_version_than_the_rule_matches_is_reported() =>
        Assert.StartsWith(
            "apiVersion: autoscaling/v1; the rule matches autoscaling/v2",
            Assert.Single(
                Run(
                    "{expect: allow, object: {apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: a}}}",
                    Rule.Replace("[\"\"]", "[autoscaling]", StringComparison.Ordinal)
                        .Replace("[v1]", "[v2]", StringComparison.Ordinal)
                        .Replace("configmaps", "horizontalpodautoscalers", StringComparison.Ordinal)).Problems),
            StringComparison.Ordinal);

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private CaseResult Run(string item, string rule = Rule)
    {
        File.WriteAllText(Path.Combine(_folder, "rule.yaml"), rule);
        var suite = Path.Combine(_folder, "suite.yaml");
        File.WriteAllText(suite, $"rules: [rule.yaml]\ncases: [{item}]\n");
        return Assert.Single(SuiteRunner.RunAll([suite], Stream.Null, DateTimeOffset.UnixEpoch));
    }
}
