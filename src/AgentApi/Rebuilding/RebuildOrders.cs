namespace Daytwo.AgentApi.Rebuilding;

/// <summary>For which key a machine seals its files, and what proves them. It is set over ssh only.</summary>
/// <param name="RecoveryKey">The public part, PEM.</param>
/// <param name="FurtherPaths">Files and folders that no service names.</param>
public sealed record SealingChoice(string Cluster, string Machine, string RecoveryKey, Endorsement Endorsement, string[] FurtherPaths)
{
    /// <summary>Null where an earlier release has made the choice.</summary>
    public KitContents? Kit { get; init; }
}

/// <param name="IsForNewKit">Whether the further paths that were set for the present kit no longer count.</param>
public sealed record SealingQuestion(string[] FurtherPaths, bool IsForNewKit = false);

/// <summary>Which snapshots a kit finds and opens.</summary>
public sealed record KitContents(string Store, string BackupKeyId);

/// <param name="Text">A <see cref="SealedFiles"/>, as it is stored; null when the machine seals nothing.</param>
/// <param name="Source">A digest of what was sealed.</param>
/// <param name="LeftOut">What the copy lacks; null when it is complete.</param>
public sealed record KeptFiles(string? Text, string Source, KitContents? Kit = null, string? LeftOut = null)
{
    /// <summary>What of that was not left out at the last <c>backup setup</c>, which showed the rest to a person.</summary>
    public string? NewlyLeftOut { get; init; }
}

/// <summary>Whether a machine may be rebuilt.</summary>
/// <param name="Occupant">What it has of a cluster; null when it is empty, or a rebuild has begun.</param>
/// <param name="Begun">Null unless a rebuild was interrupted.</param>
public sealed record RebuildState(string? Occupant, RebuildJournal? Begun);

/// <param name="Copy">The name of the sealed copy in its store.</param>
/// <param name="IsPlaced">Whether all files are there. Certificates among them may have been renewed since.</param>
public sealed record RebuildJournal(string Cluster, string Machine, string Copy, bool IsPlaced, string[] OtherUnits)
{
    public const string Path = OwnNames.Folder + "rebuild.json";
}

/// <param name="Agent">The digest of Daytwo's own program, which is in the machine's store.</param>
public sealed record RebuildOrder(string Cluster, string Machine, string Copy, SavedMachine Saved, string Agent);
