using System.Net;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Daytwo.Runtime.Connections;

/// <summary>Kestrel for HTTP/1.1 without host, routing or dependency container, so that it costs little when idle.</summary>
public sealed class BareServer : IAsyncDisposable
{
    private readonly KestrelServer _server;

    /// <param name="endpoint">Port 0 takes a free one.</param>
    /// <param name="configure">Sets limits, and adds what each connection passes through.</param>
    public BareServer(
        IPEndPoint endpoint,
        ILoggerFactory loggers,
        Action<KestrelServerLimits, ListenOptions>? configure = null,
        SocketTransportOptions? sockets = null)
    {
        var options = new KestrelServerOptions { AddServerHeader = false };
        options.Listen(endpoint, listen =>
        {
            listen.Protocols = HttpProtocols.Http1;
            configure?.Invoke(options.Limits, listen);
        });
        var transport = new SocketTransportFactory(Options.Create(sockets ?? new SocketTransportOptions()), loggers);
        _server = new KestrelServer(Options.Create(options), transport, loggers);
    }

    /// <summary>Such as <c>http://127.0.0.1:8080</c>; empty until it has started.</summary>
    public string Address => _server.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault() ?? "";

    /// <exception cref="IOException">The address is taken. Nothing is left to dispose then.</exception>
    public Task Start<T>(IHttpApplication<T> application, CancellationToken ct) where T : notnull => _server.StartAsync(application, ct);

    /// <summary>Takes no new connection, answers what is under way, and stops: at once when cancelled.</summary>
    public Task Stop(CancellationToken ct) => _server.StopAsync(ct);

    /// <summary>Stops at once.</summary>
    public async ValueTask DisposeAsync()
    {
        await Stop(new CancellationToken(canceled: true));
        _server.Dispose();
    }
}
