using System.Security.Cryptography;
using System.Text;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.CertificateRequests;
using Daytwo.Pki.Issuing;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.CertificateRequests;

/// <summary>The token of a new machine may have been read by others. It must make nothing but that one machine.</summary>
public sealed class JoiningMachineTests
{
    private const string User = "system:serviceaccount:daytwo-joining:";

    private static readonly CertificateProfile Agent = new() { CommonName = "daytwo:host:pool-1", Organizations = ["daytwo:hosts"], Client = true };
    private static readonly CertificateProfile Kubelet = new() { CommonName = "system:node:pool-1", Organizations = ["system:nodes"], Client = true };

    private static readonly CertificateProfile Server =
        new() { CommonName = "pool-1", DnsNames = ["pool-1"], Addresses = ["10.0.0.7"], Server = true };

    private static readonly NodeClaim Claim = new()
    {
        Metadata = new ObjectMeta { Name = "pool-1", CreationTimestamp = DateTimeOffset.UnixEpoch },
        Status = new NodeClaimStatus { InstanceID = "i-1", Address = "10.0.0.7" },
    };

    private static readonly NodeClaim Ending =
        Claim with { Metadata = Claim.Metadata with { DeletionTimestamp = DateTimeOffset.UnixEpoch } };

    private static readonly RecordedCluster Cluster = new()
    {
        Balancer = new RecordedMachine("lb", "10.0.0.5"),
        Controllers = [new RecordedMachine("c0", "10.0.0.8")],
        Network = new RecordedNetwork("10.200.0.0/16", "10.32.0.0/24", null),
    };

    [Fact]
    public void Machine_gets_the_certificates_of_a_worker()
    {
        CertificateProfile[] wanted = [Agent, Kubelet, Server, new() { CommonName = "system:kube-proxy", Client = true }];

        Assert.All(wanted, profile => Assert.Equal("Approved", Judge(profile, Claim)?.Type));
    }

    [Fact]
    public void Machine_becomes_no_other_one()
    {
        CertificateProfile[] forged =
        [
            Agent with { CommonName = "daytwo:host:c0" }, Agent with { Organizations = ["daytwo:hosts", "daytwo:controllers"] },
            Kubelet with { CommonName = "system:node:pool-2" }, Server with { DnsNames = ["kubernetes"] }, Server with { Addresses = ["10.0.0.8"] },
            new() { CommonName = User + "pool-1", Organizations = ["system:serviceaccounts:daytwo-joining"], Client = true },
        ];

        Assert.All(forged, profile => Assert.Equal("Denied", Judge(profile, Claim)?.Type));
    }

    [Fact]
    public void Nobody_joins_who_is_not_expected()
    {
        Assert.Equal("no machine is expected under the name pool-1", Judge(Agent, null)?.Message);
        Assert.Equal("Denied", Judge(Agent, Ending)?.Type);
    }

    [Fact]
    public void Second_key_for_a_certificate_is_denied_and_the_first_one_may_ask_again()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var first = Request(Agent.Request(key));

