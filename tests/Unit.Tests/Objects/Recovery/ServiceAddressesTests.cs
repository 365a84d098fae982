using System.Net;
using Daytwo.Objects.Recovery;
using static Daytwo.Unit.Tests.Objects.Recovery.Given;

namespace Daytwo.Unit.Tests.Objects.Recovery;

public sealed class ServiceAddressesTests
{
    [Theory]
    [InlineData("[10.0.0.1]", "", null)]
    [InlineData("[10.0.0.1]", "10.1.0.0/24 10.0.0.0/24", null)]
    [InlineData("[10.0.0.1]", "10.1.0.0/24", "10.0.0.1")]
    [InlineData("[10.0.0.1, 'fd00::1']", "10.0.0.0/24", "fd00::1")]
    [InlineData("[10.0.0.9]", "", "10.0.0.9")]
    [InlineData("[10.0.0.9, 'fd00::1']", "10.0.0.0/24", "10.0.0.9")]
    [InlineData("[None]", "10.0.0.0/24", null)]
    [InlineData("[damaged]", "10.0.0.0/24", "damaged")]
    public void Service_loses_its_addresses_if_one_is_taken_or_outside_of_the_ranges(string addresses, string ranges, string? obstacle)
    {
        var known = ranges.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(range => IPNetwork.Parse(range));
        var live = Cluster("Service other | spec: {clusterIP: 10.0.0.9}") with { ServiceRanges = [.. known] };

        var step = Step(Request($"Service a | spec: {{clusterIPs: {addresses}}}"), live);

        AssertJson(obstacle is null ? addresses : "null", At(step.Body, "spec.clusterIPs"));
        AssertNote(obstacle, step.Notes);
        AssertAnnounced(step);
    }

    [Fact]
    public void Address_is_not_taken_by_the_service_that_is_replaced()
    {
        const string Service = "Service a | spec: {clusterIP: 10.0.0.1}";
        var draft = Draft(Service);

        ServiceAddresses.Decide(draft, Live(Service), Cluster(Service));

        AssertJson("{clusterIP: 10.0.0.1}", draft.Spec);
    }

    [Theory]
    [InlineData(30009, null, "{ports: [{nodePort: 30001}, {nodePort: 30002}], healthCheckNodePort: 30003}", false)]
    [InlineData(30001, null, "{ports: [{}, {nodePort: 30002}], healthCheckNodePort: 30003}", true)]
    [InlineData(30003, null, "{ports: [{nodePort: 30001}, {nodePort: 30002}]}", true)]
    [InlineData(30001, 30001, "{ports: [{nodePort: 30001}, {nodePort: 30002}], healthCheckNodePort: 30003}", false)]
    public void Service_loses_only_the_node_ports_that_another_has(int taken, int? own, string expected, bool isLost)
    {
        var draft = Draft("Service a | spec: {ports: [{nodePort: 30001}, {nodePort: 30002}], healthCheckNodePort: 30003}");
        var exists = own is null ? null : Live($"Service a | spec: {{ports: [{{nodePort: {own}}}]}}");

        ServiceAddresses.Decide(draft, exists, Cluster() with { NodePorts = new HashSet<long> { taken } });

        AssertJson(expected, draft.Spec);
        Assert.Equal(isLost ? "spec.healthCheckNodePort spec.ports[*].nodePort" : "", Fields(draft.Announced));
    }

    [Fact]
    public void Zero_is_no_node_port() => Assert.Equal(
        [1L, 2L], ServiceAddresses.NodePorts(Saved("Service a | spec: {ports: [{nodePort: 0}, {nodePort: 1}], healthCheckNodePort: 2}")));
}
