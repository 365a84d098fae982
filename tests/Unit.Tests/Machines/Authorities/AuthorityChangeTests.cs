using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Procedures.Authorities;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;
using RealPrograms = Daytwo.Tests.Support.RealPrograms.Programs;

namespace Daytwo.Unit.Tests.Machines.Authorities;

/// <summary>Two controllers get another authority for etcd.</summary>
public sealed class AuthorityChangeTests : IAsyncLifetime
{
    private readonly TestMachine _first = new("c0");
    private readonly TestMachine _second = new("c1");
    private HostSession _c0 = null!;
    private HostSession _c1 = null!;
    private string _old = "";

    private static CancellationToken Ct => CancellationToken.None;

    public async ValueTask InitializeAsync()
    {
        (_c0, _c1) = (await _first.Connect(), await _second.Connect());
        var identity = await _c0.Ask(Verbs.CreateKeys, "prod", Ct);
        await _c1.Ask(Verbs.InstallKeys, await _c0.Ask(Verbs.SealKeys, await _c1.Ask(Verbs.OpenBox, Nothing.Value, Ct), Ct), Ct);
        _old = identity.Authorities[Authority.Etcd].TrimEnd();
        foreach (var machine in new[] { _first, _second })
        {
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            var profile = new CertificateProfile { CommonName = "daytwo:host:" + machine.Name, Client = true };
            machine.Write(
                "/var/lib/daytwo/agent.pem", await Sign(Authority.Cluster, profile.Request(key)) + "\n" + key.ExportPkcs8PrivateKeyPem());
            var components = new[] { "etcd", "kube-apiserver", "kube-scheduler" }.Select(program => new HostComponent(program, program + ".service", []));
            machine.Write(HostProfile.Path, new HostProfile("prod", machine.Name, "id", [.. components]).ToJson());
        }
    }

    [Fact]
    public async Task Authority_is_replaced_and_at_no_time_is_a_certificate_refused()
    {
        var successor = await Prepare();
        await Trust(successor.Cross, _old, successor.Certificate);
        await Switch(successor);
        using var leaf = X509Certificate2.CreateFromPem(await Sign(Authority.Etcd));

        Assert.Equal("CN=prod etcd CA 2", leaf.Issuer);
        Assert.True(IsTrusted(await Sign(Authority.Etcd), _old));
        Assert.True(IsTrusted(await Sign(Authority.Etcd), successor.Certificate));
        Assert.Empty(_first.Services.Started);

        await Trust(null, successor.Certificate);

        Assert.Equal(["etcd.service", "kube-apiserver.service"], _first.Services.Started);
        var now = (await _c1.Ask(Verbs.Describe, Nothing.Value, Ct)).Authorities.Single(authority => authority.Authority == Authority.Etcd);
        Assert.Equal(successor.Certificate.TrimEnd(), Assert.Single(now.Certificates));
        Assert.Equal((AuthorityId.Of(successor.Certificate), null), (now.Signer, now.Successor));
        Assert.True(IsTrusted(await Sign(Authority.Etcd), _old));
        // The next time there will be another one.
        Assert.NotEqual(_old, (await _c0.Ask(Verbs.PrepareAuthority, Authority.Etcd, Ct)).Certificate.TrimEnd());
    }

    [Fact]
    public async Task Way_back_is_the_same_as_the_way_there()
    {
        var successor = await Prepare();
        await Trust(successor.Cross, _old, successor.Certificate);
        await Switch(successor);

        await Switch(successor with { Certificate = _old });
        await Switch(successor);
        Assert.True(IsTrusted(await Sign(Authority.Etcd), _old));
        await Switch(successor with { Certificate = _old });
        await Trust(null, _old);

        using var leaf = X509Certificate2.CreateFromPem(await Sign(Authority.Etcd));
        Assert.Equal("CN=prod etcd CA", leaf.Issuer);
        Assert.Equal(_old + "\n", _first.Files.Read(KeyPaths.EtcdAuthority));
    }

