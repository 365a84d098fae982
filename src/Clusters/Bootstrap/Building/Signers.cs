using Daytwo.AgentApi;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Building;

/// <summary>In a cluster that someone else built, the key of a CA may be on only one machine.</summary>
internal static class Signers
{
    /// <summary>Lets one machine after the other try.</summary>
    /// <exception cref="HostException">None can; the message is that of the first.</exception>
    public static async Task<T> First<T>(IEnumerable<MachineSpec> machines, Func<MachineSpec, Task<T>> sign)
    {
        HostException? first = null;
        foreach (var machine in machines)
        {
            try
            {
                return await sign(machine);
            }
            catch (HostException e)
            {
                first ??= e;
            }
        }

        throw first ?? new HostException("the spec has no control plane machine");
    }
}
