using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.WebSockets;
using System.Text;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;
using Daytwo.Pki.Trust;
using Daytwo.Platforms;

namespace Daytwo.Kubernetes.Transport;

/// <summary>
/// Connections to one server, made with one client certificate and one trust. When either changes a new channel takes over;
/// this one is closed after its last answer.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "The last Release disposes it; several own it together.")]
internal sealed class HttpChannel
{
    /// <summary>Enough for a list page at full speed over a few milliseconds, little enough to hold for every watch.</summary>
    private const int StreamWindow = 512 * 1024;

    private readonly HttpMessageInvoker _invoker;
    private readonly ServerTrust? _trust;
    private readonly ClientCertificate? _certificate;
    private readonly CancellationTokenSource _abandoned = new();
    private readonly CancellationTokenSource _closed = new();
    private int _users = 1;

    public HttpChannel(
        ClusterConnection connection, int server, ServerTrust? trust, ClientCertificate? certificate, HttpTransportOptions options)
    {
        (Server, _trust, _certificate) = (server, trust, certificate);
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            AutomaticDecompression = DecompressionMethods.None,
            ConnectTimeout = options.ConnectTimeout,
            EnableMultipleHttp2Connections = true,
            InitialHttp2StreamWindowSize = StreamWindow,
            KeepAlivePingDelay = options.PingDelay,
            KeepAlivePingTimeout = options.PingTimeout,
            KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
            // A health check must take the connection that the watches are on. Then the whole channel is replaced when it is old.
            PooledConnectionLifetime = options.HealthInterval is null ? options.ConnectionLifetime : Timeout.InfiniteTimeSpan,
            ResponseHeaderEncodingSelector = static (_, _) => Encoding.UTF8,
            UseCookies = false,
            UseProxy = connection.Proxy is not null,
            Proxy = connection.Proxy is { } proxy ? ProxyOf(proxy) : null,
        };
        (connection.InsecureSkipTlsVerify ? ServerTrust.Anyone() : trust ?? new ServerTrust()).ApplyTo(handler.SslOptions);
        OtherNames.ApplyTo(handler.SslOptions, connection.OtherServerNames);
        if (options.Connect is { } connect)
        {
            handler.ConnectCallback = (context, ct) => connect(context.DnsEndPoint, ct);
        }

        handler.SslOptions.ClientCertificateContext = certificate?.Context;
        _invoker = new HttpMessageInvoker(Platform.Current.HttpHandler(handler));
    }

    /// <summary>Its place among <see cref="ClusterConnection.Servers"/>.</summary>
    public int Server { get; }

    /// <summary>Cancelled when requests and watches on this channel should stop waiting for their answers.</summary>
    public CancellationToken Abandoned => _abandoned.Token;

    /// <summary>Cancelled after the last use.</summary>
    public CancellationToken Closed => _closed.Token;

    public bool IsMadeWith(ServerTrust? trust, ClientCertificate? certificate) =>
        ReferenceEquals(_trust, trust) && _certificate?.Thumbprint == certificate?.Thumbprint;

    public Task Abandon() => _abandoned.CancelAsync();

    public Task<HttpResponseMessage> Send(HttpRequestMessage request, CancellationToken ct) => _invoker.SendAsync(request, ct);

    /// <summary>Opens a WebSocket on a connection of its own, which outlives this channel.</summary>
    public Task Open(ClientWebSocket socket, Uri address, CancellationToken ct) => socket.ConnectAsync(address, _invoker, ct);

    /// <summary>.NET ignores a user and password in the address, so they are handed over apart.</summary>
    private static WebProxy ProxyOf(Uri proxy)
    {
        if (proxy.UserInfo.Length == 0)
        {
            return new WebProxy(proxy);
        }

        var words = proxy.UserInfo.Split(':', 2);
        var credentials = new NetworkCredential(
            Uri.UnescapeDataString(words[0]), Uri.UnescapeDataString(words.ElementAtOrDefault(1) ?? ""));
        return new WebProxy(new UriBuilder(proxy) { UserName = "", Password = "" }.Uri) { Credentials = credentials };
    }

    /// <summary>Keeps the channel open until a matching <see cref="Release"/>. Only for those who know it is open.</summary>
    public void Use() => Interlocked.Increment(ref _users);

    /// <summary>Ends one use; the channel closes after the last. Its maker's is the first.</summary>
    public void Release()
    {
        if (Interlocked.Decrement(ref _users) == 0)
        {
            _closed.Cancel();
            _invoker.Dispose();
        }
    }
}
