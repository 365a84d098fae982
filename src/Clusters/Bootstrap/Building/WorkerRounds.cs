using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.State;

namespace Daytwo.Bootstrap.Building;

/// <summary>Which workers change together: each restart is first tried on one that runs, then come a few at a time.</summary>
internal static class WorkerRounds
{
    private const int MostAtOnce = 10;
    private const int LeastRounds = 5;

    /// <returns>The names of the workers of each round. The last has those that are new, or whose pods notice nothing.</returns>
    public static IEnumerable<string[]> Of(IReadOnlyList<HostPlan> workers)
    {
        HostPlan[] disrupted = [.. workers.Where(plan => Restarts(plan).Length > 0)];
        // A worker whose kubelet is stopped proves nothing about the flags of those that run.
        HostPlan[] canaries = [.. disrupted.DistinctBy(plan => string.Join(' ', Restarts(plan)))];
        var atOnce = Math.Clamp(workers.Count / LeastRounds, 1, MostAtOnce);
        return canaries.Chunk(1)
            .Concat(disrupted.Except(canaries).Chunk(atOnce))
            .Append([.. workers.Except(disrupted)])
            .Select(round => round.Select(plan => plan.Host).ToArray());
    }

    private static string[] Restarts(HostPlan plan) =>
    [
        .. plan.Changes.Where(change => change.Kind == ChangeKind.RestartService).Select(change => change.Subject).Except([HostAgent.Unit]),
    ];
}
