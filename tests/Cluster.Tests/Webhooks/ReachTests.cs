using Daytwo.Cluster.Tests.Operator;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Cluster.Tests.Webhooks;

/// <summary>Apiservers that cannot reach the webhooks, as those without kube-proxy.</summary>
[Collection(SharedWebhookScene.Name)]
public sealed class ReachTests(SharedWebhookScene shared) : IAsyncLifetime
{
    private WebhookScene _scene = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _scene = await shared.Begin(Ct);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Rule_refuses_unanswered_requests_only_after_apiservers_reached_the_webhooks_and_then_through_restarts()
    {
        await using (new RunningOperator(_scene.Api.Kubeconfig))
        {
            // Apiservers keep their connections to a replica for as long as it lives.
            await using (var replica = new RunningWebhooks(_scene.Api.Kubeconfig, "a", WebhookTarget.OfUrl(_scene.Balancer.Url)))
            {
                await replica.Ready(Ct);
                await _scene.Apply(WebhookRules.FixedTags(failurePolicy: "Fail"));
                var status = await Eventually.Get(
                    Status, said => said.Contains("does not reach the webhooks", StringComparison.Ordinal), said => said);
                Assert.Contains("must be able to connect to that address", status, StringComparison.Ordinal);
                Assert.Contains("takes effect once every apiserver has reached the webhooks", status, StringComparison.Ordinal);
                await Passes("nginx:latest");

                _scene.Balancer.Use(replica.Listen);
                await _scene.Kubectl.Succeeds("wait", "--for=condition=Ready", "admissionrule/fixed-tags", "--timeout=90s");
            }

            await IsRefusedUnanswered();
        }

        // Neither a new operator, which knows nothing, nor a new replica opens what was closed.
        await using var again = new RunningOperator(_scene.Api.Kubeconfig, "operator-2");
        await using var another = new RunningWebhooks(_scene.Api.Kubeconfig, "b", WebhookTarget.OfUrl(_scene.Balancer.Url));
        await another.Ready(Ct);
        await Eventually.Get(Status, said => said.Contains("does not reach the webhooks", StringComparison.Ordinal), said => said);
        await IsRefusedUnanswered();
    }

    /// <summary>The configuration of an earlier version, or a Lease that someone deleted.</summary>
    [Fact]
    public async Task What_is_in_force_stays_while_nobody_knows_who_reaches_the_webhooks()
    {
        await using (new RunningOperator(_scene.Api.Kubeconfig))
        {
            await using var replica = new RunningWebhooks(_scene.Api.Kubeconfig, "a", WebhookTarget.OfUrl(_scene.Balancer.Url));
            _scene.Balancer.Use(replica.Listen);
            await _scene.Apply(WebhookRules.FixedTags(failurePolicy: "Fail"));
            await _scene.Kubectl.Succeeds("wait", "--for=condition=Ready", "admissionrule/fixed-tags", "--timeout=90s");
        }

        await _scene.Kubectl.Succeeds("delete", "lease", "daytwo-webhook-reach", "-n", "daytwo-system");
        await using var another = new RunningWebhooks(_scene.Api.Kubeconfig, "b", WebhookTarget.OfUrl(_scene.Balancer.Url));
        await another.Ready(Ct);
        _scene.Balancer.Use();

        Assert.Equal("Fail", (string?)Assert.Single(await _scene.Entries("validatingwebhookconfiguration"))["failurePolicy"]);
        await IsRefusedUnanswered();
    }

    /// <summary>What people do when the webhooks are down.</summary>
    [Fact]
    public async Task Rule_that_is_to_refuse_nothing_any_more_refuses_nothing_although_no_replica_is_left()
    {
        await using var running = new RunningOperator(_scene.Api.Kubeconfig);
        await using (var replica = new RunningWebhooks(_scene.Api.Kubeconfig, "a", WebhookTarget.OfUrl(_scene.Balancer.Url)))
        {
            _scene.Balancer.Use(replica.Listen);
            await _scene.Apply(WebhookRules.FixedTags(failurePolicy: "Fail"));
            await _scene.Kubectl.Succeeds("wait", "--for=condition=Ready", "admissionrule/fixed-tags", "--timeout=90s");
        }

        await IsRefusedUnanswered();
        await _scene.Kubectl.Succeeds("patch", "admissionrule", "fixed-tags", "--type=merge", "-p", """{"spec":{"mode":"Warn"}}""");

        await _scene.PodUntil(answer => answer.Code == 0, "nginx:1.2.3");
    }

    private async Task Passes(string image)
    {
        var (code, _, error) = await _scene.Pod(image);
        Assert.True(code == 0, error);
    }

    private async Task IsRefusedUnanswered()
    {
        var (code, _, error) = await _scene.PodUntil(
            answer => answer.Error.Contains("failed calling webhook", StringComparison.Ordinal), "nginx:1.2.3");
        Assert.True(code != 0, error);
    }

    private Task<string> Status() =>
        _scene.Kubectl.Succeeds("get", "admissionrule", "fixed-tags", "-o", "jsonpath={.status.conditions[?(@.type=='Ready')].message}");
}
