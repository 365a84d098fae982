using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Pki.Pem;
using Daytwo.Unit.Tests.Pki.Support;

namespace Daytwo.Unit.Tests.Pki.Issuing;

/// <summary>The periods, serial numbers and extensions that an authority writes. RFC 5280 says which are critical.</summary>
public sealed class SignedContentTests : IDisposable
{
    private const X509KeyUsageFlags AuthorityUses =
        X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign | X509KeyUsageFlags.DigitalSignature;

    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly CertificateProfile Client = new() { CommonName = "ada", Client = true };
    private readonly CertificateAuthority _authority = CertificateAuthority.Create("ca", Now, TimeSpan.FromDays(1000));
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

    [Fact]
    public void New_authority_is_backdated_and_may_have_authorities_below_it()
    {
        using var root = X509Certificate2.CreateFromPem(_authority.CertificatePem);

        Assert.Equal(("ca", Now.AddMinutes(-5), Now.AddDays(1000)), (_authority.CommonName, root.NotBefore, _authority.ExpiresAt));
        Assert.Equal("constraints! keyId keyUsage!", Extension.Summary(root.Extensions));
        Assert.Equal((true, null), root.Constraints());
        Assert.Equal(AuthorityUses, root.Single<X509KeyUsageExtension>().KeyUsages);
    }

    [Fact]
    public void Cross_signed_authority_keeps_its_name_and_key_until_the_signer_ends()
    {
        using var next = CertificateAuthority.Create("next", Now, TimeSpan.FromDays(2000));

        using var cross = X509Certificate2.CreateFromPem(_authority.CrossSign(next, Now.AddDays(1)));

        using var loaded = Load(cross, next.ExportKeyPem());
        Assert.Equal(("next", "CN=ca", Now.AddDays(1000)), (loaded.CommonName, cross.Issuer, loaded.ExpiresAt));
        Assert.Equal("constraints! issuerKeyId keyId keyUsage!", Extension.Summary(cross.Extensions));
        Assert.Equal((true, null), cross.Constraints());
        Assert.Equal(AuthorityUses, cross.Single<X509KeyUsageExtension>().KeyUsages);
    }

    [Fact]
    public void Certificate_of_a_program_is_backdated_lasts_a_year_and_signs_no_others()
    {
        using var leaf = Signed(_authority, Client);

        Assert.Equal((Now.AddMinutes(-5), Now.AddDays(365)), (leaf.NotBefore, leaf.NotAfter));
        Assert.Equal("constraints! issuerKeyId keyId keyUsage! uses", Extension.Summary(leaf.Extensions));
        Assert.Equal((false, null), leaf.Constraints());
        Assert.Equal(X509KeyUsageFlags.DigitalSignature, leaf.Single<X509KeyUsageExtension>().KeyUsages);
    }

    [Theory]
    [InlineData(true, false, KeyUses.Server)]
    [InlineData(false, true, KeyUses.Client)]
    [InlineData(true, true, $"{KeyUses.Server} {KeyUses.Client}")]
    public void Certificate_has_only_the_uses_of_its_profile(bool server, bool client, string uses)
    {
        using var leaf = Signed(_authority, Client with { Server = server, Client = client });

        Assert.Equal(uses.Split(' '), leaf.Uses());
    }

    [Theory]
    [InlineData(new[] { "W0", "xn--a" }, new string[0])]
    [InlineData(new string[0], new[] { "10.0.0.1", "fd00::1" })]
    [InlineData(new[] { "w0" }, new[] { "10.0.0.1" })]
    public void Certificate_has_the_names_of_its_profile_as_they_are(string[] dnsNames, string[] addresses)
    {
        using var leaf = Signed(_authority, Client with { DnsNames = dnsNames, Addresses = addresses });

        var names = leaf.Single<X509SubjectAlternativeNameExtension>();
        Assert.Equal(dnsNames, names.EnumerateDnsNames());
        Assert.Equal(addresses, names.EnumerateIPAddresses().Select(address => address.ToString()));
        Assert.False(names.Critical);
    }

    [Theory]
    [InlineData("C0FFEE")]
    [InlineData(null)]
    public void Certificate_names_the_key_of_its_authority_as_that_does(string? keyId)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=ca", key, HashAlgorithmName.SHA256);
        if (keyId is not null)
        {
            request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(keyId, false));
        }

        using var root = request.CreateSelfSigned(Now, Now.AddDays(9));
        using var authority = Load(root, key.ExportPkcs8PrivateKeyPem());

        using var leaf = Signed(authority, Client);

        Assert.Equal(keyId ?? new X509SubjectKeyIdentifierExtension(root.PublicKey, false).SubjectKeyIdentifier, leaf.IssuerKeyId());
    }

    [Fact]
    public void Serial_numbers_differ_and_are_recognised()
    {
        using var first = Signed(_authority, Client);
        using var second = Signed(_authority, Client);

        Assert.NotEqual(first.SerialNumber, second.SerialNumber);
        Assert.True(CertificateAuthority.MayHaveIssued(first.SerialNumber));
    }

    [Theory]
    [InlineData("0DA2", 32, true)]
    [InlineData("0DA2", 30, false)]
    [InlineData("0DA2", 34, false)]
    [InlineData("0DA3", 32, false)]
    public void Serial_number_of_another_tool_has_another_mark_or_length(string mark, int digits, bool isOurs) =>
        Assert.Equal(isOurs, CertificateAuthority.MayHaveIssued(mark + new string('7', digits)));

    [Fact]
    public void Disposed_authority_signs_nothing()
    {
        _authority.Dispose();

        Assert.ThrowsAny<CryptographicException>(() => Signed(_authority, Client));
    }

    public void Dispose()
    {
        _authority.Dispose();
        _key.Dispose();
    }

    private static CertificateAuthority Load(X509Certificate2 certificate, string key) =>
        CertificateAuthority.Load(PemDocument.Read("ca.crt", certificate.ExportCertificatePem()), PemDocument.Read("ca.key", key));

    private X509Certificate2 Signed(CertificateAuthority authority, CertificateProfile profile) =>
        X509Certificate2.CreateFromPem(authority.Sign(RequestedCertificate.Read(profile.Request(_key)), profile.Validity, Now));
}
