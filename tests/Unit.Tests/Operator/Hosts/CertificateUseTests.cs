using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Hosts;

namespace Daytwo.Unit.Tests.Operator.Hosts;

public sealed class CertificateUseTests
{
    private static readonly DateTimeOffset Issued = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly HostCertificate Client = new()
    {
        Path = "/pki/kube-proxy.pem",
        Subject = "CN=system:kube-proxy",
        Fingerprint = "new",
        ValidFrom = Issued,
    };

    [Fact]
    public void Server_reports_it_itself() => Assert.Equal(
        (true, false), (Use(Client with { Served = true }, 60, "old"), Use(Client with { Served = false }, 60, "new")));

    [Fact]
    public void Client_is_in_the_audit_log_with_the_new_one() => Assert.True(Use(Client, 1, "old", "new"));

    /// <summary>Programs look for new files every five minutes, and what they did before is still in the log.</summary>
    [Fact]
    public void Client_that_goes_on_with_another_one_does_not_use_it()
    {
        Assert.Null(Use(Client, 20, "old"));
        Assert.False(Use(Client, 40, "old"));
    }

    [Fact]
    public void Nobody_knows_without_an_audit_log_or_when_another_machine_has_the_certificate()
    {
        Assert.Null(Use(Client, 60));
        Assert.Null(Use(Client, 60, "of w1"));
    }

    private static bool? Use(HostCertificate certificate, int minutes, params string[] seen) => new CertificateUse(
    [
        Machine(new HostStatus { Certificates = [certificate] }),
        Machine(new HostStatus { Certificates = [Client with { Fingerprint = "of w1" }] }),
        Machine(new HostStatus
        {
            ReportedAt = Issued.AddMinutes(minutes),
            Clients = [.. seen.Select(fingerprint => new HostClient { User = "system:kube-proxy", Certificate = fingerprint })],
        }),
    ]).Of(certificate);

    private static Host Machine(HostStatus status) => new() { Status = status };
}