    [Fact]
    public async Task Steps_can_be_repeated()
    {
        var successor = await Prepare();
        Assert.Equal(successor, await Prepare());
        await Trust(successor.Cross, _old, successor.Certificate);
        await Trust(successor.Cross, _old, successor.Certificate);
        await Switch(successor);
        var files = _first.Files.Read(KeyPaths.EtcdAuthority);

        await Switch(successor);

        Assert.Equal(files, _first.Files.Read(KeyPaths.EtcdAuthority));
    }

    /// <summary>Whoever has the operator's rights, or those of one machine, does not get the cluster's.</summary>
    [Fact]
    public async Task Authority_that_nobody_vouches_for_is_not_trusted()
    {
        using var evil = CertificateAuthority.Create("prod etcd CA 2", DateTimeOffset.UtcNow, TimeSpan.FromDays(9));
        using var other = CertificateAuthority.Create("prod etcd CA", DateTimeOffset.UtcNow, TimeSpan.FromDays(9));
        var successor = await Prepare();

        Assert.Contains("is not signed by the current CA", await Refusal(() => Trust(null, _old, evil.CertificatePem)), StringComparison.Ordinal);
        Assert.Contains("is not signed by the current CA", await Refusal(() => Trust(successor.Cross, _old, evil.CertificatePem)), StringComparison.Ordinal);
        Assert.Contains(
            "is not signed by one that this machine trusts",
            await Refusal(() => Trust(other.CrossSign(evil, DateTimeOffset.UtcNow), _old, evil.CertificatePem)),
            StringComparison.Ordinal);
        Assert.Contains("gets no keys", await Refusal(() => _c0.Ask(Verbs.ShareAuthority, new AuthorityReceiver(Authority.Etcd, evil.CertificatePem), Ct)), StringComparison.Ordinal);
        Assert.Equal(_old + "\n", _first.Files.Read(KeyPaths.EtcdAuthority));
    }

    [Fact]
    public async Task Authority_that_shares_a_text_with_a_trusted_one_is_refused()
    {
        using var foreign = Foreign();
        var successor = await Prepare();
        var extra = "\n" + foreign.CertificatePem;

        Assert.Equal(
            "c0: certificates[0] must be exactly one certificate in PEM, and has 2 blocks: give each CA as an item of its own",
            await Refusal(() => Trust(null, _old + extra)));
        Assert.StartsWith("c0: certificates[1] must", await Refusal(() => Trust(successor.Cross, _old, successor.Certificate + extra)), StringComparison.Ordinal);
        Assert.StartsWith("c0: cross must", await Refusal(() => Trust(successor.Cross + extra, _old, successor.Certificate)), StringComparison.Ordinal);
        Assert.Equal(_old + "\n", _first.Files.Read(KeyPaths.EtcdAuthority));
    }

    /// <summary>Anybody can put a public key into a certificate. With an expired one in its place, a machine would trust nobody.</summary>
    [Fact]
    public async Task Certificate_that_only_borrows_the_key_of_an_authority_does_not_take_its_place()
    {
        var successor = await Prepare();

        await Trust(null, WithKeyOf(_old));
        Assert.Equal(_old + "\n", _first.Files.Read(KeyPaths.EtcdAuthority));

        Assert.Contains("is not signed by its own key", await Refusal(() => Trust(successor.Cross, _old, WithKeyOf(successor.Certificate))), StringComparison.Ordinal);
        Assert.Equal(_old + "\n", _first.Files.Read(KeyPaths.EtcdAuthority));
    }

    /// <summary>What arrives is checked, although only control plane machines can seal it.</summary>
    [Fact]
    public async Task Successor_is_kept_only_as_one_certificate_with_its_own_key()
    {
        using var foreign = Foreign();
        var successor = await Prepare();
        var (kept, key) = (_second.Files.Read(TrustStore.PathOf(Authority.Etcd)), new TrustStore(_first.Files).Next(Authority.Etcd)!.Key);
        var extra = foreign.CertificatePem;

        Assert.Contains("must be exactly one certificate", await Refusal(() => Receive(successor with { Certificate = successor.Certificate + extra }, key)), StringComparison.Ordinal);
        Assert.Contains("must be exactly one certificate", await Refusal(() => Receive(successor with { Cross = successor.Cross + extra }, key)), StringComparison.Ordinal);
        Assert.Contains("does not fit", await Refusal(() => Receive(successor, foreign.ExportKeyPem())), StringComparison.Ordinal);
        await Receive(successor with { Certificate = "a comment\n" + successor.Certificate }, key + extra);

        Assert.Equal(kept, _second.Files.Read(TrustStore.PathOf(Authority.Etcd)));
    }

