using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.CertRotations;

namespace Daytwo.Unit.Tests.Operator.CertRotations;

public sealed class LeafPlanTests
{
    private static readonly DateTimeOffset Begin = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly HostCertificate Usual = new()
    {
        Path = "/pki/api.pem",
        Subject = "CN=api",
        Issuer = "CN=ca",
        SignedBy = "1",
        ValidFrom = Begin,
        ExpiresAt = Begin.AddDays(100),
        Renewable = true,
    };

    [Theory]
    [InlineData(false, "CN=ca", "its key is unknown")]
    [InlineData(true, "CN=company", "Daytwo does not sign as 'CN=company'")]
    [InlineData(false, "CN=c0-ca@1767225600", "its kubelet made it")]
    public void What_is_due_and_cannot_be_renewed_is_a_fault_and_holds_up_no_other(bool renewable, string issuer, string why)
    {
        var other = Usual with { Path = "/pki/x.pem", Issuer = issuer, SignedBy = null, Renewable = renewable, ExpiresAt = Begin.AddDays(50) };

        var (early, late) = (Plan(Begin.AddDays(1), null, Usual, other), Plan(Begin.AddDays(70), null, Usual, other));

        Assert.Equal((null, Begin.AddDays(33)), (early.Fault, early.WakeAt));
        Assert.StartsWith("/pki/x.pem of c0 is due and cannot be renewed: " + why, late.Fault?.Message, StringComparison.Ordinal);
        Assert.Equal([Usual.Path], Assert.Single(late.Orders).Spec.Renew!.Certificates);
        Assert.Equal(2, late.Status.Due);
    }

    [Fact]
    public void Authorities_keys_of_tokens_and_what_renews_itself_are_no_fault()
    {
        var left = Usual with { Renewable = false };

        var plan = Plan(
            Begin.AddDays(70),
            null,
            Usual,
            left with { Path = "/pki/ca.pem", Subject = "CN=ca" },
            left with { Path = "/pki/tokens.pem" },
            left with { Path = "/var/lib/daytwo/agent.pem" },
            left with { Path = "/pki/kubelet.pem", SelfRenewing = true });

        Assert.Equal((null, 1), (plan.Fault, plan.Status.Due));
    }

    [Fact]
    public void Certificate_without_a_key_is_due_on_a_machine_whose_program_reports_no_flags()
    {
        var host = RotationScenes.Machine("c0", new() { Certificates = [Usual with { Renewable = false }], Programs = [new()] });

        Assert.Equal(1, LeafPlan.Of(RotationScenes.Seen(new(), new(), host), Begin.AddDays(70)).Status.Due);
    }

    [Theory]
    [InlineData("", 1, 1), InlineData("", 16, 1), InlineData("", 18, 1), InlineData("", 20, 1), InlineData("0DA2", 16, 0)]
    public void Only_certificates_of_Daytwo_begin_before_they_were_issued(string mark, int serialBytes, int due)
    {
        var certificate = Usual with { SerialNumber = mark + new string('7', serialBytes * 2) };

        Assert.Equal(due, Plan(Begin.AddMinutes(6), Begin.AddMinutes(1), certificate).Status.Due);
    }

    [Fact]
    public async Task Certificates_of_a_Host_that_cannot_be_read_are_unknown_and_others_are_renewed()
    {
        var readable = new Host { Metadata = new ObjectMeta { Name = "c0" }, Status = new HostStatus { Certificates = [Usual] } };
        var unreadable = await Unreadable.Of(Kinds.Hosts, """{"metadata": {"name": "w1"}, "status": {"role": "Toaster"}}""");
        var seen = new RotationSeen(new CertRotation(), [readable, unreadable], null, false);

        Assert.StartsWith("Certificates are unknown: the Host w1", LeafPlan.Of(seen, Begin).Fault?.Message, StringComparison.Ordinal);
        Assert.Equal([Usual.Path], Assert.Single(LeafPlan.Of(seen, Begin.AddDays(70)).Orders).Spec.Renew!.Certificates);
    }

    private static RotationPlan Plan(DateTimeOffset now, DateTimeOffset? issuedBefore, params HostCertificate[] certificates)
    {
        var flags = new Dictionary<string, string> { ["service-account-key-file"] = "/pki/tokens.pem" };
        var host = new Host
        {
            Metadata = new ObjectMeta { Name = "c0" },
            Status = new HostStatus { Certificates = certificates, Programs = [new HostProgram { Name = "kube-apiserver", Flags = flags }] },
        };
        var rotation = new CertRotation { Spec = new CertRotationSpec { RenewIssuedBefore = issuedBefore } };
        return LeafPlan.Of(new RotationSeen(rotation, [host], null, false), now);
    }
}
