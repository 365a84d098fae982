using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;

namespace Daytwo.Unit.Tests.Pki.Issuing;

public sealed class CertificateAuthorityTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    private readonly CertificateAuthority _authority = CertificateAuthority.Create("cluster-ca", Now, TimeSpan.FromDays(3650));
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

    [Fact]
    public void Certificate_carries_names_groups_and_uses()
    {
        using var certificate = Signed(new CertificateProfile
        {
            CommonName = "system:node:w0",
            Organizations = ["system:nodes"],
            DnsNames = ["w0"],
            Addresses = ["10.240.0.20"],
            Server = true,
        });

        Assert.Equal("O=system:nodes, CN=system:node:w0", certificate.Subject);
        Assert.True(certificate.MatchesHostname("w0"));
        Assert.True(certificate.MatchesHostname("10.240.0.20"));
        var uses = certificate.Extensions.OfType<X509EnhancedKeyUsageExtension>().Single().EnhancedKeyUsages;
        Assert.Equal(["1.3.6.1.5.5.7.3.1"], uses.Cast<Oid>().Select(use => use.Value));
    }

    [Fact]
    public void Certificate_is_trusted_through_its_authority_and_never_outlives_it()
    {
        using var certificate = Signed(new CertificateProfile { CommonName = "admin", Client = true, Validity = TimeSpan.FromDays(9999) });
        using var root = X509Certificate2.CreateFromPem(_authority.CertificatePem);
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(root);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.VerificationTime = Now.UtcDateTime;

        Assert.True(chain.Build(certificate));
        Assert.Equal(root.NotAfter, certificate.NotAfter);
    }

    [Fact]
    public void Authority_that_was_stored_signs_again()
    {
        using var loaded = CertificateAuthority.Load(
            PemDocument.Read("ca.crt", _authority.CertificatePem), PemDocument.Read("ca.key", _authority.ExportKeyPem()));

        Assert.Equal(_authority.CertificatePem, loaded.CertificatePem);
        Assert.Contains("BEGIN CERTIFICATE", Sign(loaded, new CertificateProfile { CommonName = "a" }), StringComparison.Ordinal);
    }

    /// <summary>As openssl and cfssl make them, and without the key identifier that old tools leave out.</summary>
    [Fact]
    public void Authority_with_an_RSA_key_signs_other_keys()
    {
        using var rsa = RSA.Create(2048);
        var request = new CertificateRequest("CN=Kubernetes", rsa, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        using var made = request.CreateSelfSigned(Now, Now.AddYears(1));
        using var authority = CertificateAuthority.Load(
            PemDocument.Read("ca.pem", made.ExportCertificatePem()), PemDocument.Read("ca-key.pem", rsa.ExportPkcs8PrivateKeyPem()));

        using var signed = X509Certificate2.CreateFromPem(Sign(authority, new CertificateProfile { CommonName = "a" }));

        Assert.Equal(("CN=Kubernetes", "sha256RSA"), (signed.Issuer, signed.SignatureAlgorithm.FriendlyName));
    }

    /// <summary>Guides for clusters built by hand use these names. OpenSSL compares them without regard to case.</summary>
    [Fact]
    public void Certificate_named_almost_like_its_authority_is_not_taken_for_self_signed()
    {
        using var authority = CertificateAuthority.Create("Kubernetes", Now, TimeSpan.FromDays(3650));
        using var root = X509Certificate2.CreateFromPem(authority.CertificatePem);
        using var certificate = X509Certificate2.CreateFromPem(Sign(authority, new CertificateProfile { CommonName = "kubernetes" }));
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(root);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.VerificationTime = Now.UtcDateTime;

        Assert.True(chain.Build(certificate));
    }

    /// <summary>As openssl made them, with parts that Daytwo itself never writes.</summary>
    [Fact]
    public void Successor_has_the_subject_names_and_uses_of_the_present_one_and_another_key()
    {
        using var rsa = RSA.Create(2048);
        var old = new CertificateRequest("C=DE, L=Köln, O=system:nodes, CN=system:node:w0", rsa, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("w0");
        names.AddIpAddress(System.Net.IPAddress.Parse("fd00::1"));
        names.AddEmailAddress("ops@example.com");
        old.CertificateExtensions.Add(names.Build(critical: true));
        old.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(KeyUses.Client), new Oid(KeyUses.Server)], false));
        using var present = old.CreateSelfSigned(Now, Now.AddYears(1));
        var wanted = RequestedCertificate.Of(present);
        using var key = wanted.NewKey();

        using var next = X509Certificate2.CreateFromPem(
            _authority.Sign(RequestedCertificate.Read(wanted.Request(key)), TimeSpan.FromDays(9), Now));

        Assert.IsAssignableFrom<RSA>(key);
        Assert.True(RequestedCertificate.Of(next).IsSame(wanted));
        Assert.Equal(present.Extensions["2.5.29.17"]!.RawData, next.Extensions["2.5.29.17"]!.RawData);
        Assert.Equal((present.Subject, Now.AddDays(9)), (next.Subject, next.NotAfter));
        Assert.NotEqual(present.GetPublicKeyString(), next.GetPublicKeyString());
    }

    [Fact]
    public void Successor_of_a_certificate_for_any_use_is_for_servers_and_clients()
    {
        using var old = new CertificateRequest("CN=w0", _key, HashAlgorithmName.SHA256).CreateSelfSigned(Now, Now.AddYears(1));
        var wanted = RequestedCertificate.Of(old);

        var signed = _authority.Sign(RequestedCertificate.Read(wanted.Request(_key)), TimeSpan.FromDays(9), Now);

        using var next = X509Certificate2.CreateFromPem(signed);
        Assert.Equal([KeyUses.Server, KeyUses.Client], RequestedCertificate.Of(next).Uses);
        Assert.True(RequestedCertificate.Of(next).IsSame(wanted));
    }

    /// <summary>Nobody looked at the mail address, and at what the key may be used for.</summary>
    [Fact]
    public void Plain_certificate_has_only_what_its_request_shows()
    {
        var request = new CertificateRequest("CN=W0", _key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("W0");
        names.AddIpAddress(System.Net.IPAddress.Parse("fd00::1"));
        names.AddEmailAddress("ops@example.com");
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, true));
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(KeyUses.Server)], false));
        var wanted = RequestedCertificate.Read(request.CreateSigningRequestPem());

        using var signed = X509Certificate2.CreateFromPem(_authority.Sign(wanted.Plain(), TimeSpan.FromDays(1), Now));

        var has = RequestedCertificate.Of(signed);
        Assert.True(has.IsSame(wanted));
        Assert.Equal((true, false), (wanted.HasOtherNames, has.HasOtherNames));
        Assert.Equal(X509KeyUsageFlags.DigitalSignature, signed.Extensions.OfType<X509KeyUsageExtension>().Single().KeyUsages);
    }

    [Fact]
    public void Nobody_gets_another_authority()
    {
        var request = new CertificateRequest("CN=evil", _key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));

        var fault = Assert.Throws<PkiException>(() =>
            _authority.Sign(RequestedCertificate.Read(request.CreateSigningRequestPem()), TimeSpan.FromDays(1), Now));

        Assert.Contains("CN=evil would be a certificate authority", fault.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Certificate_of_a_server_is_refused_as_an_authority()
    {
        var leaf = Sign(_authority, new CertificateProfile { CommonName = "server", Server = true });

        var fault = Assert.Throws<PkiException>(
            () => CertificateAuthority.Load(PemDocument.Read("ca.crt", leaf), PemDocument.Read("ca.key", _key.ExportPkcs8PrivateKeyPem())));

        Assert.Contains("ca.crt (CN=server) is not a certificate authority", fault.Message, StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _authority.Dispose();
        _key.Dispose();
    }

    private X509Certificate2 Signed(CertificateProfile profile) => X509Certificate2.CreateFromPem(Sign(_authority, profile));

    private string Sign(CertificateAuthority authority, CertificateProfile profile) =>
        authority.Sign(RequestedCertificate.Read(profile.Request(_key)), profile.Validity, Now);
}