    /// <summary>Readers of PEM disagree about odd texts, so openssl says whom the file lets in.</summary>
    [Fact]
    public async Task However_a_foreign_authority_is_wrapped_openssl_never_trusts_it()
    {
        var openssl = RealPrograms.Require("openssl").Path;
        using var foreign = Foreign();
        var successor = await Prepare();
        var (random, accepted) = (new Random(46), 0);
        var (leaf, trusted) = (_first.Files.Locate("/leaf.pem"), _first.Files.Locate(KeyPaths.EtcdAuthority));
        await File.WriteAllTextAsync(leaf, await Sign(Authority.Etcd), Ct);
        _first.Write("/foreign.pem", foreign.CertificatePem);
        for (var round = 0; round < 300; round++)
        {
            var order = new TrustOrder(Authority.Etcd, [Wrapped(_old), Wrapped(successor.Certificate)], Wrapped(successor.Cross));
            if (await Record.ExceptionAsync(() => _c0.Ask(Verbs.Trust, order, Ct)) is { } refusal)
            {
                Assert.IsType<HostException>(refusal);
                continue;
            }

            accepted++;
            Assert.NotNull(await Command.Complaint(openssl, ["verify", "-CAfile", trusted, _first.Files.Locate("/foreign.pem")], Ct));
            Assert.Null(await Command.Complaint(openssl, ["verify", "-CAfile", trusted, leaf], Ct));
            Assert.Equal(_old + "\n" + successor.Certificate, _first.Files.Read(KeyPaths.EtcdAuthority));
        }

        Assert.InRange(accepted, 20, 280);

        string Wrapped(string pem) => random.GetItems(Wrappings(pem.TrimEnd(), foreign.CertificatePem), 1)[0];
    }

    [Fact]
    public async Task Steps_in_the_wrong_order_are_refused()
    {
        var successor = await Prepare();

        Assert.Contains("does not trust CA", await Refusal(() => Switch(successor)), StringComparison.Ordinal);
        Assert.Contains("let it sign with another one first", await Refusal(() => Trust(successor.Cross, successor.Certificate)), StringComparison.Ordinal);
        Assert.Contains("has no key of CA", await Refusal(() => _c0.Ask(Verbs.SwitchAuthority, new AuthoritySwitch(Authority.Etcd, "x"), Ct)), StringComparison.Ordinal);
    }

    /// <summary>kube-controller-manager wants one certificate in the file that it signs with.</summary>
    [Fact]
    public async Task Certificate_that_signs_is_alone_in_a_file_of_its_own()
    {
        var successor = await _c0.Ask(Verbs.PrepareAuthority, Authority.Cluster, Ct);
        var old = _first.Files.Read(KeyPaths.ClusterAuthority)!;
        await _c0.Ask(Verbs.Trust, new TrustOrder(Authority.Cluster, [old, successor.Certificate], successor.Cross), Ct);
        Assert.Equal(old, _first.Files.Read(KeyPaths.SigningCertificate));

        await _c0.Ask(Verbs.SwitchAuthority, new AuthoritySwitch(Authority.Cluster, AuthorityId.Of(successor.Certificate)), Ct);

        Assert.Equal(successor.Certificate, _first.Files.Read(KeyPaths.SigningCertificate));
        Assert.Equal(successor.Certificate + old, _first.Files.Read(KeyPaths.ClusterAuthority));
    }

    public async ValueTask DisposeAsync()
    {
        await _c0.DisposeAsync();
        await _c1.DisposeAsync();
        _first.Dispose();
        _second.Dispose();
    }

    private static CertificateAuthority Foreign() => CertificateAuthority.Create("foreign", DateTimeOffset.UtcNow, TimeSpan.FromDays(9));

