using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Daytwo.AgentApi.Joining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.CertificateRequests;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Operator.CertificateRequests;

/// <summary>A stolen certificate of one machine must never become another one, or an administrator.</summary>
public sealed class CertificateRequestDecisionsTests
{
    private const string ClientUse = "1.3.6.1.5.5.7.3.2";
    private const string ServerUse = "1.3.6.1.5.5.7.3.1";

    private static readonly CertificateProfile Own = new() { CommonName = "daytwo:host:w1", Organizations = ["daytwo:hosts"], Client = true };

    private static readonly CertificateProfile Server =
        new() { CommonName = "w1", DnsNames = ["w1"], Addresses = ["10.240.0.21"], Server = true };

    private static readonly CertificateProfile Kubelet = new() { CommonName = "system:node:w1", Organizations = ["system:nodes"], Client = true };

    private static readonly RecordedCluster Cluster = new()
    {
        Balancer = new RecordedMachine("lb", "10.240.0.5"),
        Controllers = [new RecordedMachine("c0", "10.240.0.10")],
        Workers = [new RecordedMachine("w1", "10.240.0.21"), new RecordedMachine("w2", "10.240.0.22")],
        Network = new RecordedNetwork("10.200.0.0/16", "10.32.0.0/24", null),
    };

    private static readonly MachineStanding Renewing = new() { Cluster = Cluster, HasHost = true, HasNode = true, IsRenewing = true };

    [Fact]
    public void Machine_gets_the_certificates_of_its_agent_kubelet_and_proxy()
    {
        CertificateProfile[] wanted =
        [
            Own, Server, Kubelet, Kubelet with { Server = true, DnsNames = ["w1"], Addresses = ["10.240.0.21", "127.0.0.1"] },
            new CertificateProfile { CommonName = "system:kube-proxy", Client = true },
            new CertificateProfile { CommonName = "system:kube-proxy", Client = true, Server = true },
        ];

        Assert.All(wanted, profile => Assert.Equal("Approved", Judge(profile)?.Type));
    }

    [Fact]
    public void Machine_gets_no_certificate_of_another_user()
    {
        CertificateProfile[] forged =
        [
            Own with { CommonName = "daytwo:host:c0" }, Own with { Organizations = ["daytwo:hosts", "system:masters"] },
            Own with { Organizations = ["daytwo:hosts", "daytwo:controllers"] }, Own with { Organizations = [] },
            Kubelet with { CommonName = "system:node:w2" }, Kubelet with { Organizations = ["system:nodes", "system:masters"] },
            new CertificateProfile { CommonName = "w1", Client = true }, new CertificateProfile { CommonName = "system:kube-scheduler", Client = true },
            new CertificateProfile { CommonName = "system:kube-proxy", Organizations = ["system:masters"], Client = true },
            new CertificateProfile { CommonName = "w1" },
        ];

        Assert.All(forged, profile => Assert.Equal("Denied", Judge(profile)?.Type));
        Assert.Equal(
            "w1 does not get a certificate for 'O=system:nodes, CN=system:node:w2': only for its agent, kubelet and kube-proxy",
            Judge(Kubelet with { CommonName = "system:node:w2" })?.Message);
    }

    [Theory]
    [InlineData("kubernetes.default.svc", "10.240.0.21")]
    [InlineData("lb", "10.240.0.21")]
    [InlineData("w1", "10.240.0.5")]
    [InlineData("w2", "10.240.0.21")]
    [InlineData("w1", "10.240.0.22")]
    [InlineData("w1", "10.32.0.1")]
    public void Machine_gets_no_certificate_for_names_of_others(string name, string address)
    {
        var verdict = Judge(Server with { DnsNames = [name], Addresses = [address] });

        Assert.Equal("Denied", verdict?.Type);
        Assert.Contains("does not belong to w1 alone", verdict?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Agent_that_nobody_told_to_renew_gets_its_own_certificate_only()
    {
        var idle = Renewing with { IsRenewing = false };

        Assert.Equal("Approved", Judge(Spec(Request(Own)), standing: idle)?.Type);
        Assert.Equal("Denied", Judge(Spec(Request(Kubelet)), standing: idle)?.Type);
        Assert.Equal("Denied", Judge(Spec(Request(Own)), standing: idle with { HasHost = false })?.Type);
    }

    /// <summary>Go reads every value of such a part, and others only the first.</summary>
    [Fact]
    public void Subject_that_could_be_read_in_two_ways_is_denied()
    {
        var writer = new System.Formats.Asn1.AsnWriter(System.Formats.Asn1.AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            using (writer.PushSetOf())
            {
                Write(writer, "2.5.4.3", "system:node:w1");
            }

            using (writer.PushSetOf())
            {
                Write(writer, "2.5.4.10", "system:nodes");
            }

            using (writer.PushSetOf())
            {
                Write(writer, "2.5.4.10", "system:masters");
                Write(writer, "2.5.4.11", "x");
            }
        }

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(new X500DistinguishedName(writer.Encode()), key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(ClientUse)], false));

        Assert.Equal("Denied", Judge(Spec(request.CreateSigningRequestPem()))?.Type);

        static void Write(System.Formats.Asn1.AsnWriter writer, string type, string value)
        {
            using (writer.PushSequence())
            {
                writer.WriteObjectIdentifier(type);
                writer.WriteCharacterString(System.Formats.Asn1.UniversalTagNumber.UTF8String, value);
            }
        }
    }

