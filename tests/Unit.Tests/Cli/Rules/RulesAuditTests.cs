using System.Text;
using Daytwo.Cli;
using Daytwo.LocalCluster;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Rules;

/// <summary>Audits of files and standard input, without a cluster.</summary>
public sealed class RulesAuditTests : IDisposable
{
    private const string Rule = """
        apiVersion: daytwo.dev/v1alpha1
        kind: AdmissionRule
        metadata: {name: one-key}
        spec:
          match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}
          validations: [{expression: size(object.data) < 2, message: at most one key}]
        """;

    private readonly ScratchFolder _folder = new();
    private readonly string _rule;

    public RulesAuditTests()
    {
        _rule = Path.Combine(_folder.Path, "rule.yaml");
        File.WriteAllText(_rule, Rule);
    }

    [Theory]
    [InlineData("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: b, c: d}}", ExitCode.Failed, "rules are violated")]
    [InlineData("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: 5}}", ExitCode.Failed, "not everything could be evaluated")]
    [InlineData("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: b}}", ExitCode.Success, "nothing violates a rule")]
    [InlineData("{apiVersion: v1, kind: Namespace, metadata: {name: a}}", ExitCode.Success, "no rule applies to any of them")]
    public async Task Objects_of_standard_input_are_judged(string input, int code, string conclusion)
    {
        var ran = await Audit(input, "-f", _rule, "--objects", "-");
        Assert.Equal((code, ""), (ran.Code, ran.Error));
        Assert.Contains($"1 object in 0.0s (0/s): {conclusion}\n", ran.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("[UPDATE]", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: b, c: d}}")]
    [InlineData("[CREATE]", "{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}}")]
    public async Task Audit_that_skipped_every_rule_or_object_is_no_success(string operations, string input)
    {
        await File.WriteAllTextAsync(_rule, Rule.Replace("[CREATE]", operations, StringComparison.Ordinal));

        var ran = await Audit(input, "-f", _rule, "--objects", "-");

        Assert.Equal(ExitCode.Failed, ran.Code);
        Assert.Contains("nothing was checked", ran.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Templates_that_made_nothing_violate_nothing()
    {
        var ran = await Audit("# no objects\n", "-f", _rule, "--objects", "-");
        Assert.Equal((ExitCode.Success, ""), (ran.Code, ran.Error));
        Assert.Contains("0 objects in 0.0s (0/s): there is nothing to evaluate\n", ran.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Field_that_the_API_may_not_know_is_named_beside_the_verdict()
    {
        const string newer = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, newer: 1, data: {a: b}}";
        var ran = await Audit(newer, "-f", _rule, "--objects", "-");
        Assert.Equal((ExitCode.Success, ""), (ran.Code, ran.Error));
        Assert.Contains("evaluated without newer: unknown field", ran.Output, StringComparison.Ordinal);
        Assert.Contains("nothing violates a rule", ran.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Standard_input_is_rules_or_objects_but_not_both() =>
        Assert.StartsWith(
            "daytwo: --filename, --objects: standard input can be read only once",
            (await Audit(Rule, "-f", "-", "--objects", "/dev/stdin")).Error,
            StringComparison.Ordinal);

    public void Dispose() => _folder.Dispose();

    private static Task<Ran> Audit(string input, params string[] words) =>
        DaytwoProgram.Run(new MemoryStream(Encoding.UTF8.GetBytes(input)), ["rules", "audit", .. words]);
}
