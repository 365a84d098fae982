using Daytwo.Operator.AdmissionRules.Canary;

namespace Daytwo.Unit.Tests.Operator.AdmissionRules;

public sealed class CallFailureTests
{
    private const string Said =
        "Internal error occurred: failed calling webhook \"validate-canary.webhooks.daytwo.dev\": failed to call webhook: ";
    private const string Service = "Post \"https://daytwo-webhooks.daytwo-system.svc:443/canary/validate/0123456789ab?timeout=5s\": ";

    [Theory]
    [InlineData(
        Service + "dial tcp 10.32.0.7:443: connect: no route to host",
        "it does not reach the webhooks (dial tcp 10.32.0.7:443: connect: no route to host).",
        "--enable-aggregator-routing=true",
        "routes to the pod networks")]
    [InlineData(
        Service + "context deadline exceeded",
        "it does not reach the webhooks (context deadline exceeded).",
        "--enable-aggregator-routing=true",
        "docs/reference/webhooks.md")]
    [InlineData(
        "Post \"https://10.0.0.5:9443/canary/validate/0123456789ab?timeout=5s\": dial tcp 10.0.0.5:9443: connect: connection refused",
        "at 10.0.0.5:9443",
        "must be able to connect to that address"
    )]
    [InlineData(
        Service + "tls: failed to verify certificate: x509: certificate signed by unknown authority",
        "does not trust the webhooks' certificate yet",
        "x509")]
    [InlineData(
        "only apiservers may call, and this caller sent no client certificate",
        "the webhooks refuse it (only apiservers may call",
        "give it the certificate that they demand")]
    [InlineData("no endpoints available for service \"daytwo-webhooks\"", "no webhook pod is ready", "kubectl -n daytwo-system get pods")]
    [InlineData("service \"daytwo-webhooks\" not found", "Service is missing", "apply config/webhooks")]
    public void Cause_and_remedy_are_named(string cause, params string[] says)
    {
        Assert.True(CallFailure.IsOne(Said + cause));
        Assert.All(says, text => Assert.Contains(text, CallFailure.Explain(Said + cause), StringComparison.Ordinal));
        Assert.DoesNotContain("canary", CallFailure.Explain(Said + cause), StringComparison.Ordinal);
    }

    [Fact]
    public void Other_refusals_are_reported_as_they_are()
    {
        const string forbidden = "leases.coordination.k8s.io is forbidden: User \"x\" cannot create resource \"leases\"";
        Assert.False(CallFailure.IsOne(forbidden));
        Assert.Equal(forbidden, CallFailure.Explain(forbidden));
    }
}
