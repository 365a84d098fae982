using System.Net;
using Daytwo.Operator.Receivers;

namespace Daytwo.Unit.Tests.Operator.Receivers;

public sealed class LinkLocalTests
{
    [Theory]
    [InlineData("169.254.0.0")]
    [InlineData("169.254.169.254")]
    [InlineData("169.254.255.255")]
    [InlineData("fe80::1")]
    [InlineData("fe80::1%3")]
    [InlineData("febf::1")]
    [InlineData("::ffff:169.254.169.254")]
    [InlineData("::169.254.169.254")]
    [InlineData("64:ff9b::169.254.169.254")]
    [InlineData("fd00:ec2::254")]
    [InlineData("fd00:ec2::254%2")]
    [InlineData("fd00:ec2::23")]
    public void Address_is_refused(string address) => Assert.True(LinkLocal.Contains(IPAddress.Parse(address)));

    [Theory]
    [InlineData("169.253.255.255")]
    [InlineData("169.255.0.0")]
    [InlineData("10.32.0.5")]
    [InlineData("127.0.0.1")]
    [InlineData("::1")]
    [InlineData("::ffff:10.0.0.1")]
    [InlineData("64:ff9b::192.0.2.1")]
    [InlineData("fd00:1::254")]
    [InlineData("2001:db8::a9fe:a9fe")]
    public void Address_is_allowed(string address) => Assert.False(LinkLocal.Contains(IPAddress.Parse(address)));
}
