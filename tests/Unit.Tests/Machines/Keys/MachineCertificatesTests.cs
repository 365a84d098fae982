using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Daytwo.AgentApi.Joining;
using Daytwo.Pki;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Machines.Keys;

/// <summary>What the operator approves and controllers sign, each by what it knows itself.</summary>
public sealed class MachineCertificatesTests
{
    private const string Agent = "daytwo:host:w1";
    private const string Joining = "system:serviceaccount:daytwo-joining:w1";

    private static readonly CertificateProfile Own = new() { CommonName = Agent, Organizations = ["daytwo:hosts"], Client = true };
    private static readonly CertificateProfile Kubelet = new() { CommonName = "system:node:w1", Organizations = ["system:nodes"], Client = true };
    private static readonly CertificateProfile Proxy = new() { CommonName = "system:kube-proxy", Client = true };
    private static readonly CertificateProfile Server = new() { CommonName = "w1", DnsNames = ["w1"], Addresses = ["10.240.0.21"], Server = true };

    private static readonly RecordedCluster Cluster = new()
    {
        Balancer = new RecordedMachine("lb", "10.240.0.5"),
        Controllers = [new RecordedMachine("c0", "10.240.0.10")],
        Workers = [new RecordedMachine("w1", "10.240.0.21")],
        Network = new RecordedNetwork("10.200.0.0/16", "10.32.0.0/24", null),
    };

    private static readonly MachineStanding Renewing = new() { Cluster = Cluster, HasHost = true, HasNode = true, IsRenewing = true };

    [Fact]
    public void Machine_that_renews_gets_the_certificates_of_its_agent_kubelet_and_proxy() =>
        Assert.All([Own, Kubelet, Proxy, Server], profile => Assert.Equal(CertificateVerdict.Allowed, Judge(profile, Renewing)));

    [Fact]
    public void Agent_gets_only_its_own_certificate_without_an_order()
    {
        var idle = Renewing with { IsRenewing = false };

        Assert.Equal(CertificateFate.Allowed, Judge(Own, idle).Fate);
        Assert.All([Kubelet, Proxy, Server], profile => Assert.Contains("only while a HostTask renews", Denial(profile, idle), StringComparison.Ordinal));
    }

    /// <summary>Such as the balancer, which gets its tasks as every machine does.</summary>
    [Fact]
    public void Machine_without_a_node_gets_no_certificate_of_a_kubelet()
    {
        var balancer = Renewing with { HasNode = false };

        Assert.Equal(CertificateFate.Allowed, Judge(Own, balancer).Fate);
        Assert.All([Kubelet, Proxy, Server], profile => Assert.Equal("w1 has no Node, and gets certificates for its agent only", Denial(profile, balancer)));
    }

    [Fact]
    public void Machine_that_was_removed_gets_nothing()
    {
        var removed = Renewing with { HasHost = false };

        Assert.All([Own, Kubelet, Proxy, Server], profile => Assert.StartsWith("there is no Host w1: it was removed", Denial(profile, removed), StringComparison.Ordinal));
    }

    [Fact]
    public void Names_wait_until_someone_has_described_the_machine()
    {
        var unknown = Renewing with { Cluster = null };
        var other = Renewing with { Cluster = Cluster with { Workers = [] } };

        Assert.All([unknown, other], standing => Assert.Equal(CertificateFate.Undecided, Judge(Server, standing).Fate));
        Assert.All([Own, Kubelet, Proxy], profile => Assert.Equal(CertificateFate.Allowed, Judge(profile, unknown).Fate));
        Assert.Contains("'daytwo install --spec cluster.yaml'", Judge(Server, unknown).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Machine_joins_for_a_claim_and_under_a_new_name_only()
    {
        var claimed = new MachineStanding { Cluster = Cluster with { Workers = [] }, Claimed = new RecordedMachine("w1", "10.240.0.21") };

        Assert.All([Own, Kubelet, Proxy, Server], profile => Assert.Equal(CertificateVerdict.Allowed, Judge(profile, claimed, Joining)));
        Assert.Equal("no machine is expected under the name w1", Denial(Own, claimed with { Claimed = null }, Joining));
        Assert.All(
            [claimed with { HasHost = true }, claimed with { Cluster = Cluster }],
            known => Assert.StartsWith("there is a machine w1 already", Denial(Own, known, Joining), StringComparison.Ordinal));
    }

    /// <summary>Anybody may name an account like a machine, and whoever has stolen the operator's rights approves what it wants.</summary>
    [Theory]
    [InlineData("w1")]
    [InlineData("system:serviceaccount:team:w1")]
    [InlineData("daytwo:host:team:w1")]
    [InlineData("system:node:w1")]
    public void Nobody_else_gets_the_certificates_of_a_machine(string user) =>
        Assert.Equal($"{user} is not a machine of this cluster", Denial(Kubelet, Renewing, user));

    [Theory]
    [InlineData("mail")]
    [InlineData("uri")]
    public void Names_that_nobody_judges_are_refused(string kind)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("O=system:nodes, CN=system:node:w1", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("w1");
        if (kind == "mail")
        {
            names.AddEmailAddress("admin@example.com");
        }
        else
        {
            names.AddUri(new Uri("spiffe://cluster.local/ns/kube-system/sa/admin"));
        }

        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(KeyUses.Client)], false));

        var verdict = MachineCertificates.Judge(Agent, ["daytwo:hosts"], RequestedCertificate.Read(request.CreateSigningRequestPem()), Renewing);

        Assert.Equal(CertificateFate.Denied, verdict.Fate);
        Assert.Contains("neither DNS names nor IP addresses", verdict.Reason, StringComparison.Ordinal);
    }

    private static string Denial(CertificateProfile profile, MachineStanding standing, string user = Agent)
    {
        var (fate, reason) = Judge(profile, standing, user);
        Assert.Equal(CertificateFate.Denied, fate);
        return reason;
    }

    private static CertificateVerdict Judge(CertificateProfile profile, MachineStanding standing, string user = Agent)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        string[] groups = user == Joining ? ["system:serviceaccounts:daytwo-joining"] : ["daytwo:hosts", "system:nodes"];
        return MachineCertificates.Judge(user, groups, RequestedCertificate.Read(profile.Request(key)), standing);
    }
}
