using System.Security.Cryptography;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.EtcdClients;
using Daytwo.Pki.Issuing;
using Daytwo.Runtime.Rules;

namespace Daytwo.Unit.Tests.Operator.EtcdClients;

public sealed class EtcdClientDecisionsTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero);

    private readonly CertificateAuthority _authority = NewAuthority();
    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

    [Fact]
    public void Certificate_that_lasts_longer_is_taken_and_until_then_the_old_one_is_reported()
    {
        var renewed = Issue(days: 365);

        var decision = Decide("etcd-client", "no certificate", renewed);

        Assert.Equal(renewed, decision.Effect?.Certificate);
        Assert.Equal(new SourceCertificate { Secret = "etcd-client", Subject = "CN=daytwo-operator", ExpiresAt = Now.AddDays(100) }, decision.Status);
    }

    [Fact]
    public void Secret_of_another_name_is_only_reported()
    {
        var decision = Decide("mine", Issue(days: 365));

        Assert.Equal((null, "mine"), (decision.Effect, decision.Status.Secret));
    }

    [Fact]
    public void Certificate_that_would_not_work_or_gains_nothing_is_not_taken()
    {
        using var otherKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var otherAuthority = NewAuthority();

        var decision = Decide(
            "etcd-client",
            Issue(days: 365, key: otherKey),
            Issue(days: 365, authority: otherAuthority),
            Issue(days: 365, name: "root"),
            Issue(days: 365, from: Now.AddHours(1)),
            Issue(days: 100.5),
            Issue(days: 50));

        Assert.Null(decision.Effect);
    }

    public void Dispose()
    {
        _authority.Dispose();
        _key.Dispose();
    }

    private static CertificateAuthority NewAuthority() => CertificateAuthority.Create("etcd CA", Now.AddDays(-300), TimeSpan.FromDays(3650));

    private Decision<SourceCertificate, ReplaceCertificate> Decide(string secret, params string[] offers) => EtcdClientDecisions.Decide(
        new EtcdClientSeen(new EtcdBackup(), new ClientSecret(secret, "1", Issue(days: 100), _authority.CertificatePem), offers), Now);

    private string Issue(
        double days, ECDsa? key = null, CertificateAuthority? authority = null, string name = "daytwo-operator", DateTimeOffset? from = null)
    {
        var wanted = RequestedCertificate.Read(new CertificateProfile { CommonName = name, Client = true }.Request(key ?? _key));
        return (authority ?? _authority).Sign(wanted, TimeSpan.FromDays(days), from ?? Now);
    }
}
