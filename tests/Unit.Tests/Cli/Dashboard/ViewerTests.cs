using Daytwo.Embedded;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Status.Dashboard.Rendering;
using Daytwo.Status.Dashboard.Serving;
using Daytwo.Unit.Tests.Cli.Clusters.StandIns;
using Daytwo.Waiting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Cli.Dashboard;

public sealed class ViewerTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Viewer_who_may_not_watch_sees_changes_and_is_told_that_events_are_refused()
    {
        const string Host = "{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: w0}, spec: {}, status: {kernelVersion: old}}";
        var (served, admin) = await SampleCluster.Serve(Host, Ct);
        using var api = served;
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Ct);
        var services = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        var feed = new ClusterFeed("prod", new KubernetesClient(new FewRights(new EmbeddedApiTransport(api))), services);
        var (following, poll) = (feed.Run(stop.Token), new Poll(services.Time, TimeSpan.FromMilliseconds(50), TimeSpan.FromMinutes(1)));
        await poll.Until(() => feed.IsKnown, Ct);

        await SampleCluster.Write(admin, Host.Replace("old", "new", StringComparison.Ordinal), Ct);

        var input = feed.Read();
        await poll.Until(() => (input = feed.Read()) is { Failure: null, Objects.Hosts.Items: [{ Status.KernelVersion: "new" }] }, Ct);
        await stop.CancelAsync();
        await following;
        var page = PageRendering.Of(new ClusterView(input), "machines/w0").ToString();
        Assert.Matches("(?s)<dd>new</dd>.*You may not read events: refused with 403", page);
        Assert.DoesNotMatch("outdated|no recent events", page);
    }

    private sealed class FewRights(IApiTransport api) : IApiTransport
    {
        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct) =>
            request.Path.Contains("/events", StringComparison.Ordinal) || request.Streaming
                ? ValueTask.FromResult(Scene.Refusal(403))
                : api.Send(request, ct);
    }
}
