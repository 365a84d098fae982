using Daytwo.Agent.Procedures.AddOns;
using Daytwo.AgentApi;

namespace Daytwo.Unit.Tests.Machines.AddOns;

public sealed class CoreDnsUpgradeTests
{
    [Theory]
    [InlineData("registry.k8s.io/coredns/coredns:v1.13.1", "registry.k8s.io/coredns/coredns:v1.14.0")]
    [InlineData("coredns/coredns:1.13.1", "coredns/coredns:1.14.0")]
    [InlineData("mirror:5000/coredns", "mirror:5000/coredns:v1.14.0")]
    public void Only_the_tag_changes(string image, string expected) => Assert.Equal(expected, CoreDnsUpgrade.WithTag(image, "v1.14.0"));

    [Fact]
    public void Digest_is_not_taken_away() => Assert.Throws<HostException>(() => CoreDnsUpgrade.WithTag("coredns:v1@sha256:ab", "v1.14.0"));
}
