using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Unit.Tests.Pki.Issuing;

public sealed class AuthorityBundleKeyTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Of_a_bundle_the_longest_lasting_certificate_of_the_key_signs()
    {
        using var key = RSA.Create(2048);
        using var other = RSA.Create(2048);
        var bundle = PemDocument.Read("ca.pem", Root(other, 300) + Root(key, 1) + Root(key, 100));

        foreach (var pem in new[] { key.ExportRSAPrivateKeyPem(), key.ExportPkcs8PrivateKeyPem() })
        {
            using var authority = CertificateAuthority.Load(bundle, PemDocument.Read("ca.key", pem));
            Assert.Equal(Now.AddDays(100), authority.ExpiresAt);
        }
    }

    [Fact]
    public void Intermediate_authority_has_signed_only_what_has_its_signature()
    {
        using var root = CertificateAuthority.Create("root", Now, TimeSpan.FromDays(9));
        using var issuing = CertificateAuthority.Create("issuing", Now, TimeSpan.FromDays(9));
        using var intermediate = PemDocument.FirstCertificate(root.CrossSign(issuing, Now));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = RequestedCertificate.Read(new CertificateProfile { CommonName = "leaf", Client = true }.Request(key));
        using var leaf = PemDocument.FirstCertificate(issuing.Sign(request, TimeSpan.FromDays(1), Now));
        byte[] changed = [.. leaf.RawData[..^1], (byte)(leaf.RawData[^1] ^ 1)];
        using var damaged = X509CertificateLoader.LoadCertificate(changed);

        Assert.True(CertificateAuthority.HasSigned(intermediate, leaf));
        Assert.False(CertificateAuthority.HasSigned(intermediate, damaged));
        Assert.True(CertificateAuthority.MayHaveIssued(leaf.SerialNumber));
    }

    private static string Root(RSA key, int days)
    {
        using var root = new CertificateRequest("CN=ca", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            .CreateSelfSigned(Now, Now.AddDays(days));
        return root.ExportCertificatePem() + "\n";
    }
}
