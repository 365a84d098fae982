using Daytwo.AgentApi;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Building;

/// <summary>A restore that stopped the control plane, and did not start it again.</summary>
internal static class UnfinishedRestore
{
    /// <summary>Only a warning, because applying the spec may bring back the file for want of which the restore failed.</summary>
    /// <returns>Null when there is none, or no machine can tell.</returns>
    public static async Task<string?> Warning(ClusterSpec spec, ClusterMachines machines, CancellationToken ct)
    {
        foreach (var controller in spec.Controllers.Where(controller => IsStopped(machines.Facts[controller.Name])))
        {
            try
            {
                var member = await machines[controller.Name].Ask(Verbs.DescribeMember, Nothing.Value, ct);
                if (member.Restore is { Phase: RestorePhase.Exchanging } restore)
                {
                    return $"the restore {restore.Order.Id} is not finished on {controller.Name}, so the members of etcd may have different "
                        + "data. Repeat 'daytwo restore apply' to finish it, or run 'daytwo restore undo'";
                }
            }
            catch (HostException)
            {
                // Without a usable unit of etcd, which is about to be written, it cannot tell. Another machine may.
            }
        }

        return null;
    }

    private static bool IsStopped(HostFacts facts) => facts.Profile is { } profile
        && !(facts.Services.Contains(profile.UnitOf("etcd")) && facts.Services.Contains(profile.UnitOf("kube-apiserver")));
}
