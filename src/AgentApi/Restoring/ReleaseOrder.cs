using Daytwo.AgentApi.State;
using Daytwo.AgentApi.Trials;

namespace Daytwo.AgentApi.Restoring;

/// <summary>The Kubernetes release that comes back with a restore.</summary>
/// <param name="Restore">Its id.</param>
/// <param name="Release">Such as <c>v1.35.4</c>.</param>
/// <param name="Undo">Whether the binaries from before the restore come back instead.</param>
public sealed record ReleaseOrder(string Restore, string Release, bool Undo);

/// <summary>What a machine notes before a restore changes its binaries.</summary>
/// <param name="Places">The file of each program, by its name.</param>
/// <param name="Trial">As it was before.</param>
public sealed record ReleaseJournal(
    string Restore, WantedProgram[] Before, WantedProgram[] Wanted, Dictionary<string, string> Places, TrialRecord? Trial)
{
    public bool HasBegun { get; init; }
}
