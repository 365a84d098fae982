using Daytwo.Backup.Changes.Moments;
using Daytwo.Objects.Reading;

namespace Daytwo.Cli.Objects;

/// <summary>What a command reads of snapshots.</summary>
/// <param name="Selection">What the user asked for.</param>
internal sealed record SavedQuery(ObjectSelection Selection)
{
    /// <summary>All that is read for it.</summary>
    public IReadOnlyList<ObjectSelection> Area { get; init; } = [Selection];

    /// <summary>
    /// Whether it tells what is stored, however little. Then a first snapshot that is damaged is passed over like any other.
    /// </summary>
    public bool IsHistory { get; init; }

    /// <summary>A moment of the store in place of all that the options choose; null for none.</summary>
    public WantedMoment? Instead { get; init; }
}

/// <summary>Which stored state the user chose. Without any it is the newest.</summary>
internal sealed record SavedChoice(string? Id, DateTimeOffset? Time, long? Revision)
{
    public bool IsMade => Id is not null || Time is not null || Revision is not null;
}
