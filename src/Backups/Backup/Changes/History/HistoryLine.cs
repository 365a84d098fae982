using Daytwo.Backup.Changes.Files;

namespace Daytwo.Backup.Changes.History;

/// <summary>What is stored of a line.</summary>
/// <param name="Stretches">Ascending. There is one, unless files are missing.</param>
public sealed record HistoryLine(LineId Id, IReadOnlyList<Stretch> Stretches)
{
    internal static readonly TimeSpan ClockDifference = TimeSpan.FromMinutes(5);

    public DateTimeOffset Until => Stretches[^1].Until;

    public long Last => Stretches[^1].Last;

    /// <summary>
    /// The stretch that continues a snapshot; null when none does. Both then hold the snapshot's last revision, so a rebuild can see
    /// whether they agree about it.
    /// </summary>
    public Stretch? Continuing(SnapshotPoint snapshot) => snapshot.ClusterId == Id.ClusterId && snapshot.CreatedAt >= Id.Since
        ? Stretches.FirstOrDefault(stretch => stretch.Contains(snapshot.Revision) && !IsOfLaterCluster(snapshot, stretch))
        : null;

    /// <summary>A cluster that is built anew at the same addresses has the old etcd id, and passes through the old revisions.</summary>
    private static bool IsOfLaterCluster(SnapshotPoint snapshot, Stretch stretch) =>
        snapshot.Revision < stretch.Last && snapshot.CreatedAt > stretch.Until + ClockDifference;
}

/// <summary>Where in the history of a cluster a full snapshot is.</summary>
/// <param name="CreatedAt">When it was begun.</param>
public sealed record SnapshotPoint(string Id, string ClusterId, long Revision, DateTimeOffset CreatedAt)
{
    /// <summary>Changes continue only a snapshot of their own key.</summary>
    internal string? KeyId { get; init; }
}
