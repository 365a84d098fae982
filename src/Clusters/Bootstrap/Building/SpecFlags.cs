using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Building;

/// <summary>Finds a mistyped flag of the spec before a machine is wiped or restarted with it.</summary>
internal static class SpecFlags
{
    /// <summary>Each program is asked on one machine that has it. In a new cluster none has, and nothing can be lost.</summary>
    /// <exception cref="BootstrapException">A program does not know one of its flags.</exception>
    public static async Task Check(ClusterSpec spec, ClusterMachines machines, CancellationToken ct)
    {
        foreach (var (program, flags) in spec.Flags)
        {
            if (spec.Adopted || machines.Answering(spec.Machines).FirstOrDefault(machine => Has(machine, program)) is not { } asked)
            {
                continue;
            }

            string[] words = [program, .. flags.Select(flag => $"--{flag.Key}={flag.Value}")];
            if (await machines[asked.Name].Ask(Verbs.TryFlags, words, ct) is { Length: > 0 } unknown)
            {
                throw new BootstrapException($"flags.{program}: {program} on {asked.Name} would not start: {unknown}. Correct the spec");
            }
        }

        bool Has(MachineSpec machine, string program) =>
            machines.Facts[machine.Name].Profile?.Components.Any(component => component.Program == program) == true;
    }
}
