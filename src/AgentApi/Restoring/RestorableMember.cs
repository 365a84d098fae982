using System.Text.Json.Serialization;
using Daytwo.AgentApi.Members;

namespace Daytwo.AgentApi.Restoring;

/// <summary>A machine's member of etcd, as a restore finds it.</summary>
/// <param name="Name">The member's name.</param>
/// <param name="Peers">The addresses by which other members reach it, separated by commas.</param>
/// <param name="Version">Of the installed etcd, such as <c>3.6.16</c>.</param>
/// <param name="Folder">Where it keeps its data.</param>
/// <param name="FreeBytes">On the disk of that folder.</param>
public sealed record RestorableMember(string Name, string Peers, string Version, string Folder, long FreeBytes)
{
    /// <summary>What it says of itself; null when it does not answer.</summary>
    public MemberFacts? Live { get; init; }

    /// <summary>How many voting members its cluster has; null when it does not answer, or Daytwo has set them all up.</summary>
    public int? Voters { get; init; }

    /// <summary>The size of its database; 0 when it has none.</summary>
    public long DataBytes { get; init; }

    /// <summary>The last revision in the data of a member that does not answer; null when it cannot be read.</summary>
    public long? StoredRevision { get; init; }

    /// <summary>The last revision that it has; null when there is none.</summary>
    [JsonIgnore]
    public long? Revision => Live?.Revision ?? StoredRevision;

    /// <summary>Whether it runs, or will when the machine boots.</summary>
    public bool Starts { get; init; }

    /// <summary>The last restore; null when there was none.</summary>
    public RestoreJournal? Restore { get; init; }

    /// <summary>Whether <see cref="Restore"/> can be undone: the data from before is there.</summary>
    public bool HasDataFromBefore { get; init; }
}
