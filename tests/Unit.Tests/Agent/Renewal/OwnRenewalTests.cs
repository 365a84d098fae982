using System.Security.Cryptography;
using Daytwo.Agent.Renewal;
using Daytwo.Pki.Issuing;

namespace Daytwo.Unit.Tests.Agent.Renewal;

public sealed class OwnRenewalTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(0, false)]
    [InlineData(59, false)]
    [InlineData(61, true)]
    [InlineData(100, true)]
    public void Certificate_is_due_after_two_thirds_of_its_time(int days, bool due)
    {
        using var authority = CertificateAuthority.Create("ca", Now, TimeSpan.FromDays(1000));
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var profile = new CertificateProfile { CommonName = "daytwo:host:w1", Client = true, Validity = TimeSpan.FromDays(90) };

        var certificate = authority.Sign(RequestedCertificate.Read(profile.Request(key)), profile.Validity, Now);

        Assert.Equal(due, OwnRenewal.IsDue(certificate, Now.AddDays(days)));
    }
}
