using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Checking;
using Daytwo.Releases;

namespace Daytwo.Agent.Machines.Components;

/// <summary>Whether a job is built for the components of this machine.</summary>
internal static class JobSupport
{
    /// <inheritdoc cref="StaticPodLimits.Objection"/>
    public static string? Objection(string job, MachineFiles files) =>
        StaticPodLimits.Objection(
            job, ComponentPrograms.OfControlPlane.Select(program => ClusterProcesses.ServiceOf(program, files)?.Unit));

    /// <exception cref="HostException">It is not.</exception>
    public static void Require(string job, MachineFiles files)
    {
        if (Objection(job, files) is { } objection)
        {
            throw new HostException(objection);
        }
    }
}
