using Daytwo.Agent.Signing;
using Daytwo.Crds;
using Daytwo.Crds.Rotations;

namespace Daytwo.Unit.Tests.Agent.Signing;

public sealed class SigningLimitTests
{
    private static readonly CertRotation Short = new() { Spec = new CertRotationSpec { Validity = TimeSpan.FromDays(30) } };
    private static readonly CertRotation Long = new() { Spec = new CertRotationSpec { Validity = TimeSpan.FromDays(800), Hosts = ["w1"] } };

    [Fact]
    public void Certificates_are_valid_for_a_year_at_most_or_as_long_as_a_rotation_wants()
    {
        Assert.Equal(365, Limit(3650, "w1"));
        Assert.Equal(365, Limit(null, "w1", Long));
        Assert.Equal(90, Limit(90, "w1", Long));
        Assert.Equal(365, Limit(3650, "w1", Short));
        Assert.Equal(800, Limit(3650, "w1", Short, Long));
        Assert.Equal(365, Limit(3650, "w2", Short, Long));
        Assert.Equal(800, Limit(3650, "w2", Long with { Spec = Long.Spec with { Hosts = null } }));
        Assert.Equal(365, Limit(3650, "w1", Long with { Spec = Long.Spec with { Validity = null } }));
    }

    private static double Limit(int? days, string machine, params CertRotation[] rotations) =>
        SigningLimit.Of(days is { } asked ? TimeSpan.FromDays(asked) : null, machine, rotations).TotalDays;
}
