using System.Formats.Asn1;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;
using Daytwo.Unit.Tests.Pki.Support;

namespace Daytwo.Unit.Tests.Pki.Issuing;

public sealed class RequestedCertificateTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly CertificateProfile Node = new()
    {
        CommonName = "system:node:w0",
        Organizations = ["system:nodes"],
        DnsNames = ["w0", "w0.example"],
        Addresses = ["10.0.0.1", "fd00::1"],
        Server = true,
        Client = true,
    };

    private static readonly Dictionary<string, CertificateProfile> Variants = new()
    {
        ["another order"] = Node with { DnsNames = ["w0.example", "w0"], Addresses = ["fd00::1", "10.0.0.1"] },
        ["another user"] = Node with { CommonName = "system:node:w1" },
        ["another group"] = Node with { Organizations = ["system:masters"] },
        ["a name less"] = Node with { DnsNames = ["w0"] },
        ["an address less"] = Node with { Addresses = ["10.0.0.1"] },
        ["a use less"] = Node with { Client = false },
    };

    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

    [Theory]
    [InlineData("CN=ada", "ada", "", true)]
    [InlineData("O=a,OU=unit,CN=ada,O=b", "ada", "a b", true)]
    [InlineData("O=a", "", "a", true)]
    [InlineData("CN=ada,CN=bob", "", "", true)]
    [InlineData("CN=ada,OU=a+OU=b,O=c", "ada", "c", false)]
    public void Subject_tells_one_user_and_its_groups(string subject, string user, string groups, bool isPlain)
    {
        var read = Read(subject);

        Assert.Equal((user, isPlain), (read.CommonName, read.HasPlainSubject));
        Assert.Equal(groups, string.Join(' ', read.Organizations.Order(StringComparer.Ordinal)));
    }

    [Fact]
    public void Organization_that_is_no_text_counts_as_a_group_without_a_name()
    {
        var octetsAsOrganization = new X500DistinguishedName(Convert.FromHexString("300C310A3008060355040A0401FF"));

        var read = RequestedCertificate.Read(
            new CertificateRequest(octetsAsOrganization, _key, HashAlgorithmName.SHA256).CreateSigningRequestPem());

        Assert.Equal([""], read.Organizations);
        Assert.Empty(read.KeepingOrganizations(group => group.Length > 0).Organizations);
    }

    [Fact]
    public void Request_without_extensions_asks_for_nothing()
    {
        var read = Read("CN=ada");

        Assert.Empty(read.DnsNames.Concat(read.Addresses).Concat(read.Uses));
        Assert.Equal(("CN=ada", false, false), (read.Subject, read.HasOtherNames, read.IsAuthority));
    }

    [Fact]
    public void Request_shows_its_names_and_uses()
    {
        var read = Read(Node);

        Assert.Equal(Node.DnsNames, read.DnsNames);
        Assert.Equal(Node.Addresses, read.Addresses);
        Assert.Equal([KeyUses.Server, KeyUses.Client], read.Uses);
        Assert.Equal((false, false), (read.HasOtherNames, read.IsAuthority));
    }

    [Fact]
    public void Name_of_another_kind_is_noticed_among_the_known_ones()
    {
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        names.AddUri(new Uri("spiffe://cluster.example/admin"));
        names.AddDnsName("w0");

        Assert.True(Read("CN=w0", names.Build()).HasOtherNames);
    }

    [Fact]
    public void Extensions_that_are_the_business_of_the_authority_are_dropped()
    {
        var read = Read(
            "CN=ada",
            new X509SubjectKeyIdentifierExtension("C0FFEE", false),
            new X509Extension("1.2.3.4", [5, 0], true),
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, true));

        Assert.Equal("keyUsage!", Summary(read));
    }

    [Fact]
    public void Request_that_is_none_or_not_signed_by_its_key_is_refused()
    {
        var damaged = new CertificateRequest("CN=ada", _key, HashAlgorithmName.SHA256).CreateSigningRequest();
        damaged[^1] ^= 1;

        Assert.Throws<PkiException>(() => RequestedCertificate.Read(PemEncoding.WriteString("CERTIFICATE REQUEST", damaged)));
        Assert.Throws<PkiException>(() => RequestedCertificate.Read("no request"));
        Assert.Throws<PkiException>(() => RequestedCertificate.Read(null!));
    }

    [Theory]
    [InlineData("another order", true)]
    [InlineData("another user", false)]
    [InlineData("another group", false)]
    [InlineData("a name less", false)]
    [InlineData("an address less", false)]
    [InlineData("a use less", false)]
    public void Requests_are_the_same_with_the_same_subject_names_and_uses(string variant, bool isSame)
    {
        var (one, other) = (Read(Node), Read(Variants[variant]));

        Assert.Equal((isSame, isSame), (one.IsSame(other), other.IsSame(one)));
    }

    [Fact]
    public void Key_identifier_follows_the_key_and_a_new_key_is_of_the_same_kind()
    {
        var read = Read(Node);

        using var key = read.NewKey();

        Assert.Equal(256, Assert.IsAssignableFrom<ECDsa>(key).KeySize);
        Assert.Equal(read.KeyId, Read("CN=ada").KeyId);
        Assert.NotEqual(read.KeyId, RequestedCertificate.Read(read.Request(key)).KeyId);
    }

    [Fact]
    public void Certificate_that_says_what_it_is_for_gains_no_use()
    {
        using var client = Request("CN=ada", new X509EnhancedKeyUsageExtension([new Oid(KeyUses.Client)], true))
            .CreateSelfSigned(Now, Now.AddDays(1));
        using var any = Request("CN=ada").CreateSelfSigned(Now, Now.AddDays(1));

        Assert.Equal([KeyUses.Client], RequestedCertificate.Of(client).Uses);
        Assert.Equal(("uses!", "uses"), (Summary(RequestedCertificate.Of(client)), Summary(RequestedCertificate.Of(any))));
    }

    [Fact]
    public void Client_keeps_its_subject_and_loses_the_names_and_use_of_a_server()
    {
        var client = Read(Node).ForClient();

        Assert.True(client.IsSame(Read(Node with { DnsNames = [], Addresses = [], Server = false })));
        Assert.Equal("constraints! keyUsage! uses", Summary(client));
    }

    [Fact]
    public void Server_keeps_its_names_and_loses_the_groups_and_use_of_a_client()
    {
        var server = Read(Node).ForServer("w0");

        Assert.True(server.IsSame(Read(Node with { CommonName = "w0", Organizations = [], Client = false })));
        Assert.Equal("constraints! keyUsage! names uses", Summary(server));
    }

    [Theory]
    [InlineData("C=DE,O=drop,O=keep,OU=drop,CN=ada", "C=DE,O=keep,OU=drop,CN=ada")]
    [InlineData("CN=ada,O=drop", "CN=ada")]
    [InlineData("OU=a+OU=b,O=drop,CN=ada", "OU=a+OU=b,CN=ada")]
    public void Dropping_organizations_leaves_the_rest_as_it_is(string subject, string left)
    {
        var use = new X509EnhancedKeyUsageExtension([new Oid(KeyUses.Client)], false);

        Assert.True(Read(subject, use).KeepingOrganizations(group => group == "keep").IsSame(Read(left, use)));
    }

    [Fact]
    public void Plain_request_with_an_RSA_key_may_also_encipher()
    {
        using var rsa = RSA.Create(1024);

        var plain = RequestedCertificate.Read(Read(Node).Request(rsa)).Plain();

        var usage = Assert.Single(plain.ToRequest().CertificateExtensions.OfType<X509KeyUsageExtension>());
        Assert.Equal(X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.KeyEncipherment, usage.KeyUsages);
    }

    [Fact]
    public void Plain_request_has_lost_the_second_of_two_extensions()
    {
        var twice = Read(
            "CN=ada", new X509BasicConstraintsExtension(false, false, 0, true), new X509BasicConstraintsExtension(true, false, 0, true));

        var constraints = twice.Plain().ToRequest().CertificateExtensions.OfType<X509BasicConstraintsExtension>();

        Assert.False(Assert.Single(constraints).CertificateAuthority);
    }

    public void Dispose() => _key.Dispose();

    private static string Summary(RequestedCertificate requested) => Extension.Summary(requested.ToRequest().CertificateExtensions);

    /// <summary>The parser of .NET knows no parts with several values, which <c>+</c> joins here.</summary>
    private static X500DistinguishedName Name(string subject)
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            foreach (var part in subject.Split(','))
            {
                using var set = writer.PushSetOf();
                foreach (var value in part.Split('+'))
                {
                    var single = new AsnReader(new X500DistinguishedName(value).RawData, AsnEncodingRules.DER);
                    writer.WriteEncodedValue(single.ReadSequence().ReadSetOf().ReadEncodedValue().Span);
                }
            }
        }

        return new X500DistinguishedName(writer.Encode());
    }

    private CertificateRequest Request(string subject, params X509Extension[] extensions)
    {
        var request = new CertificateRequest(Name(subject), _key, HashAlgorithmName.SHA256);
        Array.ForEach(extensions, request.CertificateExtensions.Add);
        return request;
    }

    private RequestedCertificate Read(string subject, params X509Extension[] extensions) =>
        RequestedCertificate.Read(Request(subject, extensions).CreateSigningRequestPem());

    private RequestedCertificate Read(CertificateProfile profile) => RequestedCertificate.Read(profile.Request(_key));
}
