using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Daytwo.Embedded;
using Daytwo.Embedded.Http;

namespace Daytwo.Unit.Tests.Embedded.Http;

public sealed class EmbeddedServerTests : IAsyncLifetime
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-embedded-");
    private readonly EmbeddedApi _api = new();
    private EmbeddedServer _server = null!;

    private string Kubeconfig => Path.Combine(_folder.FullName, "admin.kubeconfig");

    public async ValueTask InitializeAsync() =>
        _server = await EmbeddedServer.Start(
            _api, new EmbeddedServerOptions { KubeconfigFile = Kubeconfig }, TestContext.Current.CancellationToken);

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _api.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public void Kubeconfig_once_the_server_answers_is_its_owners_alone()
    {
        Assert.Contains(_server.Address.Authority, File.ReadAllText(Kubeconfig), StringComparison.Ordinal);
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Kubeconfig));
        }
    }

    [Theory]
    [InlineData("1.1")]
    [InlineData("2.0")]
    public async Task Token_over_either_version_of_http_is_admitted(string version)
    {
        using var response = await Send("/api/v1/namespaces", _server.Token, Version.Parse(version));
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Equal(Version.Parse(version), response.Version);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("wrong")]
    public async Task Stranger_is_refused_with_a_status(string? token)
    {
        using var response = await Send("/api/v1/namespaces", token, HttpVersion.Version11);
        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
        var status = JsonNode.Parse(await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!;
        Assert.Equal("Unauthorized", status["reason"]!.ToString());
    }

    [Fact]
    public async Task Health_is_open_to_all()
    {
        using var response = await Send("/readyz", null, HttpVersion.Version11);
        Assert.Equal("ok", await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task Watch_answers_before_its_first_event()
    {
        using var response = await Send("/api/v1/pods?watch=true", _server.Token, HttpVersion.Version20, HttpCompletionOption.ResponseHeadersRead);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    private async Task<HttpResponseMessage> Send(string path, string? token, Version version, HttpCompletionOption until = default)
    {
        using var handler = new SocketsHttpHandler();
        handler.SslOptions.CertificateChainPolicy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            CustomTrustStore = { X509Certificate2.CreateFromPem(_server.AuthorityPem) },
        };
        using var client = new HttpClient(handler);
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(_server.Address, path))
        {
            Version = version,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        request.Headers.Authorization = token is null ? null : new AuthenticationHeaderValue("Bearer", token);
        return await client.SendAsync(request, until, TestContext.Current.CancellationToken);
    }
}
