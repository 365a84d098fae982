using System.Net;
using Daytwo.Kubernetes;
using Daytwo.Runtime;
using Daytwo.Runtime.Connections;
using Daytwo.Waiting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Status.Dashboard.Serving;

/// <summary>Follows a cluster and serves the page about it, on loopback only and to one person. It changes nothing.</summary>
public sealed class DashboardServer : IAsyncDisposable
{
    private static readonly TimeSpan FirstAnswer = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly CancellationTokenSource _stop = new();
    private readonly BareServer _server;
    private readonly Task _following;

    private DashboardServer(BareServer server, ClusterFeed feed, Entrance entrance)
    {
        (_server, Address, Entrance) = (server, new Uri(server.Address), entrance);
        _following = feed.Run(_stop.Token);
    }

    public Uri Address { get; }

    public Entrance Entrance { get; }

    /// <summary>Returns when the page shows the cluster, or the API has had time enough to answer.</summary>
    /// <param name="port">0 takes a free one.</param>
    /// <exception cref="IOException">The port is taken.</exception>
    public static async Task<DashboardServer> Start(
        string cluster, KubernetesClient client, RuntimeServices services, int port, CancellationToken ct)
    {
        var server = new BareServer(
            new IPEndPoint(IPAddress.Loopback, port),
            NullLoggerFactory.Instance,
            (limits, _) => (limits.MaxRequestBodySize, limits.MaxConcurrentConnections) = (DashboardApplication.LargestBody, 200));
        var (feed, entrance) = (new ClusterFeed(cluster, client, services), new Entrance());
        await server.Start(new DashboardApplication(new LivePage(feed, services.Time), entrance), ct);
        var running = new DashboardServer(server, feed, entrance);
        await new Poll(services.Time, PollInterval, FirstAnswer).Until(() => feed.IsKnown, ct);
        return running;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _following;
        await _server.DisposeAsync();
        _stop.Dispose();
    }
}
