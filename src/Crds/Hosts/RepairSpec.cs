using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Hosts;

/// <summary>When an unhealthy worker is repaired.</summary>
public sealed record RepairSpec
{
    /// <summary>How long a worker may be unhealthy before repair starts. Defaults to 5m.</summary>
    [Duration]
    public TimeSpan? After { get; init; }

    /// <summary>
    /// Suspends repairs while more workers than this are unhealthy, counted per pool; workers outside pools count together. A percentage is
    /// rounded down, to at least 1. Defaults to 30%.
    /// </summary>
    [Rule(NumberOrPercent.Rule, NumberOrPercent.Message)]
    public NumberOrPercent? MaxUnhealthy { get; init; }

    /// <summary>
    /// In pools: terminates an instance that stays silent this long after an EC2 reboot request. EC2 takes minutes to reset a hung
    /// instance. Defaults to 6m.
    /// </summary>
    [Duration]
    public TimeSpan? RebootTimeout { get; init; }

    /// <summary>Conditions that make a Node unhealthy while they are True, such as node-problem-detector's KernelDeadlock.</summary>
    [Length(1, 20), ItemLength(1, 100), ListType("set")]
    [Rule("!('Ready' in self)", "leave out Ready: these conditions are faults while they are True, and a Node that is not Ready always counts")]
    public IReadOnlyList<string>? Conditions { get; init; }
}
