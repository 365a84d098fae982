using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Cloud;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Ec2;

namespace Daytwo.Unit.Tests.Cloud.Aws;

public sealed class AuthorityTests : IDisposable
{
    private readonly X509Certificate2 _certificate = SelfSigned();
    private readonly ScriptedServer _server;

    public AuthorityTests() => _server = new ScriptedServer(_certificate);

    public void Dispose()
    {
        _server.Dispose();
        _certificate.Dispose();
    }

    [Fact]
    public async Task Server_of_a_given_authority_is_trusted()
    {
        using var cloud = new Ec2Cloud(Settings() with { CertificateAuthorityPem = _certificate.ExportCertificatePem() });

        var answer = cloud.Subnets(["subnet-1"], default);

        await _server.Answer(ScriptedServer.Subnets);
        Assert.Equal("subnet-1", Assert.Single(await answer).Id);
    }

    [Fact]
    public async Task Server_of_an_unknown_authority_is_refused_and_the_message_says_why()
    {
        using var cloud = new Ec2Cloud(Settings());

        var answer = cloud.Subnets(["subnet-1"], default);

        await Assert.ThrowsAnyAsync<Exception>(() => _server.Answer(ScriptedServer.Subnets));
        var failure = await Assert.ThrowsAsync<CloudException>(() => answer);
        Assert.EndsWith(
            "Trust the CA that issued it, and use an endpoint that the certificate names.", failure.Message, StringComparison.Ordinal);
        Assert.False(failure.IsTransient);
    }

    private static X509Certificate2 SelfSigned()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=ec2", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
    }

    private AwsSettings Settings() => new() { Endpoint = _server.Address, Key = new AwsKey("key", "secret") };
}
