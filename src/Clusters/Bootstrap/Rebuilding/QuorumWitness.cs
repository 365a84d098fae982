using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rebuilding;

/// <summary>Finds a machine whose member of etcd has a quorum.</summary>
internal static class QuorumWitness
{
    /// <param name="lost">The machines that are not asked.</param>
    /// <returns>Its session, which the caller ends; or null, and why each machine is none.</returns>
    public static async Task<(HostSession? Session, IReadOnlyList<string> Faults)> Find(
        ClusterSpec spec, IEnumerable<string> lost, Func<MachineSpec, CancellationToken, Task<HostSession>> open, CancellationToken ct)
    {
        var faults = new List<string>();
        foreach (var machine in ExternalEtcd.Listed(spec).ExceptBy(lost, machine => machine.Name))
        {
            HostSession? session = null;
            try
            {
                session = await open(machine, ct);
                await session.Ask(Verbs.ListStartedMembers, Nothing.Value, ct);
                return (session, faults);
            }
            catch (HostException e)
            {
                faults.Add(e.Message);
                await (session?.DisposeAsync() ?? ValueTask.CompletedTask);
            }
        }

        return (null, faults);
    }
}
