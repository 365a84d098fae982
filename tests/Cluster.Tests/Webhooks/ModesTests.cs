using System.Text;
using Daytwo.Cluster.Tests.Operator;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Cluster.Tests.Webhooks;

/// <summary>Modes that refuse nothing, with everything that can go wrong in a rule, in both outlets.</summary>
public sealed class ModesTests
{
    private const string Params = "params: {configMap: {name: missing}}";
    private const string Validation = """validations: [{expression: "false", message: m}]""";

    /// <summary>What would refuse every pod in mode Enforce.</summary>
    private static readonly (string Name, string Spec)[] Mistakes =
    [
        ("no-parameters", $"{Params}\n  {Validation}"),
        ("expression", """validations: [{expression: "object.spec.missing == 1", message: m}]"""),
        ("budget",
            """validations: [{expression: "[1,2,3,4,5,6,7,8,9,0].all(a, [1,2,3,4,5,6,7,8,9,0].all(b, [1,2,3,4,5,6,7,8,9,0].all(c, [1,2,3,4,5,6,7,8,9,0].all(d, [1,2,3,4,5,6,7,8,9,0].all(e, [1,2,3,4,5,6,7,8,9,0].all(f, a + b + c + d + e + f < 100))))))", message: m}]"""),
        ("message", """validations: [{expression: "false", message: m, messageExpression: "string(object.spec.missing)"}]"""),
        ("annotation", """auditAnnotations: [{key: k, valueExpression: "string(object.spec.missing)"}]"""),
        ("variable",
            """variables: [{name: v, expression: "object.spec.missing"}]"""
                + "\n  "
                + """validations: [{expression: "variables.v == 1", message: m}]"""),
        ("mutation", """mutations: [{jsonPatch: {expression: "[JSONPatch{op: 'remove', path: '/metadata/missing'}]"}}]"""),
    ];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Warn_audit_and_shadow_let_requests_pass_whatever_fails()
    {
        await using var scene = await WebhookScene.Start(Ct);
        await using var running = new RunningOperator(scene.Api.Kubeconfig);
        await using (var replica = new RunningWebhooks(scene.Api.Kubeconfig, "a", WebhookTarget.OfUrl(scene.Balancer.Url)))
        {
            scene.Balancer.Use(replica.Listen);
            await scene.Apply(Rules());
            await scene.Kubectl.Succeeds("wait", "--for=condition=Ready", "admissionrule", "--all", "--timeout=120s");

            // A call that times out lets the pod pass without the webhook's warnings.
            var (code, _, warnings) = await scene.PodUntil(
                answer => answer.Code != 0 || answer.Error.Contains("AdmissionRule", StringComparison.Ordinal), "nginx:1.2.3");

            Assert.True(code == 0, warnings);
            Assert.Contains(
                "Validation failed for ValidatingAdmissionPolicy 'expression-warn.rule.daytwo.dev'", warnings, StringComparison.Ordinal);
            Assert.Contains("Validation failed for AdmissionRule 'expression-warn'", warnings, StringComparison.Ordinal);
            Assert.Contains("Validation failed for AdmissionRule 'condition-warn'", warnings, StringComparison.Ordinal);
            Assert.DoesNotContain("-audit", warnings, StringComparison.Ordinal);
            Assert.DoesNotContain("-shadow", warnings, StringComparison.Ordinal);

            // A ConfigMap in the namespace of an object that has none.
            var cluster = await scene.Kubectl.Run("create", "namespace", "young", "--dry-run=server");
            Assert.True(cluster.Code == 0, cluster.Error);
        }

        // Nobody answers, whatever webhook.failurePolicy says.
        var (unanswered, _, error) = await scene.Pod("nginx:1.2.3");
        Assert.True(unanswered == 0, error);
    }

    private static string Rules()
    {
        var yaml = new StringBuilder();
        foreach (var mode in new[] { "Warn", "Audit", "Shadow" })
        {
            foreach (var (name, spec) in Mistakes)
            {
                yaml.Append(Rule(name, mode, spec, "pods"));
            }

            yaml.Append(
                Rule("condition", mode, Validation, "pods", """, matchConditions: [{name: c, expression: "object.spec.missing == 1"}]"""));
            yaml.Append(Rule("no-namespace", mode, $"{Params}\n  {Validation}", "namespaces"));
        }

        return yaml.ToString();
    }

    /// <summary>Three rules use up their whole budget in one call, which a busy machine may not manage in the usual 5 s.</summary>
    private static string Rule(string name, string mode, string spec, string resource, string match = "") => $$"""
        ---
        apiVersion: daytwo.dev/v1alpha1
        kind: AdmissionRule
        metadata: {name: {{name}}-{{mode.ToLowerInvariant()}}}
        spec:
          mode: {{mode}}
          outlet: Both
          webhook: {failurePolicy: Fail, timeoutSeconds: 20}
          match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [{{resource}}]}]{{match}}}
          {{spec}}

        """;
}
