using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;
using Daytwo.Hosts.Rebuilding;

namespace Daytwo.Bootstrap.Rebuilding;

/// <summary>A sealed copy that is proven to be one machine's, opened.</summary>
/// <param name="Name">In its store.</param>
internal sealed record ChosenCopy(string Name, DateTimeOffset SealedAt, bool HasRun, SavedMachine Saved)
{
    /// <summary>What to know about the choice.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];
}

/// <summary>How one machine is rebuilt.</summary>
/// <param name="Programs">Those that it must be sent, Daytwo's own first.</param>
/// <param name="Continues">Whether an earlier run was interrupted.</param>
internal sealed record RebuildPlan(MachineSpec Machine, ChosenCopy Copy, IReadOnlyList<ProgramFile> Programs, bool Continues)
{
    public IReadOnlyList<string> Warnings { get; init; } = [];
}