        Assert.Equal("Approved", Judge(first, Claim, first)?.Type);
        Assert.StartsWith("pool-1 has this certificate with another key", Judge(Agent, Claim, first)?.Message, StringComparison.Ordinal);
        Assert.Equal("Approved", Judge(Kubelet, Claim, first)?.Type);
    }

    /// <summary>One of the two has certificates already, and may be the thief.</summary>
    [Fact]
    public void Machine_whose_token_two_have_used_ends()
    {
        var first = Request(Agent);
        var second = Request(Agent);
        var denied = second with { Status = new CertificateSigningRequestStatus { Conditions = [Judge(second, Claim, first)!] } };
        var later = Claim with { Metadata = Claim.Metadata with { CreationTimestamp = DateTimeOffset.UnixEpoch.AddHours(1) } };

        var decision = Decide(Claim);

        Assert.Equal(new RequestEffect.EndMachine(Claim), decision.Effect);
        Assert.Contains("someone else knows its token, so its instance i-1 is terminated", Assert.Single(decision.Events).Note, StringComparison.Ordinal);
        // Another machine may have its name since, or it is ending.
        Assert.All([later, Ending, null], claim => Assert.Null(Decide(claim).Effect));

        Decision<Condition?, RequestEffect> Decide(NodeClaim? claim) =>
            CertificateRequestDecisions.Decide(Seen(denied, claim, first), DateTimeOffset.UnixEpoch);
    }

    [Fact]
    public void Machine_that_is_faster_than_the_answer_of_the_cloud_waits()
    {
        var unknown = Claim with { Status = new NodeClaimStatus() };

        var decision = CertificateRequestDecisions.Decide(Seen(Request(Agent), unknown), DateTimeOffset.UnixEpoch);

        Assert.Equal((null, DateTimeOffset.UnixEpoch.AddSeconds(1)), (decision.Status, decision.WakeAt));
    }

    /// <param name="claimed">Seconds after the request.</param>
    [Theory]
    [InlineData("Denied", "SecondKey", 0, false, true), InlineData("Denied", "SecondKey", 1, false, false)]
    [InlineData("Denied", "SecondKey", 0, true, false), InlineData("Denied", "NotItsOwn", 0, false, false)]
    [InlineData("Approved", "ItsOwn", 0, false, false)]
    public void Verdict_stands_and_only_a_second_key_ends_a_machine(string verdict, string reason, int claimed, bool hasFailed, bool ends)
    {
        var request = Request(Agent) with { Status = new() { Conditions = [new() { Type = verdict, Status = "True", Reason = reason }] } };
        var claim = Claim with
        {
            Metadata = Claim.Metadata with { CreationTimestamp = request.Metadata.CreationTimestamp!.Value.AddSeconds(claimed) },
            Status = Claim.Status with { Conditions = [new() { Type = "Failed", Status = hasFailed ? "True" : "False" }] },
        };

        var decision = CertificateRequestDecisions.Decide(Seen(request, claim), DateTimeOffset.UnixEpoch);

        Assert.Equal((ends, null, null), (decision.Effect is not null, decision.Status, decision.WakeAt));
    }

    [Fact]
    public void Request_to_another_signer_or_without_the_group_is_not_of_a_joining_machine()
    {
        var spec = Request(Agent).Spec;

        Assert.False(JoiningMachine.Asks(spec with { SignerName = "kubernetes.io/kube-apiserver-client" }));
        Assert.False(JoiningMachine.Asks(spec with { Groups = ["system:authenticated"] }));
    }

    private static Condition? Judge(CertificateProfile profile, NodeClaim? claim, params CertificateSigningRequest[] approved) =>
        Judge(Request(profile), claim, approved);

    private static Condition? Judge(CertificateSigningRequest request, NodeClaim? claim, params CertificateSigningRequest[] approved)
    {
        Assert.True(JoiningMachine.Asks(request.Spec));
        return CertificateRequestDecisions.Decide(Seen(request, claim, approved), DateTimeOffset.UnixEpoch).Status;
    }

    private static RequestSeen Seen(CertificateSigningRequest request, NodeClaim? claim, params CertificateSigningRequest[] approved)
    {
        var joining = new JoiningMachine(claim, approved);
        var claimed = joining.IsExpected ? new RecordedMachine("pool-1", claim!.Status.Address ?? "") : null;
        return new RequestSeen(request, false)
        {
            Joining = joining,
            Standing = new MachineStanding { Cluster = Cluster, Claimed = claimed },
        };
    }

    private static CertificateSigningRequest Request(CertificateProfile profile)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return Request(profile.Request(key));
    }

    private static CertificateSigningRequest Request(string pem) => new()
    {
        Metadata = new ObjectMeta { CreationTimestamp = DateTimeOffset.UnixEpoch.AddMinutes(1) },
        Spec = new CertificateSigningRequestSpec
        {
            Request = Encoding.ASCII.GetBytes(pem),
            SignerName = "daytwo.dev/cluster",
            Username = User + "pool-1",
            Groups = ["system:serviceaccounts", "system:serviceaccounts:daytwo-joining", "system:authenticated"],
        },
    };
}
