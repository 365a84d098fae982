using System.Net;
using System.Net.Sockets;
using System.Text;
using Daytwo.Runtime.Metrics;
using Daytwo.Runtime.Probes;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Runtime.Probes;

public sealed class ProbeServerTests : IAsyncLifetime
{
    private readonly HealthChecks _ready = new();
    private readonly MetricsRegistry _metrics = new();
    private readonly ProbeServer _server;
    private HttpClient _client = new();

    public ProbeServerTests() =>
        _server = new ProbeServer(new IPEndPoint(IPAddress.Loopback, 0), _metrics, new HealthChecks(), _ready, NullLoggerFactory.Instance);

    public async ValueTask InitializeAsync()
    {
        await _server.Start(CancellationToken.None);
        _client = new HttpClient { BaseAddress = new Uri(_server.Address) };
    }

    [Theory]
    [InlineData("/livez", HttpStatusCode.OK, "ok")]
    [InlineData("/livez?verbose", HttpStatusCode.OK, "[+]ping ok\nlivez check passed\n")]
    [InlineData("/readyz", HttpStatusCode.OK, "ok")]
    [InlineData("/other", HttpStatusCode.NotFound, "not found; there are /metrics, /livez and /readyz\n")]
    public async Task Path_is_answered(string path, HttpStatusCode status, string text)
    {
        using var response = await _client.GetAsync(new Uri(path, UriKind.Relative));
        Assert.Equal((status, text), (response.StatusCode, await response.Content.ReadAsStringAsync()));
    }

    [Fact]
    public async Task Failed_check_says_which_and_why()
    {
        _ready.Add("informer-pods", () => "not synced yet");
        using var response = await _client.GetAsync(new Uri("/readyz", UriKind.Relative));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.Equal(
            "[+]ping ok\n[-]informer-pods failed: not synced yet\nreadyz check failed\n", await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Metrics_are_served_as_prometheus_text()
    {
        _metrics.Gauge("up", "Up.").With().Set(1);
        using var response = await _client.GetAsync(new Uri("/metrics", UriKind.Relative));
        Assert.Equal("text/plain; version=0.0.4; charset=utf-8", response.Content.Headers.ContentType?.ToString());
        Assert.Contains("up 1\n", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Change_is_refused()
    {
        using var response = await _client.DeleteAsync(new Uri("/metrics", UriKind.Relative));
        Assert.Equal(HttpStatusCode.MethodNotAllowed, response.StatusCode);
    }

    [Theory]
    [InlineData(64, "")]
    [InlineData(600, "")]
    [InlineData(600, "GET /livez HTTP/1.1\r\nHost: ")]
    public async Task Connections_that_say_nothing_or_no_end_keep_nobody_from_an_answer(int count, string said)
    {
        await using var health = await ProbeServer.StartHealth(
            new IPEndPoint(IPAddress.Loopback, 0), new HealthChecks(), _ready, NullLoggerFactory.Instance, CancellationToken.None);
        foreach (var address in new[] { _server.Address, health!.Address })
        {
            var idle = new List<Socket>();
            try
            {
                for (var i = 0; i < count; i++)
                {
                    idle.Add(await Connect(address, said));
                }

                using var fresh = new HttpClient();
                Assert.Equal("ok", await fresh.GetStringAsync(new Uri(address + "/livez")));
            }
            finally
            {
                idle.ForEach(socket => socket.Dispose());
            }
        }
    }

    [Fact]
    public async Task Connection_that_says_nothing_is_closed()
    {
        using var idle = await Connect(_server.Address, "");
        Assert.Equal(0, await idle.ReceiveAsync(new byte[1]));
    }

    [Fact]
    public async Task Server_for_health_checks_serves_nothing_else()
    {
        await using var health = await ProbeServer.StartHealth(
            new IPEndPoint(IPAddress.Loopback, 0), new HealthChecks(), _ready, NullLoggerFactory.Instance, CancellationToken.None);
        Assert.Equal("ok", await _client.GetStringAsync(new Uri(health!.Address + "/readyz")));
        using var response = await _client.GetAsync(new Uri(health.Address + "/metrics"));
        Assert.Equal(
            (HttpStatusCode.NotFound, "not found; there are /livez and /readyz\n"),
            (response.StatusCode, await response.Content.ReadAsStringAsync()));
    }

    private static async Task<Socket> Connect(string address, string said)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPEndPoint.Parse(new Uri(address).Authority));
        await socket.SendAsync(Encoding.ASCII.GetBytes(said));
        return socket;
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _server.DisposeAsync();
    }
}
