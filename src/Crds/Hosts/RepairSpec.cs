using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Hosts;

/// <summary>When an unhealthy worker is repaired.</summary>
public sealed record RepairSpec
{
    /// <summary>How long a worker may be unhealthy before the first step. Defaults to 5m.</summary>
    [Duration]
    public TimeSpan? After { get; init; }

    /// <summary>
    /// Nothing is repaired while more workers of the pool, or of those outside pools, are unhealthy. A percentage is rounded down, and
    /// allows at least one. Defaults to 30%.
    /// </summary>
    [Rule(NumberOrPercent.Rule, NumberOrPercent.Message)]
    public NumberOrPercent? MaxUnhealthy { get; init; }

    /// <summary>
    /// In pools: how long an instance may stay silent after EC2 was asked to reboot it, before it is terminated. EC2 resets one that
    /// hangs only after some minutes. Defaults to 1m.
    /// </summary>
    [Duration]
    public TimeSpan? RebootTimeout { get; init; }

    /// <summary>Conditions that make a Node unhealthy while they are True, such as node-problem-detector's KernelDeadlock.</summary>
    [Length(1, 20), ItemLength(1, 100), ListType("set")]
    [Rule("!('Ready' in self)", "leave out Ready: these conditions are faults while they are True, and a Node that is not Ready always counts")]
    public IReadOnlyList<string>? Conditions { get; init; }
}
