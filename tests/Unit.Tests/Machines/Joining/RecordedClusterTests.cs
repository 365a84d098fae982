using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Unit.Tests.Machines.Joining;

public sealed class RecordedClusterTests
{
    /// <summary>As c23a5b1e wrote it.</summary>
    private const string Stored =
        """
        {"name":"lab","adopted":false,"versions":{"kubernetes":"v1.36.3","etcd":"v3.6.16","containerd":"v2.4.2"},"ssh":{},
        "balancer":{"name":"lb","address":"10.240.0.5"},
        "controllers":[{"name":"c0","address":"10.240.0.10"},{"name":"c1","address":"10.240.0.11","ssh":"c1.example.com"}],
        "workers":[{"name":"w0","address":"10.240.0.20"}],
        "network":{"pods":"10.200.0.0/16","services":"10.32.0.0/24","plugin":"bridge"},"images":{"pause":"p","coreDns":"c"},"flags":{}}
        """;

    [Fact]
    public void Stored_description_names_machines_and_the_api()
    {
        var cluster = RecordedCluster.Read(With(Stored))!;
        Assert.Equal("https://10.240.0.5:6443", cluster.Server);
        Assert.Equal(["lb", "c0", "c1", "w0"], cluster.Machines.Select(machine => machine.Name));
        Assert.Equal("10.240.0.20", cluster.Machine("w0")!.Address);
        Assert.Null(cluster.Machine("w1"));
        Assert.Equal("10.200.0.0/16", cluster.Network.Pods);
    }

    [Fact]
    public void Machine_with_several_parts_is_listed_once()
    {
        var one = """{"name":"c0","address":"10.0.0.1"}""";
        var cluster = RecordedCluster.Read(
            With($$$"""{"balancer":{{{one}}},"controllers":[{{{one}}}],"workers":[{{{one}}}],"network":{"pods":"10.0.0.0/8","services":"10.32.0.0/24"}}"""))!;
        Assert.Single(cluster.Machines);
    }

    [Fact]
    public void Cluster_that_nobody_described_is_null()
    {
        Assert.Null(RecordedCluster.Read((ConfigMap?)null));
        Assert.Null(RecordedCluster.Read(new ConfigMap()));
    }

    [Theory]
    [InlineData("{", "at $, line 1")]
    [InlineData("{\n\"controllers\": 3}", "at $.controllers, line 2")]
    public void Damaged_description_names_the_place_and_the_way_to_write_it_again(string text, string place) =>
        Assert.EndsWith(
            $"does not describe a cluster ({place}). Write it again with 'daytwo install --spec cluster.yaml'",
            Assert.Throws<HostException>(() => RecordedCluster.Read(With(text))).Message,
            StringComparison.Ordinal);

    private static ConfigMap With(string text) => new() { Data = new Dictionary<string, string> { [JoinOrder.Spec] = text } };
}
