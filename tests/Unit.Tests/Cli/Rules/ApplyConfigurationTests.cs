using Daytwo.Cli;
using Daytwo.Unit.Tests.Cli.Support;

namespace Daytwo.Unit.Tests.Cli.Rules;

public sealed class ApplyConfigurationTests : IDisposable
{
    private const string Pod = "apiVersion: v1, kind: Pod, spec: {containers: [{name: web, image: web}]}";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    [Theory]
    [InlineData(Pod, "allow", ExitCode.Success, "")]
    [InlineData(Pod, "deny", ExitCode.Failed, "expected deny, got allow")]
    [InlineData("apiVersion: example.com/v1, kind: Widget", "deny", ExitCode.Failed, "cannot be evaluated")]
    public async Task Mutation_is_evaluated_or_said_not_to_be(string fields, string expected, int code, string said)
    {
        await File.WriteAllTextAsync(
            Path.Join(_folder.FullName, "rule.yaml"),
            """
            apiVersion: daytwo.dev/v1alpha1
            kind: AdmissionRule
            metadata: {name: mark}
            spec:
              match:
                resourceRules: [{apiGroups: ["", example.com], apiVersions: [v1], operations: [CREATE], resources: [pods, widgets]}]
              mutations: [{applyConfiguration: {expression: 'Object{metadata: Object.metadata{annotations: {"seen": "yes"}}}'}}]
              validations: [{expression: 'object.metadata.annotations.seen == "yes"', message: it was not changed}]
            """);
        var suite = Path.Join(_folder.FullName, "suite.yaml");
        await File.WriteAllTextAsync(
            suite, $$"""{rules: [rule.yaml], cases: [{name: one, expect: {{expected}}, object: {metadata: {name: a}, {{fields}} } }]}""");

        var ran = await DaytwoProgram.Run("rules", "test", suite);

        Assert.True(ran.Code == code && ran.Output.Contains(said, StringComparison.Ordinal), ran.Output + ran.Error);
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
