using Daytwo.Crds.Hosts;

namespace Daytwo.Operator.Health;

public enum PartState
{
    Working,

    /// <summary>It does not work, because Daytwo is changing it.</summary>
    Planned,
    Failed,

    /// <summary>There is no fresh evidence.</summary>
    Unknown,
}

/// <summary>How one part of a machine is: a program, or the disk of one.</summary>
/// <param name="Program">Such as kubelet.</param>
public sealed record PartHealth(string Program, PartState State)
{
    /// <summary>What the checkup has found, and since when; null unless the part is planned or has failed.</summary>
    public HostFault? Fault { get; init; }

    /// <summary>What Daytwo does with the part, also when that takes so long that the part counts as failed.</summary>
    public PlannedWork? Work { get; init; }

    public static PartHealth Of(HostFault fault, DateTimeOffset now)
    {
        // A machine that calls a fault planned is believed only as long as a restart usually takes.
        var age = fault.Planned == true ? (now - fault.Since)?.Duration() : null;
        return new PartHealth(fault.Program, age < PlannedWork.Patience ? PartState.Planned : PartState.Failed)
        {
            Fault = fault,
            Work = age < Crds.Kinds.LongestRestart ? new PlannedWork(WorkKind.Restart, fault.Since + PlannedWork.Patience) : null,
        };
    }
}
