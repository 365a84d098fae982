using System.Globalization;
using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Operator;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Cluster.Tests.Webhooks;

/// <summary>What a real apiserver refuses while no replica answers.</summary>
[Collection(SharedWebhookScene.Name)]
[Trait("tier", "long")]
public sealed class DeadWebhookTests(SharedWebhookScene shared) : IAsyncLifetime
{
    private const string Unanswered = "failed calling webhook";
    private const string Forbidden = "forbidden name";
    private const string DaemonSetController = "system:serviceaccount:kube-system:daemon-set-controller";
    private const string Crd = "admissionrules.daytwo.dev";
    private const int Generated = 24;

    private WebhookScene _scene = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _scene = await shared.Begin(Ct);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>The judge is the apiserver: the same rules as policies, which it matches by itself.</summary>
    [Fact]
    public async Task Dead_webhook_refuses_exactly_what_its_rules_select()
    {
        await Namespaces("shop", "lab");
        await _scene.Kubectl.Succeeds("label", "namespace", "shop", "tier=prod");
        await using var running = new RunningOperator(_scene.Api.Kubeconfig);
        await _scene.Apply(GeneratedRules("Policy"));
        await AllReady();
        var byPolicies = await Refused("ValidatingAdmissionPolicy");
        Assert.InRange(byPolicies.Count, Generated * 2, Generated * 20);

        await using (await Replica())
        {
            await _scene.Apply(GeneratedRules("Webhook"));
            await _scene.Kubectl.Succeeds(
                "wait", "--for=jsonpath={.status.observedGeneration}=2", "admissionrule", "--all", "--timeout=120s");
            await AllReady();
            await Eventually.True(async () => (await Refused("ValidatingAdmissionPolicy")).Count == 0, "the policies are gone");
            Assert.Equal(byPolicies, await Refused("denied the request"));
        }

        Assert.Equal(byPolicies, await Refused(Unanswered));
    }

