using System.Net;
using System.Net.Http.Headers;
using Daytwo.Etcd.Tls;
using Daytwo.Platforms;
using Daytwo.Protobuf;

namespace Daytwo.Etcd.Grpc;

/// <summary>gRPC calls to one endpoint over one HTTP/2 connection, without TLS by prior knowledge for <c>http</c>.</summary>
/// <remarks>
/// Every failure is an <see cref="EtcdException"/>, save a cancellation by the caller. The connection is made when
/// first needed and again after it broke.
/// </remarks>
internal sealed class GrpcChannel : IDisposable
{
    /// <summary>
    /// Bytes a server may send ahead on one stream: enough for a gigabit with some ten milliseconds of delay, and for etcd to go on sending
    /// while the stages behind us are at work. A snapshot then takes a tenth less time than with 1 MiB.
    /// </summary>
    private const int StreamWindow = 4 << 20;

    private readonly EtcdClientOptions _options;
    private readonly EtcdHandshake _handshake;
    private readonly HttpMessageInvoker _http;
    private bool _hasSpokenHttp2;

    public GrpcChannel(Uri endpoint, EtcdClientOptions options)
    {
        Endpoint = endpoint;
        _options = options;
        _handshake = new EtcdHandshake(options.Tls, options.Time);
        _http = new HttpMessageInvoker(Platform.Current.HttpHandler(Handler()));
    }

    public Uri Endpoint { get; }

