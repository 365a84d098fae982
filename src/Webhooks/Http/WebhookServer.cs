using System.Net;
using Daytwo.Runtime.Connections;
using Daytwo.Webhooks.Certificates;
using Daytwo.Webhooks.Serving;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging;

namespace Daytwo.Webhooks.Http;

/// <summary>Serves admission reviews over TLS 1.3 and HTTP/1.1, which is what apiservers speak to webhooks.</summary>
public sealed class WebhookServer : IAsyncDisposable
{
    /// <summary>Far more than apiservers open; what idle ones take is bounded by it.</summary>
    private const int MostConnections = 1024;

    private readonly BareServer _server;
    private readonly WebhookApplication _application;

    public WebhookServer(
        WebhookServerOptions options, IReviewer reviewer, RequestMetrics metrics, TimeProvider time, ILoggerFactory loggers)
    {
        var logger = loggers.CreateLogger("Daytwo.Webhooks");
        var tls = new TlsConnections(options.Certificate, options.Callers, time, logger);
        var room = new ConnectionRoom(MostConnections);
        // A few connections that are busy all the time: a buffer for each costs less than asking the kernel first whether there is data.
        var sockets = new SocketTransportOptions
        {
            IOQueueCount = 0,
            UnsafePreferInlineScheduling = true,
            WaitForDataBeforeAllocatingBuffer = false,
        };
        _server = new BareServer(
            options.Listen,
            loggers,
            (limits, listen) =>
            {
                limits.MaxRequestBodySize = options.LargestBody;
                limits.MaxRequestHeadersTotalSize = 16 * 1024;
                limits.RequestHeadersTimeout = TimeSpan.FromSeconds(5);
                listen.Use(next => connection => room.Serve(connection, next));
                listen.Use(next => connection => tls.Serve(connection, next));
            },
            sockets);
        var budget = new BodyBudget(options.MostUnderWay, options.LargestBody);
        metrics.Follow(budget);
        _application = new WebhookApplication(options, reviewer, metrics, budget, time, logger);
    }

    /// <summary>
    /// Where it listens, such as <c>https://127.0.0.1:9443</c>; the port chosen when 0 was asked for. Known once started.
    /// </summary>
    public string Address => _server.Address.Replace("http://", "https://", StringComparison.Ordinal);

    /// <exception cref="IOException">The address is taken.</exception>
    public Task Start(CancellationToken ct) => _server.Start(_application, ct);

    /// <summary>
    /// Closes each connection with its next answer, so that callers go elsewhere before the server
    /// ends and no request meets a closed connection.
    /// </summary>
    public void Drain() => _application.Drain();

    /// <summary>Takes no new connection, answers what is under way, and ends: at once when cancelled.</summary>
    public Task Stop(CancellationToken ct) => _server.Stop(ct);

    public ValueTask DisposeAsync() => _server.DisposeAsync();
}

/// <summary>How admission reviews are served.</summary>
public sealed record WebhookServerOptions
{
    /// <summary>Where to listen; port 0 takes a free one.</summary>
    public required IPEndPoint Listen { get; init; }

    public required IServingCertificate Certificate { get; init; }

    /// <summary>Who may call; null for everybody who can connect.</summary>
    public CallerTrust? Callers { get; init; }

    /// <summary>
    /// The largest body, in bytes; larger ones are answered with 413. The API takes objects of 3
    /// MiB at most, and a review of an update holds two.
    /// </summary>
    public int LargestBody { get; init; } = 7 * 1024 * 1024;

    /// <summary>
    /// The most bytes of bodies that are under way at once; what goes beyond is answered with 429,
    /// and the caller asked to come again after a second.
    /// </summary>
    public long MostUnderWay { get; init; } = 64 * 1024 * 1024;

    /// <summary>How long an answer may take when the caller does not say how long it waits.</summary>
    public TimeSpan LongestAnswer { get; init; } = TimeSpan.FromSeconds(30);
}

internal static partial class ServerLog
{
    [LoggerMessage(2011, LogLevel.Warning, "{Path}: no verdict before the caller's timeout")]
    public static partial void TooLate(this ILogger logger, string path);

    [LoggerMessage(2012, LogLevel.Debug, "Closed a connection: apiservers do not trust a certificate of this replica yet")]
    public static partial void NoCertificateYet(this ILogger logger);

    [LoggerMessage(2013, LogLevel.Debug, "The TLS handshake with {Peer} failed: {Reason}")]
    public static partial void HandshakeFailed(this ILogger logger, string? peer, string reason);
}
