using System.Collections.Concurrent;
using System.Globalization;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Webhooks;

/// <summary>A rule moves between outlets and entries, on two apiservers and two replicas, while clients never stop.</summary>
public sealed class OutletChangeTests : IAsyncDisposable
{
    /// <summary>The second rule stays where it is, so that entries are shared, split and joined again.</summary>
    private const string Rules = """
        apiVersion: daytwo.dev/v1alpha1
        kind: AdmissionRule
        metadata: {name: names}
        spec:
          webhook: {timeoutSeconds: 30}
          match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}
          mutations:
          - jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/metadata/labels', value: {'mutated': 'yes'}}]"}
          validations:
          - {expression: "object.metadata.name != 'forbidden'", message: this name is forbidden}
        ---
        apiVersion: daytwo.dev/v1alpha1
        kind: AdmissionRule
        metadata: {name: other}
        spec:
          outlet: Webhook
          webhook: {timeoutSeconds: 30}
          match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}
          validations:
          - {expression: "object.metadata.name != 'other'", message: another name}
        """;

    private readonly WholeCluster _cluster = new();
    private readonly ConcurrentQueue<string> _wrong = new();
    private volatile string _step = "";

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact, Trait("tier", "long")]
    public async Task No_forbidden_request_passes_while_the_outlet_changes_twenty_times_in_each_direction()
    {
        await _cluster.Begin();
        _cluster.StartOperator();
        _cluster.StartWebhooks();
        await _cluster.Apply(Rules);
        await _cluster.Kubectl.Succeeds("wait", "--for=condition=Ready", "admissionrule", "--all", "--timeout=120s");
        using var end = new CancellationTokenSource();
        var clients = Task.WhenAll(_cluster.Apis.Select(api => Ask(api, end.Token)));
        try
        {
            for (var round = 0; round < 20; round++)
            {
                await MoveTo("Webhook");
                await MoveTo("Policy");
            }

            foreach (var outlet in (string[])["Both", "Webhook", "Both", "Policy", "Webhook"])
            {
                await MoveTo(outlet);
            }

            await MoveBetweenEntries();
        }
        finally
        {
            await end.CancelAsync();
            await ((Task)clients).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        }

        Assert.Empty(_wrong);
        foreach (var (byPolicy, byWebhook) in await clients)
        {
            TestContext.Current.TestOutputHelper!.WriteLine($"refused by the policy: {byPolicy}, by the webhook: {byWebhook}");
            Assert.InRange(Math.Min(byPolicy, byWebhook), 100, int.MaxValue);
        }
    }

    /// <summary>Returns when the old outlet is gone on every apiserver: else the next change would prove nothing.</summary>
    private async Task MoveTo(string outlet)
    {
        _step = $"to {outlet}";
        var patch = $$"""{"spec": {"outlet": "{{outlet}}"} }""";
        var generation = await _cluster.Kubectl.Succeeds(
            "patch", "admissionrule", "names", "--type=merge", "-p", patch, "-o", "jsonpath={.metadata.generation}");
        await Until(
            "admissionrule/names", "{.status.observedGeneration} {.status.conditions[?(@.type=='Ready')].status}", $"{generation} True");
        if (outlet == "Policy")
        {
            await Until("mutatingwebhookconfiguration/daytwo-webhooks", "{.webhooks[*].name}", "");
        }

        foreach (var api in _cluster.Apis)
        {
            using var client = new DryRuns(api.Kubeconfig);
            await Eventually.Get(
                () => client.Create("default", "configmaps", DryRuns.Named("forbidden")),
                answer => IsOfPolicy(answer.Text) == (outlet != "Webhook"),
                answer => answer.Text);
        }
    }

    /// <summary>An exception gives the rule an entry of its own.</summary>
    private async Task MoveBetweenEntries()
    {
        var expiry = TimeProvider.System.GetUtcNow().AddDays(1).ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
        const string closed = "{.webhooks[?(@.name=='validate-fail-1.webhooks.daytwo.dev')].failurePolicy}";
        _step = "between entries";
        for (var round = 0; round < 10; round++)
        {
            await _cluster.Apply($$"""
                apiVersion: daytwo.dev/v1alpha1
                kind: RuleException
                metadata: {name: e}
                spec: {rules: [names], match: {names: [exempt]}, owner: o, reason: r, expiresAt: "{{expiry}}"}
                """);
            await Until("validatingwebhookconfiguration/daytwo-webhooks", closed, "Fail");
            await _cluster.Kubectl.Succeeds("delete", "ruleexception", "e");
            await Until("validatingwebhookconfiguration/daytwo-webhooks", closed, "");
        }
    }

    private async Task Until(string what, string template, string expected) => await Eventually.Get(
        () => _cluster.Kubectl.Succeeds("get", what, "-o", $"jsonpath={template}"), said => said == expected, said => said);

    private async Task<(int ByPolicy, int ByWebhook)> Ask(ApiServer api, CancellationToken end)
    {
        using var client = new DryRuns(api.Kubeconfig);
        var (byPolicy, byWebhook) = (0, 0);
        while (!end.IsCancellationRequested)
        {
            var (_, refusal) = await client.Create("default", "configmaps", DryRuns.Named("forbidden"));
            if (!refusal.Contains("this name is forbidden", StringComparison.Ordinal))
            {
                _wrong.Enqueue($"{_step}, forbidden: {refusal}");
            }
            else if (IsOfPolicy(refusal))
            {
                byPolicy++;
            }
            else
            {
                byWebhook++;
            }

            var (passed, made) = await client.Create("default", "configmaps", DryRuns.Named("allowed"));
            if (!passed || !made.Contains("mutated", StringComparison.Ordinal))
            {
                _wrong.Enqueue($"{_step}, allowed: {made}");
            }
        }

        return (byPolicy, byWebhook);
    }

    private static bool IsOfPolicy(string refusal) => refusal.Contains("ValidatingAdmissionPolicy", StringComparison.Ordinal);
}
