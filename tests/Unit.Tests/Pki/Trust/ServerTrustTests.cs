using Daytwo.Pki.Trust;
using Daytwo.Unit.Tests.Pki.Support;

namespace Daytwo.Unit.Tests.Pki.Trust;

public sealed class ServerTrustTests
{
    private const string ClientAuthentication = "1.3.6.1.5.5.7.3.2";

    private static readonly Issuer Root = Issuer.Root("root");
    private static readonly Issuer Issuing = Root.Authority("issuing");

    [Fact]
    public async Task Root_is_trusted_when_the_server_sends_what_is_between() =>
        Assert.Null(await Handshake.Refusal(Root.Pem, Issuing.Server(), [Issuing]));

    [Fact]
    public async Task Issuing_authority_alone_is_trusted_whatever_the_server_sends()
    {
        Assert.Null(await Handshake.Refusal(Issuing.Pem, Issuing.Server(), []));
        Assert.Null(await Handshake.Refusal(Issuing.Pem, Issuing.Server(), [Issuing]));
        Assert.Null(await Handshake.Refusal(Issuing.Pem, Issuing.Server(), [Issuing, Root]));
    }

    [Fact]
    public async Task Authority_above_the_issuing_one_is_trusted_without_its_root()
    {
        var lower = Issuing.Authority("lower");
        Assert.Null(await Handshake.Refusal(Issuing.Pem, lower.Server(), [lower]));
    }

    [Fact]
    public async Task Certificate_of_the_server_itself_is_trusted()
    {
        var server = Issuing.Server();
        Assert.Null(await Handshake.Refusal(server.ExportCertificatePem(), server, []));
    }

    [Fact]
    public async Task Expired_certificate_of_an_authority_does_not_hide_its_successor()
    {
        var expired = Root.CrossSign(Issuing, until: -1);
        Assert.Null(await Handshake.Refusal(expired.Pem + Issuing.Pem, Issuing.Server(), []));
        Assert.Null(await Handshake.Refusal(Issuing.Pem + expired.Pem, Issuing.Server(), [expired]));
        Assert.Null(await Handshake.Refusal(Root.Pem, Issuing.Server(), [expired, Issuing]));
    }

    [Fact]
    public void Authority_signed_by_two_others_is_trusted_through_either()
    {
        var other = Issuer.Root("other");
        var crossed = other.CrossSign(Issuing);
        foreach (var trusted in new[] { Root, other, Issuing, crossed })
        {
            // .NET's own server sends only one of the two, so the path is asked for without a handshake.
            Assert.True(CertificationPath.Exists(Issuing.Server(), [Issuing.Certificate, crossed.Certificate], [trusted.Certificate]));
        }

        Assert.False(
            CertificationPath.Exists(Issuing.Server(), [Issuing.Certificate, crossed.Certificate], [Issuer.Root("root").Certificate]));
    }

    [Fact]
    public async Task Authority_with_the_right_name_and_another_key_is_not_trusted()
    {
        var impostor = Issuer.Root("root").Authority("issuing");
        Assert.Contains(
            "is not the given certificate authority",
            await Handshake.Refusal(Issuing.Pem, impostor.Server(), []),
            StringComparison.Ordinal);
        Assert.NotNull(await Handshake.Refusal(Issuing.Pem, impostor.Server(), [impostor]));
        Assert.NotNull(await Handshake.Refusal(Root.Pem, impostor.Server(), [impostor]));
    }

    [Fact]
    public async Task Certificate_that_is_no_authority_vouches_for_nobody()
    {
        var holder = Issuing.Server("holder");
        var forged = Issuer.Of(holder).Server();
        Assert.NotNull(await Handshake.Refusal(Issuing.Pem, forged, [Issuer.Of(holder)]));
        Assert.NotNull(await Handshake.Refusal(holder.ExportCertificatePem(), forged, []));
    }

    [Fact]
    public async Task Expired_server_or_authority_is_named_with_its_dates()
    {
        Assert.Contains(
            "CN=server is not trusted: it is valid from",
            await Handshake.Refusal(Root.Pem, Issuing.Server(until: -1), [Issuing]),
            StringComparison.Ordinal);
        Assert.EndsWith("so it has expired", await Handshake.Refusal(Issuing.Pem, Issuing.Server(until: -1), []), StringComparison.Ordinal);
        var expired = Root.Authority("old", until: -1);
        Assert.Contains(
            "its CA CN=old is valid from", await Handshake.Refusal(expired.Pem, expired.Server(), []), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wrong_name_is_reported_with_the_right_ones_also_below_an_issuing_authority()
    {
        Assert.EndsWith(
            "it is valid only for 127.0.0.1",
            await Handshake.Refusal(Issuing.Pem, Issuing.Server(), [], "etcd.example"),
            StringComparison.Ordinal);
        Assert.EndsWith(
            "it is valid only for 127.0.0.1",
            await Handshake.Refusal(Root.Pem, Issuing.Server(), [Issuing], "etcd.example"),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Certificate_for_clients_does_not_make_a_server() =>
        Assert.Contains(
            "not made for servers",
            await Handshake.Refusal(Issuing.Pem, Issuing.Server(usage: ClientAuthentication), []),
            StringComparison.Ordinal);

    [Fact]
    public async Task Without_a_CA_file_the_systems_authorities_decide() =>
        Assert.Contains(
            "its issuer CN=issuing is not one of the system's certificate authorities",
            await Handshake.Refusal((string?)null, Issuing.Server(), []),
            StringComparison.Ordinal);

    [Fact]
    public async Task Block_that_was_left_out_is_reported_when_the_server_is_not_trusted()
    {
        var bundle = Issuer.Root("a").Pem + Root.Pem.TrimEnd() + Issuing.Pem;
        Assert.Contains(
            "a line break is missing after", await Handshake.Refusal(bundle, Issuing.Server(), [Issuing]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Anyone_is_believed_on_demand_only()
    {
        var trust = ServerTrust.Anyone();
        Assert.Null(await Handshake.Refusal(trust, Issuing.Server(until: -1), [], "x.example"));
        Assert.True(trust.Accepted);
    }
}
