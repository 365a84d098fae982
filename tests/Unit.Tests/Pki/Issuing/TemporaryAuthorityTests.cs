using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Unit.Tests.Pki.Support;

namespace Daytwo.Unit.Tests.Pki.Issuing;

public sealed class TemporaryAuthorityTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);
    private readonly TemporaryAuthority _authority = new("temporary", Now, Now.AddDays(9));

    [Fact]
    public void Authority_signs_certificates_and_has_no_authority_below_it()
    {
        var root = _authority.Certificate;

        Assert.Equal(("CN=temporary", Now, Now.AddDays(9)), (root.Subject, root.NotBefore, root.NotAfter));
        Assert.Equal("constraints! keyId keyUsage!", Extension.Summary(root.Extensions));
        Assert.Equal((true, 0), root.Constraints());
        Assert.Equal(X509KeyUsageFlags.KeyCertSign, root.Single<X509KeyUsageExtension>().KeyUsages);
    }

    [Fact]
    public void Client_gets_a_key_and_a_certificate_without_names()
    {
        using var client = _authority.Issue("CN=ada, O=admins", [TemporaryAuthority.ClientUse], [], Now.AddDays(1), Now.AddDays(2));

        Assert.Equal(("CN=ada, O=admins", Now.AddDays(1), Now.AddDays(2)), (client.Subject, client.NotBefore, client.NotAfter));
        Assert.Equal("constraints! issuerKeyId keyUsage! uses", Extension.Summary(client.Extensions));
        Assert.Equal((false, null), client.Constraints());
        Assert.Equal(X509KeyUsageFlags.DigitalSignature, client.Single<X509KeyUsageExtension>().KeyUsages);
        Assert.Equal([KeyUses.Client], client.Uses());
        Assert.True(client.HasPrivateKey);
    }

    [Fact]
    public void Certificate_names_its_authority_by_the_key_alone()
    {
        using var client = _authority.Issue("CN=ada", [TemporaryAuthority.ClientUse], [], Now, Now.AddDays(1));

        Assert.True(CertificateAuthority.HasSigned(_authority.Certificate, client));
        Assert.Equal(_authority.Certificate.Single<X509SubjectKeyIdentifierExtension>().SubjectKeyIdentifier, client.IssuerKeyId());
        Assert.Null(client.Single<X509AuthorityKeyIdentifierExtension>().NamedIssuer);
    }

    [Theory]
    [InlineData("w0", "w0", "")]
    [InlineData("10.0.0.1", "", "10.0.0.1")]
    [InlineData("w0 fd00::1 w0.example 10.0.0.1", "w0 w0.example", "fd00::1 10.0.0.1")]
    public void Hosts_become_DNS_names_or_addresses(string hosts, string dnsNames, string addresses)
    {
        using var server = _authority.Issue("CN=server", [TemporaryAuthority.ServerUse], hosts.Split(' '), Now, Now.AddDays(1));

        var names = server.Single<X509SubjectAlternativeNameExtension>();
        Assert.Equal((dnsNames, addresses), (string.Join(' ', names.EnumerateDnsNames()), string.Join(' ', names.EnumerateIPAddresses())));
        Assert.Equal([KeyUses.Server], server.Uses());
    }

    [Fact]
    public void Disposed_authority_has_let_go_of_its_key()
    {
        _authority.Dispose();

        Assert.Equal(0, _authority.Certificate.Handle);
    }

    public void Dispose() => _authority.Dispose();
}
