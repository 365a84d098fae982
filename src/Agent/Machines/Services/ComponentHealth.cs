using Daytwo.Agent.Machines.Components;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Units;

namespace Daytwo.Agent.Machines.Services;

/// <summary>Whether a component does its work, whatever runs it.</summary>
internal static class ComponentHealth
{
    /// <returns>Null when it does.</returns>
    public static async Task<ServiceFault?> Fault(IComponent component, MachineFiles files, TimeProvider time, CancellationToken ct) =>
        (await component.ReadState(ct)).Active ? await AuthenticatedHealth.Fault(component.Name, files, time, ct) : ServiceFault.Ended;
}
