using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;
using Org.BouncyCastle.Asn1.X509;
using Org.BouncyCastle.Crypto.Operators;
using Org.BouncyCastle.Math;
using Org.BouncyCastle.Security;
using Org.BouncyCastle.X509;

namespace Daytwo.Unit.Tests.Pki.Issuing;

/// <summary>Authorities as <c>openssl x509 -req -signkey</c> makes them: X.509 version 1, which knows no extensions.</summary>
public sealed class PlainAuthorityTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Root_without_extensions_signs_certificates_that_it_vouches_for()
    {
        using var key = RSA.Create(2048);
        var root = PlainRoot(key);
        using var authority = CertificateAuthority.Load(
            PemDocument.Read("ca.crt", root), PemDocument.Read("ca.key", key.ExportPkcs8PrivateKeyPem()));
        using var own = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var profile = new CertificateProfile { CommonName = "system:node:w0", Organizations = ["system:nodes"], DnsNames = ["w0"], Server = true };

        using var leaf = X509Certificate2.CreateFromPem(
            authority.Sign(RequestedCertificate.Read(profile.Request(own)), profile.Validity, Now));

        using var signer = X509Certificate2.CreateFromPem(root);
        Assert.Equal(1, signer.Version);
        Assert.True(CertificateAuthority.HasSigned(signer, leaf));
    }

    /// <summary>OpenSSL compares names without regard to case, so the certificate must name the key of its authority.</summary>
    [Fact]
    public void Certificate_named_almost_like_such_a_root_is_not_taken_for_self_signed()
    {
        using var key = RSA.Create(2048);
        var root = PlainRoot(key);
        using var authority = CertificateAuthority.Load(
            PemDocument.Read("ca.crt", root), PemDocument.Read("ca.key", key.ExportPkcs8PrivateKeyPem()));
        using var own = RSA.Create(2048);
        var request = new CertificateRequest("CN=kubernetes-ca", own, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);

        using var leaf = X509Certificate2.CreateFromPem(
            authority.Sign(RequestedCertificate.Read(request.CreateSigningRequestPem()), TimeSpan.FromDays(90), Now));

        using var signer = X509Certificate2.CreateFromPem(root);
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(signer);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.VerificationTime = Now.UtcDateTime;
        Assert.True(chain.Build(leaf), string.Join(", ", chain.ChainStatus.Select(status => status.Status)));
    }

    private static string PlainRoot(RSA key)
    {
        var (pair, name) = (DotNetUtilities.GetRsaKeyPair(key), new X509Name("CN=KUBERNETES-CA"));
        var generator = new X509V1CertificateGenerator();
        generator.SetSerialNumber(BigInteger.One);
        generator.SetIssuerDN(name);
        generator.SetSubjectDN(name);
        generator.SetNotBefore(Now.UtcDateTime.AddDays(-1));
        generator.SetNotAfter(Now.UtcDateTime.AddDays(1000));
        generator.SetPublicKey(pair.Public);
        return PemEncoding.WriteString("CERTIFICATE", generator.Generate(new Asn1SignatureFactory("SHA256WITHRSA", pair.Private)).GetEncoded());
    }
}
