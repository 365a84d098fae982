using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Joining;
using Daytwo.Bootstrap.Adopting;
using Daytwo.Bootstrap.Spec;
using Daytwo.Releases;

namespace Daytwo.Bootstrap.Building;

/// <summary>New machines in the place of lost ones of an adopted control plane.</summary>
internal static class EmptyMachines
{
    /// <summary>With an agent, such a machine would get the cluster's keys, and report itself as Ready.</summary>
    /// <param name="found">By machine.</param>
    /// <exception cref="BootstrapException">One is empty, or half rebuilt.</exception>
    public static void Refuse(ClusterSpec spec, ClusterMachines machines, IReadOnlyDictionary<string, HostDescription> found)
    {
        var advice = new MachineAdvice(IsAdopted: true);
        if (machines.Facts.FirstOrDefault(machine => machine.Value.IsBeingRebuilt).Key is { } begun)
        {
            throw new BootstrapException(
                $"the rebuild of {begun} is not finished: repeat '{advice.Replace(begun)}', or 'daytwo restore apply' if that began it");
        }

        if (ExternalEtcd.ControlPlane(spec).FirstOrDefault(machine => IsEmpty(found[machine.Name])) is { Name: var empty })
        {
            throw new BootstrapException(
                $"{empty} has neither etcd nor kube-apiserver. If it is new, rebuild it with '{advice.Replace(empty)}', or first set it up "
                + "as you did the others. Nothing was changed");
        }
    }

    private static bool IsEmpty(HostDescription found) => found.ProgramsInContainers.Count == 0
        && !found.Programs.Concat(found.Stopped).Any(program => program.Name is ComponentPrograms.Etcd or ComponentPrograms.ApiServer);
}
