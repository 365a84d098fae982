using System.Net;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki.Issuing;
using Daytwo.Runtime.Metrics;
using Daytwo.Unit.Tests.Webhooks.Support;
using Daytwo.Webhooks.Certificates;
using Daytwo.Webhooks.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Daytwo.Unit.Tests.Webhooks.Http;

/// <summary>A server that answers apiservers only.</summary>
public sealed class CallerTests : IAsyncLifetime
{
    private readonly HeldCertificate _certificate = new("127.0.0.1");
    private readonly CertificateAuthority _authority = Authority("apiservers");
    private readonly string _file = Path.GetTempFileName();
    private readonly ScriptedReviewer _reviewer = new();
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero));
    private readonly WebhookServer _server;

    public CallerTests()
    {
        File.WriteAllText(_file, _authority.CertificatePem);
        _server = new WebhookServer(
            new WebhookServerOptions
            {
                Listen = new IPEndPoint(IPAddress.Loopback, 0),
                Certificate = _certificate,
                Callers = new CallerTrust(_file, ["kube-apiserver", "second"], _time),
            },
            _reviewer,
            new RequestMetrics(new MetricsRegistry()),
            TimeProvider.System,
            NullLoggerFactory.Instance);
    }

    public async ValueTask InitializeAsync() => await _server.Start(CancellationToken.None);

    [Theory]
    [InlineData("kube-apiserver")]
    [InlineData("second")]
    public async Task Caller_with_a_certificate_and_name_is_answered(string name)
    {
        using var own = Issue(_authority, name);
        Assert.Equal(HttpStatusCode.OK, (await Post(own)).Status);
        Assert.Equal(HttpStatusCode.OK, (await Post(own, "/canary/validate/0123456789ab")).Status);
    }

    [Fact]
    public async Task Caller_without_a_certificate_is_refused()
    {
        foreach (var path in new[] { "/validate/fail", "/canary/validate/0123456789ab", "/other" })
        {
            Assert.Equal(
                (HttpStatusCode.Forbidden, "only apiservers may call, and this caller sent no client certificate\n"), await Post(null, path));
        }

        Assert.Empty(_reviewer.Calls);
    }

    [Fact]
    public async Task Caller_with_another_name_is_refused()
    {
        using var own = Issue(_authority, "system:node:w1");
        Assert.Equal(
            (HttpStatusCode.Forbidden, "only apiservers may call, and the caller's certificate is for CN=system:node:w1\n"),
            await Post(own));
    }

    [Fact]
    public async Task Caller_with_a_certificate_for_servers_is_refused()
    {
        using var own = Issue(_authority, "kube-apiserver", client: false);
        Assert.Equal(HttpStatusCode.Forbidden, (await Post(own)).Status);
    }

    [Fact]
    public async Task Caller_of_another_authority_is_refused_until_the_file_names_it()
    {
        using var other = Authority("apiservers");
        using var own = Issue(other, "kube-apiserver");
        var (status, text) = await Post(own);
        Assert.Equal(HttpStatusCode.Forbidden, status);
        Assert.Contains("the caller's certificate CN=kube-apiserver is not trusted: ", text, StringComparison.Ordinal);

        await File.WriteAllTextAsync(_file, $"{_authority.CertificatePem}\n{other.CertificatePem}");
        _time.Advance(TimeSpan.FromSeconds(11));
        Assert.Equal(HttpStatusCode.OK, (await Post(own)).Status);

        await File.WriteAllTextAsync(_file, "half a fi");
        _time.Advance(TimeSpan.FromSeconds(11));
        Assert.Equal(HttpStatusCode.OK, (await Post(own)).Status);
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _certificate.Dispose();
        _authority.Dispose();
        File.Delete(_file);
    }

    private static CertificateAuthority Authority(string name) =>
        CertificateAuthority.Create(name, TimeProvider.System.GetUtcNow(), TimeSpan.FromDays(1));

    private static X509Certificate2 Issue(CertificateAuthority authority, string name, bool client = true)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var profile = new CertificateProfile { CommonName = name, Client = client, Server = !client };
        var pem = authority.Sign(
            RequestedCertificate.Read(profile.Request(key)), TimeSpan.FromHours(1), TimeProvider.System.GetUtcNow());
        return X509Certificate2.CreateFromPem(pem, key.ExportPkcs8PrivateKeyPem());
    }

    private async Task<(HttpStatusCode Status, string Text)> Post(X509Certificate2? own, string path = "/validate/fail")
    {
        using var client = _certificate.Client(SslProtocols.Tls13, own);
        using var response = await client.PostAsync(new Uri(_server.Address + path), new StringContent(SampleReviews.CreatePod()));
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }
}
