using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Trials;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Tasks;

/// <summary>Does a step of a trial. The machine itself judges whether it may.</summary>
internal static class TrialSteps
{
    /// <param name="digest">To begin: the SHA-256 of the binary that was fetched.</param>
    /// <returns>What was done.</returns>
    public static async Task<string> Do(HostSession session, TrialOrder order, string? digest, CancellationToken ct)
    {
        var request = new TrialRequest(order.Id, order.Program);
        switch (order.Step)
        {
            case TrialStep.Begin:
                await session.Ask(UpgradeVerbs.BeginTrial, request with { Digest = digest, Release = order.Version }, ct);
                return $"{order.Program} works with {order.Version}, and emulates the old release";
            case TrialStep.Undo:
                var faults = await session.Ask(UpgradeVerbs.UndoTrial, request, ct);
                return string.Join("; ", [$"{order.Program} has its old binary back", .. faults]);
            default:
                await session.Ask(UpgradeVerbs.CommitTrial, request, ct);
                return order.Program is null ? "is ready to commit" : $"{order.Program} works as {order.Version}";
        }
    }
}
