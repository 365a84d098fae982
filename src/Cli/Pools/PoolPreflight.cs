using Daytwo.Blockers;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Joining;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.Hosts;
using Daytwo.Operator.NodePools.Joining;

namespace Daytwo.Cli.Pools;

/// <summary>The checks before a NodePool starts a worker, for machines that need no agent yet. AWS is not asked.</summary>
internal static class PoolPreflight
{
    /// <returns>What keeps new workers from joining this cluster and running its pods, each with its remedy.</returns>
    public static IReadOnlyList<Blocker> Obstacles(ClusterSpec spec, IReadOnlyList<AdoptedMachine> machines)
    {
        var expected = ExpectedHosts.Of(spec, machines);
        return [.. JoinObstacles.Of(expected.Cluster, expected.All, wanted: null), .. WorkerFit.Obstacles(spec, machines)];
    }
}
