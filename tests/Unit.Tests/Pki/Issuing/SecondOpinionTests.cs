using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Pki.Issuing;
using Daytwo.Tests.Support.RealPrograms;
using Org.BouncyCastle.Pkix;
using Org.BouncyCastle.X509;

namespace Daytwo.Unit.Tests.Pki.Issuing;

/// <summary>What other implementations make of certificates that Daytwo signs.</summary>
public sealed class SecondOpinionTests : IDisposable
{
    private static readonly CertificateProfile Kubelet = new()
    {
        CommonName = "system:node:w0",
        Organizations = ["system:nodes"],
        DnsNames = ["w0"],
        Addresses = ["10.240.0.20", "fd00::20"],
        Server = true,
        Client = true,
    };

    private readonly CertificateAuthority _authority = CertificateAuthority.Create("Kubernetes", DateTimeOffset.UtcNow, TimeSpan.FromDays(3650));
    private readonly string _certificate;

    public SecondOpinionTests()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        _certificate = _authority.Sign(RequestedCertificate.Read(Kubelet.Request(key)), Kubelet.Validity, DateTimeOffset.UtcNow);
    }

    [Fact]
    public void BouncyCastle_trusts_them()
    {
        var parser = new X509CertificateParser();
        var certificate = parser.ReadCertificate(Encoding.ASCII.GetBytes(_certificate));
        var root = parser.ReadCertificate(Encoding.ASCII.GetBytes(_authority.CertificatePem));
        var trusted = new PkixParameters(new HashSet<TrustAnchor> { new(root, null) }) { IsRevocationEnabled = false };

        new PkixCertPathValidator().Validate(new PkixCertPath([certificate]), trusted);

        Assert.Equal((3, 2), (certificate.GetSubjectAlternativeNames().Count, certificate.GetExtendedKeyUsage().Count));
    }

    [Theory]
    [InlineData("sslserver")]
    [InlineData("sslclient")]
    public async Task OpenSSL_trusts_them_by_its_strict_rules(string purpose)
    {
        var program = Programs.Require("openssl").Path;
        var folder = Directory.CreateTempSubdirectory("daytwo-openssl-");
        try
        {
            var (root, leaf) = (Path.Combine(folder.FullName, "ca.pem"), Path.Combine(folder.FullName, "leaf.pem"));
            await File.WriteAllTextAsync(root, _authority.CertificatePem);
            await File.WriteAllTextAsync(leaf, _certificate);
            using var openssl = Process.Start(new ProcessStartInfo(
                program,
                ["verify", "-x509_strict", "-purpose", purpose, "-verify_hostname", "w0", "-verify_ip", "10.240.0.20", "-CAfile", root, leaf])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!;
            var (output, error) = (openssl.StandardOutput.ReadToEndAsync(), openssl.StandardError.ReadToEndAsync());

            Assert.Equal($"{leaf}: OK\n", await output + await error);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    public void Dispose() => _authority.Dispose();
}
