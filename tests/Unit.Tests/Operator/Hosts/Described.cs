using Daytwo.AgentApi.Joining;

namespace Daytwo.Unit.Tests.Operator.Hosts;

/// <summary>Descriptions of clusters, by the names of their machines.</summary>
internal static class Described
{
    /// <summary>A cluster whose load balancer is lb, and whose worker is a0: that name sorts before those of the control plane.</summary>
    public static RecordedCluster Cluster(params string[] controllers) => new()
    {
        Balancer = Machine("lb"),
        Controllers = [.. controllers.Select(Machine)],
        Workers = [Machine("a0")],
        Network = new RecordedNetwork("10.200.0.0/16", "10.32.0.0/24", null),
    };

    public static RecordedMachine Machine(string name) => new(name, "10.0.0.1");
}
