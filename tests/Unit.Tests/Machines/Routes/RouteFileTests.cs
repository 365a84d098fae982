using System.Net;
using System.Text.RegularExpressions;
using Daytwo.Agent.Machines.Routes;

namespace Daytwo.Unit.Tests.Machines.Routes;

public sealed partial class RouteFileTests
{
    private static readonly IPNetwork Pods = IPNetwork.Parse("10.200.1.0/24");
    private static readonly IPAddress Worker = IPAddress.Parse("10.240.0.21");

    [Fact]
    public void Route_takes_the_place_of_another_one_to_the_same_pods() =>
        Assert.Equal(
            "route replace 10.200.0.0/24 via 10.240.0.20\nroute replace 10.200.1.0/24 via 10.240.0.21\n",
            RouteFile.With("route replace 10.200.1.0/24 via 10.240.0.99\nroute replace 10.200.0.0/24 via 10.240.0.20\n", Pods, Worker));

    [Theory]
    [InlineData("link delete eth0")]
    [InlineData("route replace default via 10.240.0.66")]
    [InlineData("route replace 10.200.2.0/24 via 10.240.0.22 metric 1")]
    [InlineData("route replace 10.200.2.0/24 via 10.240.0.22 via 10.240.0.23")]
    [InlineData("route replace 10.200.2.0/24 dev eth0")]
    [InlineData("  route replace 10.200.2.0/24 via 10.240.0.22")]
    [InlineData("route replace fd00::/64 via fd00::1")]
    public void Line_that_is_no_plain_route_does_not_stay(string line) =>
        Assert.Equal(RouteFile.Line(Pods, Worker), RouteFile.With(line + "\n", Pods, Worker));

    [Fact]
    public void Whatever_was_in_the_file_it_has_only_routes_afterwards()
    {
        var texts = new AddressTexts(seed: 1);
        for (var i = 0; i < 20_000; i++)
        {
            var before = $"route replace {texts.Range()} via {texts.Address()}\n{texts.Address()}\n";
            var after = RouteFile.With(before, Pods, Worker);
            Assert.All(after.TrimEnd('\n').Split('\n'), line => Assert.Matches(Route(), line));
            Assert.Contains(RouteFile.Line(Pods, Worker), after, StringComparison.Ordinal);
        }
    }

    [GeneratedRegex(@"^route replace [0-9]{1,3}([.][0-9]{1,3}){3}/[0-9]{1,2} via [0-9]{1,3}([.][0-9]{1,3}){3}\z")]
    private static partial Regex Route();
}
