using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Description;
using Daytwo.AgentApi.Trials;

namespace Daytwo.Agent.Machines.Components;

/// <summary>Tells when a description of the machine has become wrong about <see cref="FoundProgram.Edited"/>.</summary>
/// <remarks>Processes are looked up once, which keeps each check cheap. A process that has exited counts as not edited.</remarks>
internal sealed class ControlPlaneEdits(IEnumerable<FoundProgram> described, IComponents components, MachineFiles files)
{
    private readonly (ServiceProcess Service, bool WasEdited)[] _watched =
    [
        .. from program in described
           let service = ServiceOf(program.Name, files)
           where service is not null
           select (service, program.Edited is not null),
    ];

    /// <returns>Null unless the program is etcd or of the control plane, and this machine runs it.</returns>
    public static ServiceProcess? ServiceOf(string program, MachineFiles files) =>
        program == "etcd" || TrialRecord.ControlPlane.Contains(program) ? ClusterProcesses.ServiceOf(program, files) : null;

    public bool HaveChanged()
    {
        try
        {
            return _watched.Any(one => one.WasEdited != (UntriedSettings.First(one.Service, components, files) is not null));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or HostException)
        {
            // The heartbeat must go on. A new description names the fault if it stays.
            return true;
        }
    }
}
