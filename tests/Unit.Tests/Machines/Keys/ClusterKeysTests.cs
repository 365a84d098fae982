using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Machines.Keys;

public sealed class ClusterKeysTests : IDisposable
{
    private readonly TestMachine _first = new("c0");
    private readonly TestMachine _second = new("c1");

    [Fact]
    public async Task Controllers_share_keys_that_nobody_between_can_read()
    {
        await using var first = await _first.Connect();
        await using var second = await _second.Connect();

        var made = await first.Ask(Verbs.CreateKeys, "prod", CancellationToken.None);
        var sent = await Seal(first, second);
        var received = await second.Ask(Verbs.InstallKeys, sent, CancellationToken.None);

        Assert.Equal(made.Digest, received.Digest);
        Assert.Equal(_first.Tree("/etc/kubernetes"), _second.Tree("/etc/kubernetes"));
        Assert.Equal(-1, sent.Text.AsSpan().IndexOf("PRIVATE KEY"u8));
        Assert.Equal(made.Digest, (await first.Ask(Verbs.CreateKeys, "prod", CancellationToken.None)).Digest);
    }

    [Fact]
    public async Task Keys_are_never_replaced()
    {
        await using var first = await _first.Connect();
        await using var second = await _second.Connect();
        await first.Ask(Verbs.CreateKeys, "one", CancellationToken.None);
        var own = await second.Ask(Verbs.CreateKeys, "other", CancellationToken.None);
        var sent = await Seal(first, second);

        var refused = await Assert.ThrowsAsync<HostException>(() => second.Ask(Verbs.InstallKeys, sent, CancellationToken.None));

        Assert.Equal("c1: this machine has keys of a cluster already; they are never replaced", refused.Message);
        Assert.Equal(own.Digest, (await second.Ask(Verbs.Identity, Nothing.Value, CancellationToken.None)).Identity!.Digest);
    }

    [Fact]
    public async Task Keys_sealed_for_another_machine_are_refused()
    {
        await using var first = await _first.Connect();
        await using var second = await _second.Connect();
        await first.Ask(Verbs.CreateKeys, "prod", CancellationToken.None);
        var sent = await Seal(first, first);

        await Assert.ThrowsAsync<HostException>(() => second.Ask(Verbs.InstallKeys, sent, CancellationToken.None));

        Assert.Null((await second.Ask(Verbs.Identity, Nothing.Value, CancellationToken.None)).Identity);
    }

    [Fact]
    public async Task Missing_key_is_named_and_nothing_new_is_made()
    {
        await using var first = await _first.Connect();
        await first.Ask(Verbs.CreateKeys, "prod", CancellationToken.None);
        _first.Files.Delete(KeyPaths.ServiceAccountKey);

        var refused = await Assert.ThrowsAsync<HostException>(() => first.Ask(Verbs.CreateKeys, "prod", CancellationToken.None));

        Assert.Equal(
            "c0: /etc/kubernetes/pki/service-account.key missing, while other keys of a cluster are there: copy them from another control plane machine",
            refused.Message);
    }

    /// <summary>An administrator made such a certificate for a controller. Of a stranger's request nobody judged the address.</summary>
    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public async Task Unusual_names_are_signed_unless_only_what_was_judged_is(bool onlyJudged, bool kept)
    {
        await using var controller = await _first.Connect();
        await controller.Ask(Verbs.CreateKeys, "prod", CancellationToken.None);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=kube-apiserver", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("kubernetes");
        names.AddUri(new Uri("spiffe://prod/apiserver"));
        request.CertificateExtensions.Add(names.Build());
        var order = new SigningRequest("/a.pem", Authority.Cluster, request.CreateSigningRequestPem()) { OnlyJudged = onlyJudged };

        var signed = await controller.Ask(Verbs.Sign, [order], CancellationToken.None);

        using var certificate = X509Certificate2.CreateFromPem(signed["/a.pem"]);
        var has = RequestedCertificate.Of(certificate);
        Assert.Equal((kept, "kubernetes"), (has.HasOtherNames, Assert.Single(has.DnsNames)));
    }

    public void Dispose()
    {
        _first.Dispose();
        _second.Dispose();
    }

    /// <summary>The keys of one machine for another.</summary>
    private static async Task<SealedKeys> Seal(HostSession owner, HostSession receiver) => await owner.Ask(
        Verbs.SealKeys, await receiver.Ask(Verbs.OpenBox, Nothing.Value, CancellationToken.None), CancellationToken.None);
}
