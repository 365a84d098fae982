using System.Runtime.InteropServices;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Swapping;
using Daytwo.Bootstrap.Rendering;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Building;

/// <summary>Gives the agents of all machines another version. One that does not start gets its old version back from its machine.</summary>
internal static class AgentUpgrade
{
    /// <param name="programFor">The published program for an architecture, which its machines have since they were connected to.</param>
    /// <param name="progress">Gets the machine and what happens there; called from several threads.</param>
    /// <returns>A sentence for each machine that keeps its old agent.</returns>
    /// <exception cref="BootstrapException">A machine does not answer; nothing was changed.</exception>
    public static async Task<IReadOnlyList<string>> Run(
        ClusterSpec spec,
        Func<MachineSpec, CancellationToken, Task<HostSession>> open,
        Func<Architecture, Task<ProgramFile>> programFor,
        TimeProvider time,
        Action<string, string> progress,
        CancellationToken ct)
    {
        await using var machines = await ClusterMachines.Connect(spec.Machines, open, time, ct);
        var results = await Task.WhenAll(spec.Machines.Select(async machine =>
        {
            var program = await programFor(machines.ArchitectureOf(machine.Name));
            var order = new SwapOrder(HostAgentUnit.Service, [new WantedProgram(program.Name, program.Digest)]);
            return (machine.Name, Result: await machines[machine.Name].Ask(Verbs.Swap, order, ct, what => progress(machine.Name, what)));
        }));
        return [.. results.Where(machine => !machine.Result.Stays).Select(machine => $"{machine.Name} keeps its old agent: {machine.Result.Fault}")];
    }
}
