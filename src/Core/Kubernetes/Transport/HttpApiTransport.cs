using System.Net;
using System.Net.WebSockets;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Credentials;

namespace Daytwo.Kubernetes.Transport;

/// <summary>The API over HTTP/2 and TLS, at one or several addresses.</summary>
/// <remarks>
/// Guarantees:
/// <list type="bullet">
/// <item>An address that cannot be connected to is passed over for the next, with any request. A request that may have
/// reached its server goes to another one only if it reads.</item>
/// <item>Renewed client certificates, tokens and authorities are used within ten seconds of use, running watches stay on the
/// connection they have. A request refused with 401 is sent once more if the credential can be renewed.</item>
/// <item>A request that the API turns away with Retry-After, as when it starts or stops, is repeated for a few seconds. Writes are,
/// too: the API has not looked at them.</item>
/// <item>A dead connection is noticed by pings, also while a watch is silent.</item>
/// <item>After a 504 or a timeout, later requests take a new connection. With <see cref="HttpTransportOptions.HealthInterval"/>,
/// requests and watches on an apiserver that does not work are ended as soon as one that works is found.</item>
/// </list>
/// </remarks>
public sealed class HttpApiTransport : IApiTransport, IDisposable
{
    /// <summary>How often a request is repeated, and the longest wait that the API may ask for.</summary>
    private const int Repetitions = 5;

    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(2);

    private readonly ClusterConnection _connection;
    private readonly HttpTransportOptions _options;
    private readonly TimeProvider _time;
    private readonly ChannelSource _channels;
    private readonly RequestWriter _requests;
    private readonly ChannelHealth _health;
    private volatile int _preferred;

    public HttpApiTransport(ClusterConnection connection, TimeProvider time, HttpTransportOptions? options = null)
    {
        _connection = connection;
        _options = options ?? new HttpTransportOptions();
        _time = time;
        _channels = new ChannelSource(connection, _options, time, WatchHealth);
        _requests = new RequestWriter(connection, _options);
        _health = new ChannelHealth(connection, _channels, _requests, time, server => _preferred = server);
    }

    public async ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
    {
        try
        {
            for (var i = 0; ; i++)
            {
                var response = await SendAuthenticated(request, ct).ConfigureAwait(false);
                if (response is not
                    {
                        StatusCode: (int)HttpStatusCode.TooManyRequests or (int)HttpStatusCode.ServiceUnavailable,
                        RetryAfter: { } wait,
                    }
                    || wait > LongestWait || i == Repetitions)
                {
                    return response;
                }

                await response.DisposeAsync().ConfigureAwait(false);
                await Task.Delay(wait, _time, ct).ConfigureAwait(false);
            }
        }
        catch (ConfigurationException e)
        {
            // A file or login plugin that fails now may work again later: to callers it is one more reason why no answer came.
            throw new ApiUnreachableException(_connection.Origin.Length == 0 ? e.Message : $"{_connection.Origin}: {e.Message}", e);
        }
    }

    /// <summary>Opens a WebSocket, by which the API carries what goes in both directions, such as exec.</summary>
    /// <param name="path">Path and query, already escaped.</param>
    /// <exception cref="ApiUnreachableException">The API cannot be reached or refuses.</exception>
    public async Task<WebSocket> OpenWebSocket(string path, string protocol, CancellationToken ct)
    {
        var credential = await _connection.Credentials.Get(ct).ConfigureAwait(false);
        var channel = _channels.Use(_preferred, credential.Certificate);
        var socket = new ClientWebSocket();
        socket.Options.AddSubProtocol(protocol);
        if (credential.BearerToken is { } token)
        {
            socket.Options.SetRequestHeader("Authorization", "Bearer " + token);
        }

        try
        {
            var server = _connection.Servers[channel.Server];
            await channel.Open(socket, new Uri($"wss://{server.Authority}{server.AbsolutePath.TrimEnd('/')}{path}"), ct).ConfigureAwait(false);
            return socket;
        }
        catch (WebSocketException e)
        {
            socket.Dispose();
            throw new ApiUnreachableException($"the API does not open a stream: {e.InnerException?.Message ?? e.Message}", e);
        }
        finally
        {
            channel.Release();
        }
    }

