namespace Daytwo.Simulation.Kubernetes;

internal static class Collections
{
    /// <summary>The collection of a kind that stories name: a Node, or one of Daytwo's.</summary>
    public static string Of(string kind) => kind == "Node" ? "nodes" : kind.ToLowerInvariant() + "s.daytwo.dev";
}
