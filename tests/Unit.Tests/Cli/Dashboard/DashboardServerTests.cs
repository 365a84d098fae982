using System.Net;
using Daytwo.Cli.Dashboard;
using Daytwo.Embedded;
using Daytwo.Runtime;
using Daytwo.Runtime.Machines;
using Daytwo.Runtime.Metrics;
using Daytwo.Status.Dashboard.Serving;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Cli.Dashboard;

/// <summary>Who gets to see the page.</summary>
public sealed class DashboardServerTests : IAsyncLifetime
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseCookies = false });
    private EmbeddedApi _api = null!;
    private DashboardServer _server = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        (_api, var client) = await SampleCluster.Serve("{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: w0}, spec: {}, status: {role: Worker}}", Ct);
        var services = new RuntimeServices(TimeProvider.System, new SeededRandom(1), new MetricsRegistry(), NullLoggerFactory.Instance);
        _server = await DashboardServer.Start("prod", client, services, 0, Ct);
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _server.DisposeAsync();
        _api.Dispose();
    }

    [Fact]
    public async Task Page_is_for_those_who_gave_the_code()
    {
        using var stranger = await Ask(HttpMethod.Get, "");
        using var guess = await Ask(HttpMethod.Post, "enter", code: "AAAA-BBBB-CCCC");
        using var entered = await Ask(HttpMethod.Post, "enter", code: _server.Entrance.Code.ToLowerInvariant());
        var cookie = entered.Headers.GetValues("Set-Cookie").Single();
        using var page = await Ask(HttpMethod.Get, "", cookie: cookie.Split(';')[0]);

        Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.Forbidden), (stranger.StatusCode, guess.StatusCode));
        Assert.DoesNotContain("prod", await stranger.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
        Assert.EndsWith("; Path=/; HttpOnly; SameSite=Strict", cookie, StringComparison.Ordinal);
        Assert.Contains("h-w0", await page.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
        Assert.Contains("default-src 'none'", page.Headers.GetValues("Content-Security-Policy").Single(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("127.0.0.1:8080", HttpStatusCode.Unauthorized)]
    [InlineData("localhost", HttpStatusCode.Unauthorized)]
    [InlineData("[::1]:7290", HttpStatusCode.Unauthorized)]
    [InlineData("rebound.example.com", HttpStatusCode.MisdirectedRequest)]
    [InlineData("127.0.0.1.example.com:7290", HttpStatusCode.MisdirectedRequest)]
    public async Task Other_names_for_this_address_get_no_answer(string host, HttpStatusCode status)
    {
        using var answer = await Ask(HttpMethod.Get, "", host: host);

        Assert.Equal(status, answer.StatusCode);
    }

    [Fact]
    public async Task Browser_gets_only_what_it_does_not_have()
    {
        using var entered = await Ask(HttpMethod.Post, "enter", code: _server.Entrance.Code);
        var cookie = entered.Headers.GetValues("Set-Cookie").Single().Split(';')[0];
        using var all = await Ask(HttpMethod.Get, "changes?since=unknown", cookie: cookie);
        using var none = await Ask(HttpMethod.Get, "changes?since=" + all.Headers.GetValues("Daytwo-Revision").Single(), cookie: cookie);

        Assert.Contains("<section id=\"rules\">", await all.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NoContent, none.StatusCode);
    }

    [Theory]
    [InlineData("10.0.0.9 50000 10.0.0.5 22", "ssh -L 7290:127.0.0.1:7290 ops@10.0.0.5")]
    [InlineData("10.0.0.9 50000 10.0.0.5 2222", "ssh -L 7290:127.0.0.1:7290 -p 2222 ops@10.0.0.5")]
    [InlineData(null, null)]
    public void Over_ssh_the_command_for_a_tunnel_is_named(string? connection, string? command) =>
        Assert.Equal(command, Terminal.Of(name => name switch { "SSH_CONNECTION" => connection, "USER" => "ops", _ => null }).Tunnel(7290));

    private async Task<HttpResponseMessage> Ask(
        HttpMethod method, string path, string? code = null, string? cookie = null, string? host = null)
    {
        using var request = new HttpRequestMessage(method, new Uri(_server.Address, path));
        request.Content = code is null ? null : new FormUrlEncodedContent([new("code", code)]);
        request.Headers.Host = host;
        if (cookie is not null)
        {
            request.Headers.Add("Cookie", cookie);
        }

        return await _http.SendAsync(request, Ct);
    }
}
