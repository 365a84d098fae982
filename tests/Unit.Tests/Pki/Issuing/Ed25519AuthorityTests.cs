using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;
using Daytwo.Unit.Tests.Pki.Support;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Pkcs;

namespace Daytwo.Unit.Tests.Pki.Issuing;

/// <summary>.NET verifies what such authorities sign, but cannot sign with their keys.</summary>
public sealed class Ed25519AuthorityTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 2, 3, 4, 5, TimeSpan.Zero);

    [Fact]
    public void Authority_signs_certificates_and_its_successor()
    {
        using var authority = Load(Ed25519Pair.Key);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var profile = new CertificateProfile { CommonName = "system:node:w0", DnsNames = ["w0"], Server = true };
        using var next = CertificateAuthority.Create("next", Now, TimeSpan.FromDays(1000));

        var requested = RequestedCertificate.Read(profile.Request(key));

        using var leaf = X509Certificate2.CreateFromPem(authority.Sign(requested, profile.Validity, Now));
        using var cross = X509Certificate2.CreateFromPem(authority.CrossSign(next, Now));

        using var signer = X509Certificate2.CreateFromPem(authority.CertificatePem);
        Assert.True(CertificateAuthority.HasSigned(signer, leaf));
        Assert.True(CertificateAuthority.HasSigned(signer, cross));
    }

    [Fact]
    public void Key_is_exported_as_it_was()
    {
        using var authority = Load(Ed25519Pair.Key);
        Assert.Equal(Ed25519Pair.Key, authority.ExportKeyPem());
    }

    [Fact]
    public void Key_of_another_authority_is_refused()
    {
        // This form also has the public key, as RFC 5958 allows.
        var other = PrivateKeyInfoFactory.CreatePrivateKeyInfo(new Ed25519PrivateKeyParameters(new byte[32])).GetEncoded();
        using var ecdsa = ECDsa.Create(ECCurve.NamedCurves.nistP256);

        Assert.Equal(
            "ca.key does not fit ca.crt (CN=ed); name the private key that this certificate was issued for",
            Assert.Throws<PkiException>(() => Load(PemEncoding.WriteString("PRIVATE KEY", other))).Message);
        Assert.Equal(
            "ca.key does not fit ca.crt (CN=ed): the key is not an Ed25519 key",
            Assert.Throws<PkiException>(() => Load(ecdsa.ExportPkcs8PrivateKeyPem())).Message);
    }

    private static CertificateAuthority Load(string key) =>
        CertificateAuthority.Load(PemDocument.Read("ca.crt", Ed25519Pair.Certificate), PemDocument.Read("ca.key", key));
}
