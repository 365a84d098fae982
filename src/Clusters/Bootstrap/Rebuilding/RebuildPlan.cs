using Daytwo.AgentApi.Rebuilding;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rebuilding;

/// <summary>A sealed copy that is proven to be one machine's, opened.</summary>
/// <param name="Name">In its store.</param>
public sealed record ChosenCopy(string Name, DateTimeOffset SealedAt, bool HasRun, SavedMachine Saved)
{
    /// <inheritdoc cref="SealedFiles.Digest"/>
    public required string Digest { get; init; }

    /// <summary>What to know about the choice.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Since the machine's first copy, or its last rebuild.</summary>
    public IReadOnlyList<PathChanges> Changes { get; init; } = [];
}

/// <summary>The paths that changed last with the copy of this time.</summary>
public sealed record PathChanges(DateTimeOffset SealedAt, IReadOnlyList<string> Paths);

/// <summary>How one machine is rebuilt.</summary>
/// <param name="Programs">Those that it must be sent, Daytwo's own first.</param>
/// <param name="Continues">Whether an earlier run was interrupted.</param>
public sealed record RebuildPlan(MachineSpec Machine, ChosenCopy Copy, IReadOnlyList<ProgramFile> Programs, bool Continues)
{
    public IReadOnlyList<string> Warnings { get; init; } = [];
}
