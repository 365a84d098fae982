using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.Cli.Operation;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Unit.Tests.Cli.Operation;

/// <summary>Apiservers are asked by their own addresses, which their certificates need not name.</summary>
public sealed class ApiServerTransportsTests : IDisposable
{
    private static readonly DateTimeOffset Now = TimeProvider.System.GetUtcNow();

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public ApiServerTransportsTests() => _listener.Start();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _listener.Dispose();

    [Theory]
    [InlineData("127.0.0.1", "https://10.32.0.1:443")]
    [InlineData("kubernetes.default.svc", "https://10.32.0.1:443")]
    [InlineData("kubernetes", "https://10.32.0.1:443")]
    [InlineData("api.example.com", "https://api.example.com:6443")]
    [InlineData("10.32.0.1", "https://10.32.0.1:443")]
    public async Task Certificate_that_names_the_address_or_the_service_or_what_the_kubeconfig_says_is_accepted(string named, string known)
    {
        var answer = await Ask(named, known);

        Assert.Equal(200, answer);
    }

    [Fact]
    public async Task Certificate_for_another_server_is_refused()
    {
        var failure = await Assert.ThrowsAsync<ApiUnreachableException>(() => Ask("etcd.example.com", "https://10.32.0.1:443"));

        Assert.Contains("etcd.example.com", failure.Message, StringComparison.Ordinal);
    }

    /// <summary>A kubelet's certificate names its machine, which may have taken over the address.</summary>
    [Theory]
    [InlineData("kubernetes.default.svc", "https://127.0.0.1", true)]
    [InlineData("kubernetes", "https://127.0.0.1", true)]
    [InlineData("10.32.0.1", "https://127.0.0.1", true)]
    [InlineData("localhost", "https://localhost", true)]
    [InlineData("127.0.0.1", "https://127.0.0.1", false)]
    [InlineData("w0", "https://127.0.0.1", false)]
    public async Task Where_clients_reach_the_api_only_the_names_of_the_api_count(string named, string address, bool isAccepted)
    {
        var server = new Uri($"{address}:{((IPEndPoint)_listener.LocalEndpoint).Port}");
        var asking = Ask(named, "https://10.32.0.1:443", transports => transports.ConnectToApi(server));

        if (isAccepted)
        {
            Assert.Equal(200, await asking);
        }
        else
        {
            await Assert.ThrowsAsync<ApiUnreachableException>(() => asking);
        }
    }

    private Task<int> Ask(string named, string known) =>
        Ask(named, known, transports => transports.ConnectTo(new Uri($"https://{_listener.LocalEndpoint}")));

    private async Task<int> Ask(string named, string known, Func<ApiServerTransports, IApiTransport> connect)
    {
        using var certificate = Certificate(named);
        var serving = Serve(certificate);
        var authority = Encoding.ASCII.GetBytes(certificate.ExportCertificatePem());
        using var transports = new ApiServerTransports(
            new ClusterConnection { Servers = [new Uri(known)], CertificateAuthority = PemSource.Text("test", authority) },
            TimeProvider.System);
        await using var response = await connect(transports).Send(new ApiRequest(HttpMethod.Get, "/api"), Ct);
        await serving;
        return response.StatusCode;
    }

    private async Task Serve(X509Certificate2 certificate)
    {
        using var client = await _listener.AcceptTcpClientAsync(Ct);
        await using var stream = new SslStream(client.GetStream());
        await stream.AuthenticateAsServerAsync(new SslServerAuthenticationOptions { ServerCertificate = certificate }, Ct);
        _ = await stream.ReadAsync(new byte[4096], Ct);
        await stream.WriteAsync(
            "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 2\r\nConnection: close\r\n\r\n{}"u8.ToArray(), Ct);
    }

    /// <summary>Signed by itself, and so its own authority.</summary>
    private static X509Certificate2 Certificate(string named)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=kube-apiserver", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        if (IPAddress.TryParse(named, out var address))
        {
            names.AddIpAddress(address);
        }
        else
        {
            names.AddDnsName(named);
        }

        request.CertificateExtensions.Add(names.Build());
        return request.CreateSelfSigned(Now.AddDays(-1), Now.AddDays(1));
    }
}
