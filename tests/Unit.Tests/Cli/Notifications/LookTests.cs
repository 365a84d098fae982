using Daytwo.Crds;
using Daytwo.Embedded;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator;
using Daytwo.Status;
using Daytwo.Status.Notifications;

namespace Daytwo.Unit.Tests.Cli.Notifications;

public sealed class LookTests
{
    [Theory]
    [InlineData(null, true, "backups")]
    [InlineData(403, false, "notifications RightsMissing")]
    [InlineData(500, false, "notifications ClusterUnreadable")]
    public async Task Backups_that_cannot_be_read_are_a_concern_and_no_evidence(int? refusal, bool isComplete, string concern)
    {
        var ct = TestContext.Current.CancellationToken;
        using var api = new EmbeddedApi(new EmbeddedApiOptions());
        var transport = new EmbeddedApiTransport(api);
        await new Installer(new KubernetesClient(transport), TimeProvider.System).Apply(KindSelection.All, null, ct);

        // No Lease names an operator, as with --leader-elect=false.
        var look = await Look.At(new KubernetesClient(new RefusingBackups(transport, refusal)), TimeProvider.System, ct);

        Assert.Equal(isComplete, look.IsComplete);
        Assert.StartsWith(concern, Assert.Single(look.Concerns.Select(found => $"{found.Name} {found.Reason}")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ReceiverRejects: the receiver answered 404", true), InlineData(null, false)]
    public async Task Message_that_did_not_arrive_is_a_concern_of_status_and_causes_no_further_message(string? failure, bool isConcern)
    {
        var ct = TestContext.Current.CancellationToken;
        using var api = new EmbeddedApi(new EmbeddedApiOptions());
        var client = new KubernetesClient(new EmbeddedApiTransport(api));
        await new Installer(client, TimeProvider.System).Apply(KindSelection.All, null, ct);
        var waiting = new Notification(new ConcernKey("Host", "c1", "Silent"), DateTimeOffset.UnixEpoch);
        await new LedgerStore(client, Kinds.SecretsNamespace).Write(new Ledger([], [waiting]) { Failure = failure }, ct);

        var seen = await StatusReader.Read(client, TimeProvider.System, ct);

        Assert.Equal(isConcern, StatusReport.Of(seen, DateTimeOffset.UnixEpoch).Concerns.Any(IsUndelivered));
        Assert.DoesNotContain(Look.Of(seen, DateTimeOffset.UnixEpoch).Concerns, IsUndelivered);

        static bool IsUndelivered(Concern concern) => concern.Reason == ConcernReasons.Undelivered;
    }

    private sealed class RefusingBackups(IApiTransport inner, int? code) : IApiTransport
    {
        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
        {
            if (code is null || !request.Path.Contains("/etcdbackups", StringComparison.Ordinal))
            {
                return inner.Send(request, ct);
            }

            var status = System.Text.Encoding.UTF8.GetBytes($$"""{"kind":"Status","status":"Failure","code":{{code}},"message":"no"}""");
            return ValueTask.FromResult(new ApiResponse(code.Value, new MemoryStream(status)));
        }
    }
}
