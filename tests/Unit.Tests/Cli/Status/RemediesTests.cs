using Daytwo.Crds.Hosts;
using Daytwo.Operator.Health;
using Daytwo.Status;

namespace Daytwo.Unit.Tests.Cli.Status;

public sealed class RemediesTests
{
    [Theory]
    [InlineData("the server's certificate CN=c0 is not trusted: it is valid from then to now, so it has expired", "daytwo certs rescue")]
    [InlineData("it does not answer", "systemctl restart etcd.service")]
    public void Only_an_expired_certificate_is_sent_to_the_rescue(string detail, string command)
    {
        var machine = new MachineHealth("c0", HostRole.Controller, Hearing.NoApi, DateTimeOffset.UnixEpoch);
        var fault = new HostFault { Program = "etcd", Unit = "etcd.service", Reason = HostFaultReasons.Unhealthy, Detail = detail };

        Assert.Contains(command, Remedies.For(machine, fault), StringComparison.Ordinal);
    }

    [Fact]
    public void Expired_certificate_is_sent_to_the_rescue_in_any_words()
    {
        var machine = new MachineHealth("c0", HostRole.Controller, Hearing.NoApi, DateTimeOffset.UnixEpoch);
        var fault = new HostFault { Program = "etcd", Reason = HostFaultReasons.Unhealthy, Detail = "too old", CertificateExpired = true };

        Assert.Equal(Remedies.Rescue, Remedies.For(machine, fault));
    }
}
