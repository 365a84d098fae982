using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.Hosts;

/// <summary>What a long operation does. <see cref="HostOrders"/> carries out the effects here; each kind may add its own.</summary>
public abstract record MachineEffect
{
    /// <summary>Lets the agent of a machine do something.</summary>
    public sealed record Order(Host Host, HostTaskSpec Spec) : MachineEffect;

    /// <summary>Takes the right to stop parts of the control plane again, which an earlier operator had when it began the task.</summary>
    public sealed record AcquireLock : MachineEffect;

    /// <summary>Makes room for the next task of a machine.</summary>
    public sealed record Clear(HostTask Task) : MachineEffect;
}
