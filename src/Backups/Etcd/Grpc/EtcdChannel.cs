using System.Net;
using Daytwo.Etcd.Tls;
using Daytwo.Platforms;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;

namespace Daytwo.Etcd.Grpc;

/// <summary>A call of one of dotnet-etcd's generated clients.</summary>
internal delegate AsyncUnaryCall<T> UnaryCall<T>(CallInvoker calls, CallOptions options);

/// <summary>gRPC calls to one endpoint over one HTTP/2 connection, without TLS by prior knowledge for <c>http</c>.</summary>
/// <remarks>
/// Every failure is an <see cref="EtcdException"/>, save a cancellation by the caller. The connection is made when
/// first needed and again after it broke.
/// </remarks>
internal sealed class EtcdChannel : IDisposable
{
    /// <summary>
    /// Bytes a server may send ahead on one stream: enough for a gigabit with some ten milliseconds of delay, and for etcd to go on sending
    /// while the stages behind us are at work. A snapshot then takes a tenth less time than with 1 MiB.
    /// </summary>
    private const int StreamWindow = 4 << 20;

    private readonly EtcdClientOptions _options;
    private readonly EtcdHandshake _handshake;
    private readonly GrpcHandler _handler;
    private readonly HttpClient _http;
    private readonly GrpcChannel _channel;

    public EtcdChannel(Uri endpoint, EtcdClientOptions options)
    {
        (Endpoint, _options) = (endpoint, options);
        _handshake = new EtcdHandshake(options.Tls, options.Time);
        _handler = new GrpcHandler(endpoint, options.CallTimeout, Platform.Current.HttpHandler(Handler()));
        // Given a handler, the library would open sockets itself, and wait by the real clock before it connects again.
        _http = new HttpClient(_handler, disposeHandler: false) { Timeout = Timeout.InfiniteTimeSpan };
        _channel = GrpcChannel.ForAddress(endpoint, new GrpcChannelOptions
        {
            HttpClient = _http,
            MaxReceiveMessageSize = options.MaxMessageBytes,
            CompressionProviders = [],
        });
    }

    public Uri Endpoint { get; }

    /// <summary>Calls a method that has one answer.</summary>
    /// <param name="method">Its name for errors, such as <c>KV/Range</c>.</param>
    public ValueTask<T> Unary<T>(string method, UnaryCall<T> call, CancellationToken ct) =>
        Limited(method, limit => call(_channel.CreateCallInvoker(), new CallOptions(cancellationToken: limit)).ResponseAsync, ct);

    /// <summary>Calls a method that answers with a stream. Its headers must come within the call timeout.</summary>
    /// <remarks>Declared here, because the generated clients allocate each message anew, and need a duplex request to watch.</remarks>
    /// <param name="read">Reads a message from bytes that are valid only during the call.</param>
    public ValueTask<GrpcStream<T>> Stream<T>(
        string service, string name, IMessage request, Func<DeserializationContext, T> read, Metadata? headers, CancellationToken ct)
        where T : class
    {
        var method = new Method<IMessage, T>(
            MethodType.ServerStreaming,
            $"etcdserverpb.{service}",
            name,
            Marshallers.Create<IMessage>(message => message.ToByteArray(), _ => throw new NotSupportedException()),
            Marshallers.Create<T>((_, _) => throw new NotSupportedException(), read));
        return Limited($"{service}/{name}", Open, ct);

        async Task<GrpcStream<T>> Open(CancellationToken limit)
        {
            // A token in the call's options would also end the stream.
            var call = _channel.CreateCallInvoker().AsyncServerStreamingCall(method, null, new CallOptions(headers), request);
            try
            {
                using (limit.Register(call.Dispose))
                {
                    await call.ResponseHeadersAsync.ConfigureAwait(false);
                }

                limit.ThrowIfCancellationRequested();
                return new GrpcStream<T>(Endpoint, $"{service}/{name}", call, _handshake, _options);
            }
            catch
            {
                call.Dispose();
                throw;
            }
        }
    }

    /// <summary>Reads a page that the endpoint serves beside gRPC. Without TLS, etcd does so only over HTTP/1.1.</summary>
    public ValueTask<string> Page(string path, CancellationToken ct) => Limited(path, async limit =>
    {
        var address = new Uri(Endpoint, path);
        using var response = await _http.GetAsync(address, HttpCompletionOption.ResponseHeadersRead, limit).ConfigureAwait(false);
        await response.Content.LoadIntoBufferAsync(_options.MaxMessageBytes, limit).ConfigureAwait(false);
        return response.StatusCode == HttpStatusCode.OK
            ? await response.Content.ReadAsStringAsync(limit).ConfigureAwait(false)
            : throw GrpcFailures.Protocol(Endpoint, $"{path} answers with HTTP {(int)response.StatusCode}");
    }, ct);

    public void Dispose()
    {
        _channel.Dispose();
        _http.Dispose();
        _handler.Dispose();
    }

    // Not gRPC's deadline, which runs on the real clock.
    private async ValueTask<T> Limited<T>(string method, Func<CancellationToken, Task<T>> call, CancellationToken ct)
    {
        using var deadline = new CancellationTokenSource(_options.CallTimeout, _options.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, ct);
        try
        {
            return await call(either.Token).ConfigureAwait(false);
        }
        catch (Exception e) when (e is RpcException or OperationCanceledException || GrpcFailures.IsTransport(e))
        {
            ct.ThrowIfCancellationRequested();
            var cause = GrpcFailures.Unwrap(e);
            if (deadline.IsCancellationRequested || cause is OperationCanceledException)
            {
                throw GrpcFailures.TimedOut(Endpoint, deadline.IsCancellationRequested ? _options.CallTimeout : _options.ConnectTimeout, e);
            }

            throw e is RpcException status && !GrpcFailures.IsTransport(cause)
                ? GrpcFailures.Of(Endpoint, status, method, _handshake, _options.MaxMessageBytes)
                : await Explain(cause, ct).ConfigureAwait(false);
        }
    }

    /// <summary>.NET often loses the alert that refuses a client certificate, and reports a lost connection in one of many ways.</summary>
    private async ValueTask<EtcdException> Explain(Exception error, CancellationToken ct)
    {
        var failure = GrpcFailures.Transport(Endpoint, error, _handshake);
        if (failure is { Failure: EtcdFailure.Unreachable, NeverSent: false }
            && !_handler.HasSpokenHttp2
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
