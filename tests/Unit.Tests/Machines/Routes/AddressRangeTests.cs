using Daytwo.AgentApi.Routes;

namespace Daytwo.Unit.Tests.Machines.Routes;

public sealed class AddressRangeTests
{
    [Theory]
    [InlineData("10.32.0.0/24", 1, "10.32.0.1")]
    [InlineData("10.200.255.0/24", 256, "10.201.0.0")]
    [InlineData("240.0.0.0/8", 65535, "240.0.255.255")]
    public void Addresses_count_from_the_first(string range, int offset, string expected) =>
        Assert.Equal(expected, AddressRange.Nth(range, offset));

    [Fact]
    public void Each_machine_has_a_range_for_its_pods() => Assert.Equal("10.200.255.0/24", AddressRange.Pods("10.200.0.0/16", 255));
}
