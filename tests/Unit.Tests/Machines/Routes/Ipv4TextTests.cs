using System.Text.RegularExpressions;
using Daytwo.AgentApi.Routes;

namespace Daytwo.Unit.Tests.Machines.Routes;

public sealed partial class Ipv4TextTests
{
    [Theory]
    [InlineData("10.240.0.20", true)]
    [InlineData("0.0.0.0", true)]
    [InlineData("10.240.0.20\n", false)]
    [InlineData(" 10.240.0.20", false)]
    [InlineData("10.240.20", false)]
    [InlineData("010.240.0.20", false)]
    [InlineData("0x0a.240.0.20", false)]
    [InlineData("10.240.0.２0", false)]
    [InlineData("fd00::1", false)]
    [InlineData("::ffff:10.240.0.20", false)]
    [InlineData("worker-1", false)]
    [InlineData("", false)]
    [InlineData(null, false)]
    public void Address_is_written_the_usual_way(string? text, bool isOne) =>
        Assert.Equal(isOne ? text : null, Ipv4Text.Address(text)?.ToString());

    [Theory]
    [InlineData("10.200.1.0/24", true)]
    [InlineData("0.0.0.0/0", true)]
    [InlineData("10.200.1.7/32", true)]
    [InlineData("10.200.1.7/24", false)]
    [InlineData("10.200.1.0", false)]
    [InlineData("10.200.1.0/024", false)]
    [InlineData("10.200.1.0/+24", false)]
    [InlineData("10.200.1.0/33", false)]
    [InlineData("10.200.1.0/4294967320", false)]
    [InlineData("10.200.1.0/24 ", false)]
    [InlineData("10.200.1.0/24\nlink delete eth0", false)]
    [InlineData("10.200.1.0/２4", false)]
    [InlineData("fd00::/64", false)]
    [InlineData(null, false)]
    public void Range_is_written_the_usual_way(string? text, bool isOne) =>
        Assert.Equal(isOne ? text : null, Ipv4Text.Range(text)?.ToString());

    [Fact]
    public void What_is_read_prints_as_it_was_written()
    {
        var texts = new AddressTexts(seed: 2);
        var read = 0;
        for (var i = 0; i < 50_000; i++)
        {
            var (address, range) = (texts.Address(), texts.Range());
            if (Ipv4Text.Address(address) is { } found)
            {
                Assert.Equal(address, found.ToString());
                Assert.Matches(Plain(), address);
                read++;
            }

            if (Ipv4Text.Range(range) is { } network)
            {
                Assert.Equal(range, network.ToString());
                Assert.Matches(Plain(), range);
                read++;
            }
        }

        Assert.InRange(read, 10_000, 90_000);
    }

    [GeneratedRegex(@"^(0|[1-9][0-9]{0,2})([.](0|[1-9][0-9]{0,2})){3}(/(0|[1-9][0-9]?))?\z")]
    private static partial Regex Plain();
}