    /// <summary>Calls a method that has one answer.</summary>
    public async ValueTask<T> Unary<T>(string method, ProtoWriter request, MessageParser<T> parse, CancellationToken ct)
    {
        var timeout = _options.CallTimeout;
        using var deadline = new CancellationTokenSource(timeout, _options.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, ct);
        try
        {
            using var response = await Send(method, request, timeout, either.Token).ConfigureAwait(false);
            using var answer = new UnaryAnswer(Endpoint, _options.MaxMessageBytes, method, _handshake.User);
            return await answer.Read(response, parse, either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException e) when (!ct.IsCancellationRequested)
        {
            throw GrpcFailures.TimedOut(Endpoint, deadline.IsCancellationRequested ? timeout : _options.ConnectTimeout, e);
        }
        catch (Exception e) when (IsTransport(e))
        {
            throw await Explain(e, ct).ConfigureAwait(false);
        }
    }

    /// <summary>Calls a method that answers with a stream. Its headers must come within the call timeout.</summary>
    /// <param name="needsLeader">Whether the member ends the call when it has lost the others, and does not stay silent.</param>
    public async ValueTask<GrpcStream> Stream(string method, ProtoWriter request, CancellationToken ct, bool needsLeader = false)
    {
        using var deadline = new CancellationTokenSource(_options.CallTimeout, _options.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, ct);
        try
        {
            var response = await Send(method, request, timeout: null, either.Token, needsLeader).ConfigureAwait(false);
            return await GrpcStream.Open(Endpoint, method, response, _handshake, _options).ConfigureAwait(false);
        }
        catch (OperationCanceledException e) when (!ct.IsCancellationRequested)
        {
            throw GrpcFailures.TimedOut(Endpoint, deadline.IsCancellationRequested ? _options.CallTimeout : _options.ConnectTimeout, e);
        }
        catch (Exception e) when (IsTransport(e))
        {
            throw await Explain(e, ct).ConfigureAwait(false);
        }
    }

    /// <summary>Reads a page that the endpoint serves beside gRPC. Without TLS, etcd does so only over HTTP/1.1.</summary>
    public async ValueTask<string> Page(string path, CancellationToken ct)
    {
        using var deadline = new CancellationTokenSource(_options.CallTimeout, _options.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, ct);
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(Endpoint, path)) { Version = HttpVersion.Version11 };
            using var response = await _http.SendAsync(request, either.Token).ConfigureAwait(false);
            await response.Content.LoadIntoBufferAsync(_options.MaxMessageBytes, either.Token).ConfigureAwait(false);
            return response.StatusCode == HttpStatusCode.OK
                ? await response.Content.ReadAsStringAsync(either.Token).ConfigureAwait(false)
                : throw GrpcFailures.Protocol(Endpoint, $"{path} answers with HTTP {(int)response.StatusCode}");
        }
        catch (OperationCanceledException e) when (!ct.IsCancellationRequested)
        {
            throw GrpcFailures.TimedOut(Endpoint, deadline.IsCancellationRequested ? _options.CallTimeout : _options.ConnectTimeout, e);
        }
        catch (Exception e) when (IsTransport(e))
        {
            throw await Explain(e, ct).ConfigureAwait(false);
        }
    }

    public void Dispose() => _http.Dispose();

    internal static bool IsTransport(Exception e) => e is HttpRequestException or IOException and not EtcdException;

    /// <summary>.NET often loses the alert that refuses a client certificate, and reports a lost connection in one of many ways.</summary>
    private async ValueTask<EtcdException> Explain(Exception error, CancellationToken ct)
    {
        var failure = GrpcFailures.Transport(Endpoint, error, _handshake);
        if (failure is { Failure: EtcdFailure.Unreachable, NeverSent: false }
            && !_hasSpokenHttp2
            && Endpoint.Scheme == Uri.UriSchemeHttp
            && await Http2Probe.FindsOtherProtocol(Endpoint, _options.Time, ct).ConfigureAwait(false))
        {
            return GrpcFailures.OtherProtocol(Endpoint, error);
        }

        return _handshake.ServerAccepted
            && failure is { Failure: EtcdFailure.Unreachable or EtcdFailure.Protocol, NeverSent: false }
            && await _handshake.FindRefusal(Endpoint, ct).ConfigureAwait(false) is { } alert
            ? GrpcFailures.ClientRefused(Endpoint, alert, _handshake, error)
            : failure;
    }

    private async ValueTask<HttpResponseMessage> Send(
        string method, ProtoWriter request, TimeSpan? timeout, CancellationToken ct, bool needsLeader = false)
    {
        using var message = new HttpRequestMessage(HttpMethod.Post, new Uri(Endpoint, method))
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = GrpcFrame.Content(request),
        };
        message.Headers.TE.Add(new TransferCodingWithQualityHeaderValue("trailers"));
        message.Headers.TryAddWithoutValidation("user-agent", "daytwo");
        if (needsLeader)
        {
            message.Headers.TryAddWithoutValidation("hasleader", "true");
        }

        if (timeout is { } limit)
        {
            message.Headers.TryAddWithoutValidation("grpc-timeout", GrpcTimeout.Format(limit));
        }

        var response = await _http.SendAsync(message, ct).ConfigureAwait(false);
        _hasSpokenHttp2 = true;
        try
        {
            Check(response, method);
            return response;
        }
        catch
        {
            response.Dispose();
            throw;
        }
    }

    // A call that fails at once is answered with headers only, and those carry the status.
    private void Check(HttpResponseMessage response, string method)
    {
        if (GrpcOutcome.Find(response.Headers) is { } early)
        {
            throw early.Status == GrpcStatus.Ok
                ? GrpcFailures.Protocol(Endpoint, "the call succeeded without an answer")
                : GrpcFailures.Answered(Endpoint, early, AccessDenial.Explain(early, method, _handshake.User));
        }

        var type = response.Content.Headers.ContentType?.MediaType;
        if (response.StatusCode != HttpStatusCode.OK || type?.StartsWith("application/grpc", StringComparison.Ordinal) != true)
        {
            var cause =
                $"the server answered with HTTP {(int)response.StatusCode} (content type {type ?? "none"}) instead of gRPC; is this etcd's client port?";
            throw GrpcFailures.Protocol(Endpoint, cause, GrpcOutcome.FromHttp(response.StatusCode));
        }
    }

    private SocketsHttpHandler Handler() => new()
    {
        InitialHttp2StreamWindowSize = StreamWindow,
        EnableMultipleHttp2Connections = false,
        ConnectTimeout = _options.ConnectTimeout,
        SslOptions = _handshake.Options(),
        // etcd's servers refuse pings more often than every five seconds, and any while no call is open.
        KeepAlivePingDelay = TimeSpan.FromSeconds(15),
        KeepAlivePingTimeout = TimeSpan.FromSeconds(15),
        KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
        UseProxy = false,
        UseCookies = false,
        AllowAutoRedirect = false,
        ActivityHeadersPropagator = null,
    };
}
