using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Keys;
using Daytwo.Agent.Procedures.Authorities;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Authorities;
using Daytwo.AgentApi.Keys;
using Daytwo.AgentApi.State;
using Daytwo.Pki.Issuing;
using Daytwo.Unit.Tests.Machines.Support;
using static Daytwo.Unit.Tests.Machines.Support.HandBuiltMachine;

namespace Daytwo.Unit.Tests.Machines.Authorities;

/// <summary>Single steps of the replacement of a CA, on a machine that Daytwo has built.</summary>
public sealed class AuthorityStepTests : IDisposable
{
    private const string Trusted = KeyPaths.ClusterAuthority, Key = "/etc/kubernetes/pki/ca.key";

    private readonly HandBuiltMachine _machine = new();

    public AuthorityStepTests()
    {
        _machine.SetUp("kube-apiserver");
        _machine.Profile = _machine.Profile with { Adopted = false };
        _machine.WriteAuthority("/etc/kubernetes/pki/ca");
    }

    private AuthorityChange Change => new(_machine.Machine);

    private string Old => _machine.Authority.CertificatePem + "\n";

    public void Dispose() => _machine.Dispose();

    [Theory]
    [InlineData(Authority.Cluster, "prod CA 9", "prod CA 10"), InlineData(Authority.Cluster, "7", "7 2")]
    [InlineData(Authority.Etcd, "ETCD", "ETCD 2"), InlineData(Authority.FrontProxy, "Proxy CA", "Proxy CA 2")]
    public void Successor_has_the_next_name_and_ten_years(Authority authority, string name, string expected)
    {
        using var present = NewAuthority(name);
        _machine.WriteAuthority(Path.ChangeExtension(KeyPaths.Of(authority), null), present);

        using var next = X509Certificate2.CreateFromPem(Change.Prepare(authority).Certificate);

        Assert.Equal(("CN=" + expected, Now.AddDays(3650).UtcDateTime), (next.Subject, next.NotAfter.ToUniversalTime()));
    }