    [Fact]
    public void Unreadable_request_is_denied() => Assert.Equal("Denied", Judge(Spec("hello"))?.Type);

    [Fact]
    public void Requests_of_others_are_not_judged()
    {
        var spec = Spec(Request(Own));

        Assert.Null(Judge(spec with { Username = "jane" }));
        Assert.Null(Judge(spec with { Groups = ["system:authenticated"] }));
        Assert.Null(Judge(spec with { SignerName = "kubernetes.io/kube-apiserver-client" }));
    }

    [Fact]
    public void Kubelet_gets_what_it_asks_for_itself_where_someone_wants_that()
    {
        var spec = Spec(Request(Kubelet with { Client = false, Server = true, DnsNames = ["w1"], Addresses = ["10.240.0.21"] })) with
        {
            SignerName = "kubernetes.io/kubelet-serving",
            Usages = ["digital signature", "server auth"],
            Username = "system:node:w1",
            Groups = ["system:nodes", "system:authenticated"],
        };

        Assert.Equal("Approved", Judge(spec, kubelets: true)?.Type);
        Assert.Equal("Denied", Judge(spec with { Username = "system:node:w2" }, kubelets: true)?.Type);
        Assert.Null(Judge(spec));
    }

    [Theory]
    [InlineData("system:node:w1", "system:nodes", "server auth", "Approved"), InlineData("w1", "system:nodes", "server auth", null)]
    [InlineData("system:node:w1", "others", "server auth", null), InlineData("system:node:w1", "system:nodes", "signing", "Denied")]
    public void Kubelet_is_known_by_name_and_group_and_says_its_use_in_the_api(string user, string group, string use, string? verdict)
    {
        var spec = Spec(Request(Kubelet with { Client = false, Server = true, DnsNames = ["w1"] })) with
        {
            SignerName = "kubernetes.io/kubelet-serving",
            Usages = [use],
            Username = user,
            Groups = [group],
        };

        Assert.Equal(verdict, Judge(spec, kubelets: true)?.Type);
    }

    /// <summary>Kubernetes itself approves them. Whoever stole the operator's token would be any Node with the right to.</summary>
    [Fact]
    public void Certificate_by_which_a_kubelet_logs_in_is_not_judged()
    {
        var spec = Spec(Request(Kubelet)) with
        {
            SignerName = "kubernetes.io/kube-apiserver-client-kubelet",
            Username = "system:node:w1",
            Groups = ["system:nodes", "system:authenticated"],
        };

        Assert.Null(Judge(spec, kubelets: true));
    }

    /// <summary>Nobody but an administrator can say which names a machine has.</summary>
    [Fact]
    public void Request_with_names_waits_until_the_machine_is_described()
    {
        var seen = Seen(Spec(Request(Server)), false, Renewing with { Cluster = null });

        var waiting = CertificateRequestDecisions.Decide(seen, DateTimeOffset.UnixEpoch);
        var described = CertificateRequestDecisions.Decide(seen with { Standing = Renewing }, DateTimeOffset.UnixEpoch);

        Assert.Equal((null, DateTimeOffset.UnixEpoch.AddSeconds(15)), (waiting.Status, waiting.WakeAt));
        Assert.Contains("run 'daytwo install --spec cluster.yaml'", Assert.Single(waiting.Events).Note, StringComparison.Ordinal);
        Assert.Equal("Approved", described.Status?.Type);
    }

    private static Condition? Judge(CertificateProfile profile) => Judge(Spec(Request(profile)));

    private static Condition? Judge(CertificateSigningRequestSpec spec, bool kubelets = false, MachineStanding? standing = null) =>
        CertificateRequestDecisions.Decide(Seen(spec, kubelets, standing ?? Renewing), DateTimeOffset.UnixEpoch).Status;

    private static RequestSeen Seen(CertificateSigningRequestSpec spec, bool kubelets, MachineStanding standing) =>
        new(new CertificateSigningRequest { Spec = spec }, kubelets) { Standing = standing };

    private static string Request(CertificateProfile profile)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return profile.Request(key);
    }

    private static CertificateSigningRequestSpec Spec(string request) => new()
    {
        Request = Encoding.ASCII.GetBytes(request),
        SignerName = "daytwo.dev/cluster",
        Usages = ["client auth"],
        Username = "daytwo:host:w1",
        Groups = ["daytwo:hosts", "system:authenticated"],
    };
}
