using Daytwo.Cli.Proof;
using Daytwo.Cli.Proof.Files;
using Daytwo.Crds.Admission;

namespace Daytwo.Unit.Tests.Proof.Files;

public sealed class RuleFilesTests : IDisposable
{
    private const string Rule = """
        apiVersion: daytwo.dev/v1alpha1
        kind: AdmissionRule
        metadata: {name: small}
        spec:
          match: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]}
          validations: [{expression: "true", message: m}]
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("daytwo-").FullName;

    [Fact]
    public void Rule_has_the_defaults_of_its_definition() => Assert.Equal(RuleMode.Enforce, Assert.Single(Read(Rule).Rules).Spec.Mode);

    [Fact]
    public void Webhooks_may_answer_that_a_caller_is_unauthorized() =>
        Assert.Single(
            Read(Rule.Replace("message: m", "message: m, reason: Unauthorized", StringComparison.Ordinal) + "\n  outlet: Webhook").Rules);

    [Theory]
    [InlineData("apiVersions:", "apiversions:", "spec.match.resourceRules[0].apiversions: unknown field; did you mean apiVersions?")]
    [InlineData("validations:", "validation:", "spec.validation: unknown field; did you mean validations?")]
    [InlineData("[deployments]", "[Deployment]", "'Deployment' is not a resource: write the plural in lower case")]
    [InlineData("spec:", "spec:\n  mode: Enforced", "spec.mode: Unsupported value: \"Enforced\"")]
    [InlineData(
        "message: m",
        "message: m, reason: Unauthorized",
        "do not accept the reason 'Unauthorized': use Forbidden, Invalid or RequestEntityTooLarge")]
    [InlineData("[CREATE]", "[]", "spec.match.resourceRules[0].operations")]
    [InlineData("v1alpha1", "v1", "there is no kind AdmissionRule in daytwo.dev/v1; it is in daytwo.dev/v1alpha1")]
    [InlineData("daytwo.dev/", "example.com/", "write daytwo.dev/v1alpha1")]
    [InlineData("kind: AdmissionRule", "kind: AdmisionRule", "did you mean AdmissionRule?")]
    public void Rule_that_the_API_refuses_is_refused_with_field_and_value(string right, string wrong, string message)
    {
        var e = Assert.Throws<ProofException>(() => Read(Rule.Replace(right, wrong, StringComparison.Ordinal)));
        Assert.Contains("rule.yaml: an API would reject the", e.Message, StringComparison.Ordinal);
        Assert.Contains(message, e.Message, StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private RuleSet Read(string text)
    {
        var file = Path.Combine(_folder, "rule.yaml");
        File.WriteAllText(file, text);
        return RuleFiles.Read([file]);
    }
}