    [Fact]
    public async Task Rule_with_defaults_fails_closed_but_lets_the_pod_network_start()
    {
        await Namespaces("kube-flannel", "network");
        await using var running = new RunningOperator(_scene.Api.Kubeconfig);
        using var admin = new DryRuns(_scene.Api.Kubeconfig);
        using var controller = new DryRuns(_scene.Api.KubeconfigFor(DaemonSetController, "system:masters"));
        await using (await Replica())
        {
            await _scene.Apply(Rule("names", "pods"));
            await AllReady();
            Assert.Equal("True FollowsRule", await FailsClosed("names"));

            // While a replica answers, the rule holds for the pod network too.
            Assert.Contains(Forbidden, (await admin.Create("kube-flannel", "pods", Pod("bad", false))).Text, StringComparison.Ordinal);
            Assert.Contains(Forbidden, (await controller.Create("network", "pods", Pod("bad", true))).Text, StringComparison.Ordinal);
        }

        Assert.True((await admin.Create("kube-flannel", "pods", Pod("good", hostNetwork: false))).Passed);
        Assert.True((await controller.Create("network", "pods", Pod("good", hostNetwork: true))).Passed);
        Assert.Contains(Unanswered, (await controller.Create("network", "pods", Pod("good", false))).Text, StringComparison.Ordinal);
        Assert.Contains(Unanswered, (await admin.Create("network", "pods", Pod("good", true))).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rules_of_an_earlier_release_stay_open_through_the_upgrade_and_being_applied_again()
    {
        const string path = "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/webhook/properties/failurePolicy/default";
        const string earlier = """
            {"status": {"observedGeneration": 1, "webhookCalls": {}, "conditions": [
              {"type": "WebhookReady", "status": "True", "reason": "InForce", "message": "m",
               "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}
            """;
        var stored = $"{Rule("bare", "configmaps")}\n---\n{Rule("timed", "configmaps")}\n  webhook: {{timeoutSeconds: 9}}";
        await _scene.Kubectl.Succeeds(
            "patch", "crd", Crd, "--type=json", "-p", $$"""[{"op": "add", "path": "{{path}}", "value": "Ignore"}]""");
        await Eventually.True(async () =>
        {
            await _scene.Apply(stored);
            return await StoredPolicy("timed") == "Ignore";
        });
        await _scene.Kubectl.Succeeds("patch", "admissionrule", "bare", "timed", "--subresource=status", "--type=merge", "-p", earlier);
        await _scene.Kubectl.Succeeds("patch", "crd", Crd, "--type=json", "-p", $$"""[{"op": "remove", "path": "{{path}}"}]""");

        await using var running = new RunningOperator(_scene.Api.Kubeconfig);
        await using (await Replica())
        {
            await _scene.Apply(Rule("new", "secrets"));
            await AllReady();
            var file = Path.Combine(Path.GetDirectoryName(_scene.Api.Kubeconfig)!, "stored.yaml");
            await File.WriteAllTextAsync(file, stored.Replace(Forbidden, "edited", StringComparison.Ordinal), Ct);
            await _scene.Kubectl.Succeeds("replace", "-f", file);
            Assert.Equal("", await StoredPolicy("timed"));
            await Eventually.True(async () => await _scene.Kubectl.Succeeds(
                "get", "admissionrules", "-o", "jsonpath={.items[*].status.observedGeneration}") == await _scene.Kubectl.Succeeds(
                "get", "admissionrules", "-o", "jsonpath={.items[*].metadata.generation}"));
            await AllReady();
        }

        using var client = new DryRuns(_scene.Api.Kubeconfig);
        Assert.Equal(
            ["False KeptFromEarlierRelease", "False KeptFromEarlierRelease", "True FollowsRule"],
            [await FailsClosed("bare"), await FailsClosed("timed"), await FailsClosed("new")]);
        Assert.True((await client.Create("default", "configmaps", DryRuns.Named("good"))).Passed);
        Assert.Contains(Unanswered, (await client.Create("default", "secrets", DryRuns.Named("good"))).Text, StringComparison.Ordinal);
    }

    /// <summary>A policy plays an older apiserver, which finds entries with a function of a later one invalid.</summary>
    [Fact]
    public async Task Condition_that_the_API_refuses_in_an_entry_is_left_to_the_replicas()
    {
        await _scene.Apply("""
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: older}
            spec:
              matchConstraints:
                resourceRules:
                - {apiGroups: [admissionregistration.k8s.io], apiVersions: [v1], operations: [UPDATE],
                   resources: [validatingwebhookconfigurations]}
              validations:
              - expression: object.?webhooks.orValue([]).all(w, w.?matchConditions.orValue([]).all(c, !c.expression.contains('isSemver')))
                reason: Invalid
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: older}
            spec: {policyName: older, validationActions: [Deny]}
            """);
        await using var running = new RunningOperator(_scene.Api.Kubeconfig);
        await using var replica = await Replica();
        await _scene.Apply(
            Rule("names", "configmaps", """, matchConditions: [{name: c, expression: "!isSemver(object.metadata.name)"}]"""));
        await AllReady();

        var entries = await _scene.Entries("validatingwebhookconfiguration");
        var closed = Assert.Single(entries, entry => (string?)entry["failurePolicy"] == "Fail");
        Assert.DoesNotContain("isSemver", closed.ToJsonString(), StringComparison.Ordinal);
        Assert.Contains(
            Forbidden, await _scene.Kubectl.Fails("create", "configmap", "bad", "--dry-run=server"), StringComparison.Ordinal);
    }

    private static string Rule(string name, string resource, string match = "") => $$"""
        apiVersion: daytwo.dev/v1alpha1
        kind: AdmissionRule
        metadata: {name: {{name}}}
        spec:
          outlet: Webhook
          match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [{{resource}}]}]{{match}}}
          validations: [{expression: "object.metadata.name != 'bad'", message: {{Forbidden}} }]
        """;

    private static string GeneratedRules(string outlet)
    {
        var random = new Random(7);
        return string.Join("\n---\n", Enumerable.Range(0, Generated).Select(number => GeneratedRule(number, random, outlet)));
    }

    /// <summary>Refuses all that it selects, among the objects that are labelled with its number.</summary>
    private static string GeneratedRule(int number, Random random, string outlet)
    {
        const string core = """apiGroups: [""], apiVersions: [v1], operations: [CREATE]""";
        var expiry = TimeProvider.System.GetUtcNow().AddDays(2).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        var resources = Pick(
            $"{{{core}, resources: [configmaps, secrets]}}",
            $"{{{core}, resources: ['*']}}",
            $"{{{core}, resources: [configmaps], resourceNames: [a]}}, {{{core}, resources: [secrets]}}");
        var excluded = Pick(
            "",
            $"{{{core}, resources: [secrets], resourceNames: [b], scope: Namespaced}}",
            "{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['configmaps/*']}",
            $"{{{core}, resources: ['*'], scope: Cluster}}",
            "{apiGroups: [''], apiVersions: [v2], operations: [CREATE], resources: [secrets]}");
        var namespaces = Pick(
            "", "matchLabels: {tier: prod}", "matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [lab]}]");
        var team = Pick("", "{key: team, operator: Exists}", "{key: team, operator: NotIn, values: [x]}");
        var condition = Pick("true", "object.metadata.name != 'a' // but a", "request.namespace != 'shop' || object.kind == 'Secret'");
        var exempt = Pick("names: [nobody]", "namespaces: ['sh*']", "names: [b], condition: \"object.kind == 'ConfigMap'\"");
        return $$"""
            apiVersion: daytwo.dev/v1alpha1
            kind: AdmissionRule
            metadata: {name: r{{number}}}
            spec:
              outlet: {{outlet}}
              webhook: {{Pick("{timeoutSeconds: 30}", "{timeoutSeconds: 30, failurePolicy: Fail}")}}
              match:
                matchPolicy: {{Pick("Equivalent", "Exact")}}
                resourceRules: [{{resources}}]
                excludeResourceRules: [{{excluded}}]
                namespaceSelector: { {{namespaces}} }
                objectSelector: {matchLabels: {rule: r{{number}}}, matchExpressions: [{{team}}]}
                matchConditions: [{name: c, expression: "{{condition}}"}]
              validations: [{expression: "false", message: selected}]
            ---
            apiVersion: daytwo.dev/v1alpha1
            kind: RuleException
            metadata: {name: r{{number}}}
            spec: {rules: [r{{number}}], match: { {{exempt}} }, owner: o, reason: r, expiresAt: "{{expiry}}T00:00:00Z"}
            """;

        string Pick(params string[] choices) => choices[random.Next(choices.Length)];
    }

    /// <summary>Tries every combination; those that are refused with these words.</summary>
    private async Task<List<string>> Refused(string words)
    {
        using var client = new DryRuns(_scene.Api.Kubeconfig);
        var requests =
            from number in Enumerable.Range(0, Generated)
            from ns in (string[])["default", "shop", "lab"]
            from resource in (string[])["configmaps", "secrets"]
            from name in (string[])["a", "b"]
            from label in (string[])["team", "other"]
            select (Rule: $"r{number}", Namespace: ns, Resource: resource, Name: name, Label: label);
        var refused = new List<string>();
        foreach (var request in requests)
        {
            var body = DryRuns.Named(request.Name);
            body["metadata"]!["labels"] = new JsonObject { ["rule"] = request.Rule, [request.Label] = "x" };
            if ((await client.Create(request.Namespace, request.Resource, body)).Text.Contains(words, StringComparison.Ordinal))
            {
                refused.Add(request.ToString());
            }
        }

        return refused;
    }

    /// <summary>As a DaemonSet would have it.</summary>
    private static JsonObject Pod(string name, bool hostNetwork)
    {
        var pod = DryRuns.Named(name);
        pod["metadata"]!["ownerReferences"] =
            JsonNode.Parse("""[{"apiVersion": "apps/v1", "kind": "DaemonSet", "name": "d", "uid": "1"}]""");
        pod["spec"] = JsonNode.Parse("""{"containers": [{"name": "c", "image": "i:1"}]}""");
        pod["spec"]!["hostNetwork"] = hostNetwork;
        return pod;
    }

    private async Task Namespaces(params string[] names)
    {
        foreach (var name in names)
        {
            await _scene.Kubectl.Succeeds("create", "namespace", name);
            await _scene.Kubectl.Succeeds("create", "serviceaccount", "default", "-n", name);
        }
    }

    private async Task<RunningWebhooks> Replica()
    {
        var replica = new RunningWebhooks(_scene.Api.Kubeconfig, "a", WebhookTarget.OfUrl(_scene.Balancer.Url));
        _scene.Balancer.Use(replica.Listen);
        await replica.Ready(Ct);
        return replica;
    }

    private Task<string> AllReady() => _scene.Kubectl.Succeeds("wait", "--for=condition=Ready", "admissionrule", "--all", "--timeout=120s");

    private Task<string> StoredPolicy(string rule) =>
        _scene.Kubectl.Succeeds("get", "admissionrule", rule, "-o", "jsonpath={.spec.webhook.failurePolicy}");

    private Task<string> FailsClosed(string rule) => _scene.Kubectl.Succeeds(
        "get", "admissionrule", rule, "-o", "jsonpath={.status.conditions[?(@.type=='FailsClosed')]['status','reason']}");
}
