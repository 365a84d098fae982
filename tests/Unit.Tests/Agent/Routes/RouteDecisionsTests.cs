using System.Net;
using Daytwo.Agent.Machines.Routes;
using Daytwo.Agent.Routes;
using Daytwo.AgentApi.Joining;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Unit.Tests.Agent.Routes;

public sealed class RouteDecisionsTests
{
    private static readonly RecordedCluster Cluster = new()
    {
        Balancer = new RecordedMachine("lb", "10.240.0.5"),
        Controllers = [new RecordedMachine("c0", "10.240.0.10")],
        Workers = [new RecordedMachine("w0", "10.240.0.20"), new RecordedMachine("w1", "10.240.0.21")],
        Network = new RecordedNetwork("10.200.0.0/16", "10.32.0.0/24", "bridge"),
    };

    [Fact]
    public void Pods_are_where_the_description_says_whatever_address_the_Node_names()
    {
        var node = Node("w1", "10.200.1.0/24") with
        {
            Status = new NodeStatus { Addresses = [new NodeAddress { Type = "InternalIP", Address = "10.240.0.66\nlink delete eth0" }] },
        };
        Assert.Equal("10.200.1.0/24 via 10.240.0.21", Decide("w1", [node]));
    }

    [Fact]
    public void Instance_has_a_route_before_its_Node_is_there()
    {
        Assert.Equal("nothing", Decide("pool-a", [], [Claim("pool-a", "10.200.7.0/24", address: null)]));
        Assert.Equal("10.200.7.0/24 via 10.240.0.30", Decide("pool-a", [], [Claim("pool-a", "10.200.7.0/24", "10.240.0.30")]));
    }

    /// <summary>The operator chose the range and gave it to the machine; the Node may say anything.</summary>
    [Fact]
    public void Instance_has_the_range_of_its_claim() =>
        Assert.Equal(
            "10.200.7.0/24 via 10.240.0.30",
            Decide("pool-a", [Node("pool-a", "10.200.8.0/24")], [Claim("pool-a", "10.200.7.0/24", "10.240.0.30")]));

    /// <summary>Where the pods are on a network of their own, the operator chooses no ranges.</summary>
    [Fact]
    public void Instance_without_a_range_has_that_of_its_Node() =>
        Assert.Equal(
            "10.200.8.0/24 via 10.240.0.30",
            Decide("pool-a", [Node("pool-a", "10.200.8.0/24")], [Claim("pool-a", null, "10.240.0.30")]));

    [Fact]
    public void Node_without_a_range_waits_for_one()
    {
        Assert.Equal("nothing", Decide("w1", [Node("w1", null)]));
        Assert.Equal("nothing", Decide("w1", []));
    }

    [Fact]
    public void Machine_that_nobody_described_gets_no_route() =>
        Assert.StartsWith(
            "the description of the cluster has no w9: ", Decide("w9", [Node("w9", "10.200.9.0/24")]), StringComparison.Ordinal);

    [Theory]
    [InlineData("10.200.0.0/16")]
    [InlineData("10.0.0.0/8")]
    [InlineData("0.0.0.0/0")]
    [InlineData("10.240.0.0/24")]
    [InlineData("10.200.1.7/24")]
    [InlineData("fd00::/64")]
    [InlineData("10.200.1.0/24 via 10.240.0.66")]
    public void Range_must_be_a_part_of_that_of_all_pods(string range) =>
        Assert.Equal("the range of the pods of w1 is not a part of 10.200.0.0/16", Decide("w1", [Node("w1", range)]));

    [Theory]
    [InlineData("10.200.0.0/24", "w1 has 10.200.0.0/24, which belongs to the Node w0")]
    [InlineData("10.200.0.128/25", "w1 has 10.200.0.128/25, which belongs to the Node w0")]
    [InlineData("10.200.0.0/17", "w1 has 10.200.0.0/17, which belongs to this machine")]
    [InlineData("10.200.5.0/24", "w1 has 10.200.5.0/24, which belongs to this machine")]
    [InlineData("10.200.7.0/24", "w1 has 10.200.7.0/24, which belongs to the NodeClaim pool-a")]
    public void Range_of_another_machine_is_refused(string range, string reason)
    {
        NodeClaim[] claims = [Claim("pool-a", "10.200.7.0/24", address: null)];
        Assert.Equal(reason, Decide("w1", [Node("w0", "10.200.0.0/24"), Node("w1", range)], claims, own: "10.200.5.0/24"));
    }

    [Fact]
    public void Machine_keeps_its_range_while_its_Node_is_registering_anew()
    {
        PodRoute[] routes = [new(IPNetwork.Parse("10.200.0.0/24"), IPAddress.Parse("10.240.0.20"))];
        var greedy = Node("w1", "10.200.0.0/24");
        Assert.Equal("w1 has 10.200.0.0/24, which belongs to w0", Decide("w1", [greedy], routes: routes));
        Assert.Equal("w1 has 10.200.0.0/24, which belongs to w0", Decide("w1", [greedy, Node("w0", null)], routes: routes));
        // Now the route is an old one.
        Assert.Equal("10.200.0.0/24 via 10.240.0.21", Decide("w1", [greedy, Node("w0", "10.200.3.0/24")], routes: routes));
    }

    /// <summary>Whatever a kubelet writes: the route leads to its machine, and no further than the range of all pods.</summary>
    [Fact]
    public void No_text_of_a_Node_gets_into_a_route()
    {
        var texts = new AddressTexts(seed: 3);
        var all = IPNetwork.Parse(Cluster.Network.Pods);
        var added = 0;
        for (var i = 0; i < 20_000; i++)
        {
            var node = Node("w1", texts.Range()) with
            {
                Status = new NodeStatus { Addresses = [new NodeAddress { Type = "InternalIP", Address = texts.Address() }] },
            };
            if (RouteDecisions.Decide(new RouteSeen("w1", Cluster, [node], [])) is RouteDecision.Add add)
            {
                Assert.Equal(node.Spec!.PodCidr, add.Range.ToString());
                Assert.True(all.Contains(add.Range.BaseAddress) && add.Range.PrefixLength > all.PrefixLength);
                Assert.Equal("10.240.0.21", add.Address.ToString());
                added++;
            }
        }

        Assert.InRange(added, 1_000, 19_000);
    }

    private static string Decide(
        string name, Node[] nodes, NodeClaim[]? claims = null, string? own = null, PodRoute[]? routes = null) =>
        RouteDecisions.Decide(new RouteSeen(name, Cluster, nodes, claims ?? []) { OwnRange = own, Routes = routes ?? [] }) switch
        {
            RouteDecision.Add add => $"{add.Range} via {add.Address}",
            RouteDecision.Refuse refuse => refuse.Reason,
            _ => "nothing",
        };

    private static Node Node(string name, string? range) =>
        new() { Metadata = new ObjectMeta { Name = name }, Spec = new NodeSpec { PodCidr = range } };

    private static NodeClaim Claim(string name, string? range, string? address) => new()
    {
        Metadata = new ObjectMeta { Name = name },
        Spec = new NodeClaimSpec { PodRange = range },
        Status = new NodeClaimStatus { Address = address },
    };
}
