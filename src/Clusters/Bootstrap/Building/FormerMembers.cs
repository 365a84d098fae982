using Daytwo.AgentApi;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Building;

/// <summary>
/// Controllers that were taken out of the cluster while they did not answer, and are back with their old data. etcd never lets such a
/// member in again.
/// </summary>
internal static class FormerMembers
{
    /// <param name="plans">What each machine lacks.</param>
    /// <exception cref="BootstrapException">There are some; the message says what to do.</exception>
    public static async Task Check(ClusterSpec spec, ClusterMachines machines, IReadOnlyCollection<HostPlan> plans, CancellationToken ct)
    {
        var joining = plans.Where(plan => plan.Changes.Any(change => change.Subject == EtcdMember.First)).Select(plan => plan.Host);
        var stopped = spec.Controllers
            .Where(controller => !machines.Facts[controller.Name].Services.Contains(EtcdMember.Service))
            .Where(controller => !joining.Contains(controller.Name))
            .ToArray();
        if (spec.Adopted || stopped.Length == 0 || await Peers(spec, machines, ct) is not { } peers)
        {
            return;
        }

        var former = stopped.Where(controller => !peers.Contains(EtcdMember.PeerAddress(controller))).ToArray();
        if (former.Length > 0)
        {
            throw new BootstrapException(string.Join('\n', former.Select(machine =>
                $"{machine.Name} was taken out of etcd, which does not let it in again with its old data: 'daytwo cluster remove {machine.Name}' clears the machine, then repeat this")));
        }
    }

    /// <returns>Null when no member answers: then nobody knows who belongs to the cluster.</returns>
    private static async Task<string[]?> Peers(ClusterSpec spec, ClusterMachines machines, CancellationToken ct)
    {
        foreach (var member in spec.Controllers.Where(controller => machines.Facts[controller.Name].Services.Contains(EtcdMember.Service)))
        {
            try
            {
                return await machines[member.Name].Ask(Verbs.ListMembers, Nothing.Value, ct);
            }
            catch (HostException)
            {
                // Another one may answer.
            }
        }

        return null;
    }
}
