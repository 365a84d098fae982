using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;
using Daytwo.Unit.Tests.Pki.Support;

namespace Daytwo.Unit.Tests.Pki.Issuing;

/// <summary>Which certificate is an authority's, which key is its own, and what it has signed.</summary>
public sealed class AuthorityRecognitionTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

    [Theory]
    [InlineData(true, "CN=root", true)]
    [InlineData(false, "CN=ca", false)]
    [InlineData(null, "CN=ca", true)]
    [InlineData(null, "CN=root", false)]
    public void Constraints_decide_and_without_them_only_a_root_is_an_authority(bool? says, string issuer, bool isAuthority)
    {
        using var certificate = Made(issuer, says is { } value ? [new X509BasicConstraintsExtension(value, false, 0, true)] : []);

        Assert.Equal(isAuthority, CertificateAuthority.IsAuthority(certificate));
    }

    [Fact]
    public void Of_two_authorities_in_a_bundle_the_key_chooses_and_a_third_key_is_refused()
    {
        using var old = CertificateAuthority.Create("old", Now, TimeSpan.FromDays(9));
        using var next = CertificateAuthority.Create("next", Now, TimeSpan.FromDays(9));
        var bundle = $"{old.CertificatePem}\n{next.CertificatePem}\n";

        using var loaded = Load(bundle, next.ExportKeyPem());

        Assert.Equal(next.CertificatePem, loaded.CertificatePem);
        var fault = Assert.Throws<PkiException>(() => Load(bundle, _key.ExportPkcs8PrivateKeyPem()));
        Assert.Contains("ca.key", fault.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("300F020100300506032B657004030401FF")] // a seed of one byte
    [InlineData("300F020100300506032B657004030201FF")] // a number in place of the seed
    public void Damaged_Ed25519_key_is_refused_by_its_name(string der)
    {
        var key = PemEncoding.WriteString("PRIVATE KEY", Convert.FromHexString(der));

        var fault = Assert.Throws<PkiException>(() => Load(Ed25519Pair.Certificate, key));

        Assert.Contains("ca.key", fault.Message, StringComparison.Ordinal);
        Assert.NotNull(Assert.IsType<CryptographicException>(fault.InnerException).InnerException);
    }

    [Fact]
    public void Namesake_has_not_signed_however_often_the_real_authority_was_asked_about()
    {
        var (real, namesake, stranger) = (Issuer.Root("ca"), Issuer.Root("ca"), Issuer.Root("other"));
        using var leaf = real.Server();
        using var foreign = namesake.Server();

        for (var i = 0; i < 3; i++)
        {
            Assert.True(CertificateAuthority.HasSigned(real.Certificate, leaf));
            Assert.False(CertificateAuthority.HasSigned(namesake.Certificate, leaf));
            Assert.False(CertificateAuthority.HasSigned(stranger.Certificate, leaf));
            Assert.False(CertificateAuthority.HasSigned(real.Certificate, foreign));
        }
    }

    [Fact]
    public void Namesake_with_another_key_identifier_has_not_signed()
    {
        using var real = new TemporaryAuthority("ca", Now, Now.AddDays(9));
        using var namesake = new TemporaryAuthority("ca", Now, Now.AddDays(9));
        using var leaf = real.Issue("CN=leaf", [KeyUses.Client], [], Now, Now.AddDays(1));

        Assert.False(CertificateAuthority.HasSigned(namesake.Certificate, leaf));
    }

    [Fact]
    public void Signature_counts_after_the_certificate_has_expired()
    {
        var root = Issuer.Root("root");
        var intermediate = root.Authority("intermediate", until: -1);
        using var leaf = intermediate.Server(until: -2);

        Assert.True(CertificateAuthority.HasSigned(root.Certificate, intermediate.Certificate));
        Assert.True(CertificateAuthority.HasSigned(intermediate.Certificate, leaf));
        Assert.False(CertificateAuthority.HasSigned(root.Certificate, leaf));
    }

    [Fact]
    public void Issuer_that_a_certificate_points_to_is_not_downloaded()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var leaf = Made("CN=root", [new X509AuthorityInformationAccessExtension(null, [$"http://{listener.LocalEndpoint}/ca"])]);
        using var namesake = Issuer.Root("above").Authority("root").Certificate;

        Assert.False(CertificateAuthority.HasSigned(namesake, leaf));
        Assert.False(listener.Pending());
    }

    public void Dispose() => _key.Dispose();

    private static CertificateAuthority Load(string certificates, string key) =>
        CertificateAuthority.Load(PemDocument.Read("ca.crt", certificates), PemDocument.Read("ca.key", key));

    private X509Certificate2 Made(string issuer, X509Extension[] extensions)
    {
        var request = new CertificateRequest("CN=ca", _key, HashAlgorithmName.SHA256);
        Array.ForEach(extensions, request.CertificateExtensions.Add);
        return request.Create(new X500DistinguishedName(issuer), X509SignatureGenerator.CreateForECDsa(_key), Now, Now.AddDays(9), [1]);
    }
}