    /// <summary>Harmless spellings of a certificate, and ways to bring another one along.</summary>
    private static string[] Wrappings(string pem, string other) =>
    [
        pem,
        pem + "\n\n",
        pem.ReplaceLineEndings("\r\n"),
        "subject=CN = prod\n" + pem,
        pem + "\n# the end",
        "\uFEFF" + pem,
        pem + "\n" + other,
        other + "\n" + pem,
        pem + other,
        pem + "\n" + other.Replace("CERTIFICATE", "TRUSTED CERTIFICATE", StringComparison.Ordinal),
        pem + "\n" + other.Replace("CERTIFICATE", "X509 CERTIFICATE", StringComparison.Ordinal),
        pem + "\n" + other.Replace("BEGIN CERTIFICATE-----", "BEGIN CERTIFICATE-----\nComment: x\n", StringComparison.Ordinal),
        PemEncoding.WriteString("CERTIFICATE", [.. Der(pem), .. Der(other)]),
    ];

    private static byte[] Der(string pem) => Convert.FromBase64String(pem[PemEncoding.Find(pem).Base64Data]);

    /// <summary>An expired certificate with the name and the public key of another one, signed with a key that nobody knows.</summary>
    private static string WithKeyOf(string pem)
    {
        using var real = X509Certificate2.CreateFromPem(pem);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(real.SubjectName, real.PublicKey, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var begin = DateTimeOffset.UnixEpoch;
        using var forged = request.Create(real.SubjectName, X509SignatureGenerator.CreateForECDsa(key), begin, begin.AddDays(1), [1]);
        return forged.ExportCertificatePem();
    }

    private async Task Receive(Successor successor, string key)
    {
        using var receiver = X509Certificate2.CreateFromPem(_second.Files.Read(KeyPaths.Agent));
        var content = JsonSerializer.SerializeToUtf8Bytes(new KeyedSuccessor(successor, key), HostsJson.Default.KeyedSuccessor);
        await _c1.Ask(Verbs.ReceiveAuthority, new ControlPlaneSeal(_first.Files).Seal(AuthorityChange.SealPurpose, content, receiver), Ct);
    }

    private async Task<Successor> Prepare()
    {
        var successor = await _c0.Ask(Verbs.PrepareAuthority, Authority.Etcd, Ct);
        var sealedKeys = await _c0.Ask(Verbs.ShareAuthority, new AuthorityReceiver(Authority.Etcd, _second.Files.Read("/var/lib/daytwo/agent.pem")!), Ct);
        Assert.Equal(successor, await _c1.Ask(Verbs.ReceiveAuthority, sealedKeys, Ct));
        return successor;
    }

    private async Task Trust(string? cross, params string[] certificates)
    {
        await _c0.Ask(Verbs.Trust, new TrustOrder(Authority.Etcd, certificates, cross), Ct);
        await _c1.Ask(Verbs.Trust, new TrustOrder(Authority.Etcd, certificates, cross), Ct);
    }

    private async Task Switch(Successor successor)
    {
        var order = new AuthoritySwitch(Authority.Etcd, AuthorityId.Of(successor.Certificate));
        await _c0.Ask(Verbs.SwitchAuthority, order, Ct);
        await _c1.Ask(Verbs.SwitchAuthority, order, Ct);
    }

    private async Task<string> Sign(Authority authority, string? request = null)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        request ??= new CertificateProfile { CommonName = "c0", Server = true }.Request(key);
        return (await _c0.Ask(Verbs.Sign, [new SigningRequest("a", authority, request)], Ct))["a"];
    }

    /// <summary>Whether someone who trusts one authority trusts a certificate with what comes with it.</summary>
    private static bool IsTrusted(string pem, string authority)
    {
        var certificates = new X509Certificate2Collection();
        certificates.ImportFromPem(pem);
        using var root = X509Certificate2.CreateFromPem(authority);
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(root);
        chain.ChainPolicy.ExtraStore.AddRange(certificates);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        return chain.Build(certificates[0]);
    }

    private static async Task<string> Refusal(Func<Task> work) => (await Assert.ThrowsAsync<HostException>(work)).Message;
}