    [Theory]
    [InlineData(null, 1, ""), InlineData(1, 1, ""), InlineData(0, 1, "pathlen:0"), InlineData(null, 0, "CN=a")]
    [InlineData(null, -1, "CN=a")]
    public void Authority_vouches_only_while_it_is_valid_and_may_sign_another(int? pathLength, int secondsLeft, string objection)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=a", key, HashAlgorithmName.SHA256);
        using var plain = request.CreateSelfSigned(Now.AddDays(-1), Now.AddDays(1));
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, pathLength is not null, pathLength ?? 0, true));
        using var certificate = request.CreateSelfSigned(Now.AddDays(-1), Now.AddSeconds(secondsLeft));

        Findings.Name(objection, [AuthorityChecks.ObjectionToVouching(certificate.ExportCertificatePem(), Now)]);
        Assert.Null(AuthorityChecks.ObjectionToVouching(plain.ExportCertificatePem(), Now));
    }

    [Fact]
    public void Intermediate_authority_does_not_vouch()
    {
        using var intermediate = NewAuthority("intermediate");

        Findings.Name("CN=Kubernetes", [AuthorityChecks.ObjectionToVouching(_machine.Authority.CrossSign(intermediate, Now), Now)]);
    }

    [Fact]
    public async Task Worker_makes_and_shares_no_successor_and_never_trusts_nobody()
    {
        _machine.Files.Delete(Key);
        _machine.Issue("/agent");

        Assert.Contains(Key, Assert.Throws<HostException>(() => Change.Prepare(Authority.Cluster)).Message, StringComparison.Ordinal);
        Assert.Throws<HostException>(() => Change.Share(Authority.Cluster, _machine.Files.Read("/agent.crt")!));
        await Assert.ThrowsAsync<HostException>(() => Trust(null));
        Assert.Equal(Old, _machine.Files.Read(Trusted));
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public async Task Cross_certificate_of_the_agent_serves_where_the_order_has_none(bool isInOrder)
    {
        using var other = NewAuthority("other");
        var next = Change.Prepare(Authority.Cluster);
        _machine.Issue("/agent");
        var own = isInOrder ? _machine.Authority.CrossSign(other, Now) : next.Cross;
        _machine.Write(KeyPaths.Agent, _machine.Files.Read("/agent.crt") + own);

        await Trust(isInOrder ? next.Cross : null, next.Certificate, Old, next.Certificate);

        Assert.Equal(Old + next.Certificate, _machine.Files.Read(Trusted));
    }

    /// <summary>Each number is a CA with the day of its start; b began with 2.</summary>
    [Theory]
    [InlineData("1 2", "1 2", false), InlineData("1 2", "1", false), InlineData("1 2", "2", true), InlineData("2 b", "2", true)]
    [InlineData("1 2 3", "1 3", true), InlineData("1 2 3", "2", true), InlineData("2", "2 1", true)]
    public async Task Broken_service_stops_a_step_forward_but_neither_a_repetition_nor_the_way_back(string before, string after, bool stops)
    {
        using CertificateAuthority one = NewAuthority("1", -3), two = NewAuthority("2", -2), twin = NewAuthority("b", -2);
        using var three = NewAuthority("3", -1);
        string[] Pems(string names) =>
            [.. names.Split(' ').Select(name => new[] { one, two, twin, three }.Single(ca => ca.CommonName == name).CertificatePem + "\n")];
        _machine.Files.Delete(Key);
        _machine.Write(Trusted, string.Concat(Pems(before)));
        _machine.Test.Services.Faults = _ => _machine.Calls == "" ? "broken" : null;

        await Findings.Refusal(stops ? "broken" : "", () => Trust(two.CrossSign(one, Now), Pems(after)));

        Assert.Equal(string.Concat(Pems(stops ? before : after)), _machine.Files.Read(Trusted));
        Assert.Equal(stops || before == after ? "" : "restart kube-apiserver", _machine.Calls);
    }

    [Fact]
    public async Task Repetition_writes_nothing_and_keeps_the_successor()
    {
        var next = Change.Prepare(Authority.Cluster);
        File.SetLastWriteTimeUtc(_machine.Files.Locate(Trusted), DateTime.UnixEpoch);

        await Trust(null, Old);

        Assert.Equal(DateTime.UnixEpoch, File.GetLastWriteTimeUtc(_machine.Files.Locate(Trusted)));
        Assert.Equal(next, Change.Prepare(Authority.Cluster));
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public async Task Interrupted_writing_is_finished_before_a_step_is_judged(bool switches)
    {
        var next = Change.Prepare(Authority.Cluster);
        _machine.Write(MachineFiles.Own + "cluster-keys.json", new JsonObject { [Trusted] = Old + next.Certificate }.ToJsonString());

        if (switches)
        {
            Change.Switch(Authority.Cluster, AuthorityId.Of(next.Certificate));
        }
        else
        {
            await Trust(null, Old, next.Certificate);
        }

        Assert.Equal(switches ? next.Certificate + Old : Old + next.Certificate, _machine.Files.Read(Trusted));
    }

    [Fact]
    public async Task Control_plane_in_static_pods_gets_no_other_authority()
    {
        using var next = NewAuthority("next");
        _machine.Profile = _machine.Profile with { Adopted = true };
        _machine.SetUpEtcdPod();
        _machine.Write(TrustStore.NoteOf(Authority.Cluster), Old);

        await Findings.Refusal("static pods", () => Task.FromResult(Change.Prepare(Authority.Cluster)));
        await Findings.Refusal("static pods", () => Trust(_machine.Authority.CrossSign(next, Now), Old, next.CertificatePem));
    }

    [Theory]
    [InlineData(true, true, false, ""), InlineData(false, true, false, "CA "), InlineData(true, false, false, "CA ")]
    [InlineData(true, true, true, "ECDSA")]
    public async Task New_authority_needs_the_certificate_of_a_CA_from_one_trusted_signer(
        bool isCrossOfCa, bool isTrusted, bool isRsa, string refusal)
    {
        using var other = NewAuthority("other");
        using var rsa = RSA.Create(1024);
        using var ecdsa = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = isRsa
            ? new CertificateRequest("CN=next", rsa, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            : new CertificateRequest("CN=next", ecdsa, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(isCrossOfCa, false, 0, true));
        using var next = request.CreateSelfSigned(Now, Now.AddDays(1));
        using var signer = X509Certificate2.CreateFromPem(Old, _machine.Authority.ExportKeyPem());
        using var key = signer.GetECDsaPrivateKey()!;
        using var cross = request.Create(signer.SubjectName, X509SignatureGenerator.CreateForECDsa(key), Now, Now.AddDays(1), [1]);
        var order = new TrustOrder(Authority.Cluster, [next.ExportCertificatePem()], cross.ExportCertificatePem());
        string[] trusted = isTrusted ? [other.CertificatePem, Old] : [other.CertificatePem];

        await Findings.Refusal(refusal, () => Task.FromResult(OfferedAuthority.ToTrust(order, trusted)));
    }

    [Fact]
    public async Task Item_that_is_a_key_or_has_a_damaged_block_is_refused()
    {
        await Findings.Refusal("certificates[1]", () => Trust(null, Old, _machine.Authority.ExportKeyPem()));
        await Findings.Refusal("certificates[0]", () => Trust(null, Old + "-----BEGIN CERTIFICATE-----\nAAAA\n"));
    }

    private Task Trust(string? cross, params string[] certificates) =>
        Change.Trust(new TrustOrder(Authority.Cluster, certificates, cross), _ => { }, default);
}
