using System.Net;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.NodePools.Routes;

namespace Daytwo.Unit.Tests.Operator.NodePools.Routes;

public sealed class RoutePlanTests
{
    private static readonly NodeClaim Pooled = new()
    {
        Metadata = new ObjectMeta { Name = "pooled" },
        Spec = new NodeClaimSpec { PodRange = "10.200.1.0/24" },
        Status = new NodeClaimStatus { InstanceID = "i-pooled" },
    };

    [Fact]
    public void Workers_of_pools_and_of_the_description_get_routes_and_other_nodes_none() =>
        Assert.Equal([Route("10.200.1.0/24", "i-pooled"), Route("10.200.0.0/24", "i-w0")], Plan("10.200.0.0/24").Add);

    [Theory]
    [InlineData("0.0.0.0/0")]
    [InlineData("10.200.0.0/16")]
    [InlineData("10.240.0.0/24")]
    [InlineData("10.200.1.128/25")]
    [InlineData("fd00::/64")]
    public void Range_that_cannot_be_a_nodes_own_gets_no_route(string range) => Assert.Equal("i-pooled", Assert.Single(Plan(range).Add).InstanceId);

    [Fact]
    public void Only_routes_to_pods_whose_instance_is_gone_are_removed()
    {
        var gone = Route("10.200.1.0/24", null) with { IsBlackhole = true };
        var stopped = Route("10.200.0.0/24", "i-w0") with { IsBlackhole = true };

        var plan = Plan("10.200.0.0/24", gone, stopped, Route("10.9.0.0/24", null) with { IsBlackhole = true }, Route("10.200.7.0/24", "i-other"));

        Assert.Equal([gone], plan.Remove);
        Assert.Equal([Route("10.200.1.0/24", "i-pooled")], plan.Add);
        Assert.Null(plan.Conflict);
    }

    [Fact]
    public void Route_of_somebody_else_stays_and_is_named()
    {
        var plan = Plan("10.200.0.0/24", Route("10.200.0.0/24", "i-other"));

        Assert.Empty(plan.Remove);
        Assert.Equal("rtb-1 has a route for 10.200.0.0/24 that does not lead to i-w0: remove it", plan.Conflict);
    }

    private static RoutePlan Plan(string rangeOfWorker, params CloudRoute[] present) => RoutePlan.Of(
        new RoutesSeen(IPNetwork.Parse("10.200.0.0/16"), ["rtb-1"], present, new Dictionary<string, string> { ["w0"] = "i-w0" }),
        [Pooled],
        [NodeOf("pooled", "10.200.9.0/24"), NodeOf("w0", rangeOfWorker), NodeOf("stranger", "10.200.5.0/24")]);

    private static CloudRoute Route(string range, string? instance) => new("rtb-1", IPNetwork.Parse(range), instance);

    private static Node NodeOf(string name, string range) =>
        new() { Metadata = new ObjectMeta { Name = name }, Spec = new NodeSpec { PodCidr = range } };
}