    public void Dispose() => _channels.Dispose();

    private void WatchHealth(HttpChannel channel)
    {
        if (_options.HealthInterval is { } interval)
        {
            _ = _health.Watch(channel, interval);
        }
    }

    private async ValueTask<ApiResponse> SendAuthenticated(ApiRequest request, CancellationToken ct)
    {
        var credential = await _connection.Credentials.Get(ct).ConfigureAwait(false);
        var response = await SendAs(credential, request, ct).ConfigureAwait(false);
        if (response.StatusCode != (int)HttpStatusCode.Unauthorized)
        {
            return response;
        }

        _connection.Credentials.Reject(credential);
        var renewed = await _connection.Credentials.Get(ct).ConfigureAwait(false);
        if (ReferenceEquals(renewed, credential))
        {
            return response;
        }

        await response.DisposeAsync().ConfigureAwait(false);
        return await SendAs(renewed, request, ct).ConfigureAwait(false);
    }

    private async ValueTask<ApiResponse> SendAs(Credential credential, ApiRequest request, CancellationToken ct)
    {
        var failures = new List<string>();
        var first = _preferred;
        for (var i = 0; ; i++)
        {
            var index = (first + i) % _connection.Servers.Count;
            var server = _connection.Servers[index];
            try
            {
                var response = await SendTo(index, credential, request, ct).ConfigureAwait(false);
                _preferred = response.StatusCode == (int)HttpStatusCode.GatewayTimeout ? (index + 1) % _connection.Servers.Count : index;
                return response;
            }
            catch (Exception e) when (ConnectionFailure.IsOne(e, ct))
            {
                failures.Add($"{server}{Via()}: {ConnectionFailure.Cause(e)}");
                // Unless another request or a health check has found a server that works.
                Interlocked.CompareExchange(ref _preferred, (index + 1) % _connection.Servers.Count, index);
                var mayGoOn = ConnectionFailure.NothingWasSent(e) || request.Method == HttpMethod.Get;
                if (!mayGoOn || i + 1 == _connection.Servers.Count)
                {
                    throw new ApiUnreachableException($"the Kubernetes API cannot be reached at {string.Join("; ", failures)}", e);
                }
            }
        }
    }

    private string Via() => _connection.Proxy is { } proxy ? $" through the proxy {proxy.Scheme}://{proxy.Authority}" : "";

    private async ValueTask<ApiResponse> SendTo(int index, Credential credential, ApiRequest request, CancellationToken ct)
    {
        var server = _connection.Servers[index];
        var channel = _channels.Use(index, credential.Certificate);
        var deadline = new Deadline(_options.RequestTimeout, _time, channel.Abandoned, ct);
        try
        {
            using var message = _requests.Write(server, request, credential.BearerToken);
            var answer = await channel.Send(message, deadline.Token).ConfigureAwait(false);
            if (answer.StatusCode == HttpStatusCode.GatewayTimeout)
            {
                _channels.Retire(channel);
            }

            if (request.Streaming)
            {
                deadline.Lift();
            }

            var body = await answer.Content.ReadAsStreamAsync(CancellationToken.None).ConfigureAwait(false);
            return new ApiResponse(
                (int)answer.StatusCode, new ResponseStream(body, server, deadline), new Exchange(answer, deadline, channel))
            {
                ContentType = answer.Content.Headers.ContentType?.MediaType,
                Warnings = WarningHeader.Texts(answer),
                RetryAfter = answer.Headers.RetryAfter?.Delta,
                Explanation = answer.StatusCode == HttpStatusCode.Unauthorized ? credential.Refusal(_time.GetUtcNow()) : null,
            };
        }
        catch (Exception e)
        {
            if (e is OperationCanceledException && !ct.IsCancellationRequested)
            {
                _channels.Retire(channel);
            }

            deadline.Dispose();
            channel.Release();
            throw;
        }
    }
}
