using System.Net;
using Daytwo.Runtime.Connections;
using Daytwo.Runtime.Metrics;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging;

namespace Daytwo.Runtime.Probes;

/// <summary>Serves metrics and probes over plain HTTP/1.1.</summary>
/// <remarks>
/// Nobody logs in here, and kubelet restarts a program that does not answer it. So no number of idle or slow connections keeps a new
/// one from being answered.
/// </remarks>
public sealed class ProbeServer : IAsyncDisposable
{
    private const int MostConnections = 256;

    private static readonly TimeSpan LongestSilence = TimeSpan.FromSeconds(5);

    private readonly BareServer _server;
    private readonly ProbeApplication _application;

    public ProbeServer(IPEndPoint endpoint, MetricsRegistry metrics, HealthChecks live, HealthChecks ready, ILoggerFactory loggers)
        : this(endpoint, metrics, live, ready, loggers, new Dictionary<string, string>())
    {
    }

    /// <param name="files">Further files to serve, by the paths of their addresses, such as <c>/program</c>.</param>
    public ProbeServer(
        IPEndPoint endpoint,
        MetricsRegistry metrics,
        HealthChecks live,
        HealthChecks ready,
        ILoggerFactory loggers,
        IReadOnlyDictionary<string, string> files)
        : this(endpoint, new ProbeApplication(metrics, live, ready, files), loggers)
    {
    }

    private ProbeServer(IPEndPoint endpoint, ProbeApplication application, ILoggerFactory loggers)
    {
        var room = new ConnectionRoom(MostConnections);
        _server = new BareServer(
            endpoint,
            loggers,
            (limits, listen) =>
            {
                (limits.MaxRequestBodySize, limits.KeepAliveTimeout, limits.RequestHeadersTimeout) = (0, LongestSilence, LongestSilence);
                listen.Use(next => connection => room.Serve(connection, next));
            },
            new SocketTransportOptions { IOQueueCount = 0 });
        _application = application;
    }

    /// <summary>Where it listens, such as <c>http://127.0.0.1:8080</c>; the port chosen when 0 was asked for. Known once started.</summary>
    public string Address => _server.Address;

    /// <summary>
    /// Starts a server for <c>/livez</c> and <c>/readyz</c> alone, so that reading metrics and files, however much, never delays kubelet.
    /// </summary>
    /// <param name="endpoint">Null for no server.</param>
    public static async Task<ProbeServer?> StartHealth(
        IPEndPoint? endpoint, HealthChecks live, HealthChecks ready, ILoggerFactory loggers, CancellationToken ct)
    {
        if (endpoint is null)
        {
            return null;
        }

        var application = new ProbeApplication(metrics: null, live, ready, new Dictionary<string, string>());
        var server = new ProbeServer(endpoint, application, loggers);
        await server.Start(ct).ConfigureAwait(false);
        return server;
    }

    public Task Start(CancellationToken ct) => _server.Start(_application, ct);

    public ValueTask DisposeAsync() => _server.DisposeAsync();
}
