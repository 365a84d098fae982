using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Runtime.Metrics;
using Daytwo.Unit.Tests.Webhooks.Support;
using Daytwo.Webhooks.Http;
using Microsoft.Extensions.Logging;

namespace Daytwo.Unit.Tests.Webhooks.Http;

/// <summary>Callers that begin a request and do not end it.</summary>
public sealed class OpenRequestTests : IAsyncLifetime
{
    private const int LargestBody = 1024 * 1024;

    private readonly HeldCertificate _certificate = new("127.0.0.1");
    private readonly MetricsRegistry _metrics = new();
    private readonly ErrorLog _log = new();
    private readonly WebhookServer _server;
    private readonly List<SslStream> _open = [];

    public OpenRequestTests() =>
        _server = new WebhookServer(
            new WebhookServerOptions
            {
                Listen = new IPEndPoint(IPAddress.Loopback, 0),
                Certificate = _certificate,
                LargestBody = LargestBody,
                MostUnderWay = 2 * LargestBody,
            },
            new ScriptedReviewer(),
            new RequestMetrics(_metrics),
            TimeProvider.System,
            _log);

    public async ValueTask InitializeAsync() => await _server.Start(CancellationToken.None);

    [Theory]
    [InlineData(10)]
    [InlineData(100)]
    public async Task Requests_without_content_leave_room_for_another(int count)
    {
        // All handshakes come first: they take long, and the server ends a request that has sent no content for five seconds.
        for (var i = 0; i < count; i++)
        {
            await Connect();
        }

        await Task.WhenAll(_open.Select(stream => Send(stream, LargestBody, "")));

        await Eventually.True(() => Metric("controller_runtime_webhook_requests_in_flight", count), "all have begun");
        Assert.True(Metric("daytwo_webhook_request_bytes_in_flight", 0));
        Assert.Equal(HttpStatusCode.OK, await Post());
    }

    [Fact]
    public async Task Requests_that_stop_halfway_leave_room_for_one_that_comes_whole()
    {
        var half = new string(' ', LargestBody / 2);
        for (var i = 0; i < 6; i++)
        {
            await Begin(LargestBody, half);
        }

        await Eventually.True(
            () => _metrics.ToText().Contains("daytwo_webhook_overload_total{webhook=\"/validate/fail\"}", StringComparison.Ordinal)
                && !Metric("daytwo_webhook_overload_total", 0),
            "some find no room");
        Assert.Equal(HttpStatusCode.OK, await Post());
    }

    [Fact]
    public async Task Request_that_does_not_end_is_refused_at_the_callers_timeout()
    {
        var open = await Begin(LargestBody, "{", "?timeout=1s");
        var answer = new byte[1024];
        var read = await open.ReadAsync(answer);
        Assert.StartsWith("HTTP/1.1 504 ", Encoding.ASCII.GetString(answer, 0, read), StringComparison.Ordinal);
        await Eventually.True(() => Metric("daytwo_webhook_request_bytes_in_flight", 0), "its room is given back");
    }

    [Fact]
    public async Task Caller_that_goes_away_is_no_error()
    {
        await (await Begin(LargestBody, "{")).DisposeAsync();
        await Eventually.True(() => Metric("controller_runtime_webhook_requests_total", 1), "the request ends");
        await _server.Stop(CancellationToken.None);
        Assert.Empty(_log.Lines);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var open in _open)
        {
            await open.DisposeAsync();
        }

        await _server.DisposeAsync();
        _certificate.Dispose();
    }

    /// <summary>Sends the head of a request and a part of what it announces.</summary>
    private async Task<SslStream> Begin(int announced, string part, string query = "")
    {
        var stream = await Connect();
        await Send(stream, announced, part, query);
        return stream;
    }

    private static async Task Send(SslStream stream, int announced, string part, string query = "") => await stream.WriteAsync(
        Encoding.ASCII.GetBytes($"POST /validate/fail{query} HTTP/1.1\r\nHost: webhooks\r\nContent-Length: {announced}\r\n\r\n{part}"));

    private async Task<SslStream> Connect()
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPEndPoint.Parse(new Uri(_server.Address).Authority));
        var stream = new SslStream(
            new NetworkStream(socket, ownsSocket: true),
            leaveInnerStreamOpen: false,
            (_, certificate, _, _) => _certificate.Trusts((X509Certificate2)certificate!));
        _open.Add(stream);
        await stream.AuthenticateAsClientAsync("127.0.0.1");
        return stream;
    }

    private async Task<HttpStatusCode> Post()
    {
        using var client = _certificate.Client(System.Security.Authentication.SslProtocols.Tls13);
        using var response = await client.PostAsync(
            new Uri(_server.Address + "/validate/fail"), new StringContent(SampleReviews.CreatePod()));
        return response.StatusCode;
    }

    private bool Metric(string name, int value) =>
        _metrics.ToText().Split('\n').Any(line =>
            line.StartsWith(name, StringComparison.Ordinal) && line.EndsWith($" {value}", StringComparison.Ordinal));

    /// <summary>Keeps what is logged as an error.</summary>
    private sealed class ErrorLog : ILoggerFactory, ILogger
    {
        public ConcurrentQueue<string> Lines { get; } = new();

        public ILogger CreateLogger(string categoryName) => this;

        public void AddProvider(ILoggerProvider provider)
        {
        }

        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Error;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                Lines.Enqueue($"{formatter(state, exception)} {exception}");
            }
        }

        public void Dispose()
        {
        }
    }
}
