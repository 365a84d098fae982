namespace Daytwo.Simulation.Kubernetes;

internal static class Collections
{
    public const string Hosts = "hosts.daytwo.dev", Tasks = "hosttasks.daytwo.dev", Upgrades = "nodeupgrades.daytwo.dev";
    public const string Pools = "nodepools.daytwo.dev", Claims = "nodeclaims.daytwo.dev", Rotations = "certrotations.daytwo.dev";
    public const string Backups = "etcdbackups.daytwo.dev", Rules = "admissionrules.daytwo.dev";

    /// <summary>The collection of a kind that stories name: a Node, or one of Daytwo's.</summary>
    public static string Of(string kind) => kind == "Node" ? "nodes" : kind.ToLowerInvariant() + "s.daytwo.dev";
}
