using Daytwo.Backup.Changes.Files;

namespace Daytwo.Backup.Changes.History;

/// <summary>Decides what must stay so that every moment of a window can be restored. Pure.</summary>
public static class HistoryRetention
{
    private static readonly TimeSpan ClockDifference = TimeSpan.FromMinutes(5);

    /// <param name="snapshots">Those that can be restored.</param>
    /// <param name="lines">Oldest first.</param>
    /// <param name="since">Where the window begins.</param>
    /// <param name="isWritten">Whether the newest line is being written, so that it stays however old it is.</param>
    public static KeptHistory Choose(
        IReadOnlyCollection<SnapshotPoint> snapshots, IReadOnlyList<HistoryLine> lines, DateTimeOffset since, bool isWritten)
    {
        var (kept, obsolete) = (new HashSet<string>(StringComparer.Ordinal), new List<ObsoleteChanges>());
        for (var i = 0; i < lines.Count; i++)
        {
            var line = lines[i];
            if (line.Until < since && (i < lines.Count - 1 || !isWritten))
            {
                obsolete.Add(new ObsoleteChanges(line.Id, long.MaxValue));
                continue;
            }

            foreach (var stretch in line.Stretches)
            {
                // Names do not show the key of a line, so each key keeps a start.
                var starts = snapshots.Where(snapshot => line.Continuing(snapshot) == stretch && !IsOfLaterCluster(snapshot, stretch))
                    .OrderBy(snapshot => snapshot.Revision)
                    .GroupBy(snapshot => snapshot.KeyId)
                    .Select(joined => joined.LastOrDefault(one => one.CreatedAt <= since) ?? joined.First())
                    .ToArray();
                kept.UnionWith(starts.Select(start => start.Id));
                if (starts.MinBy(start => start.Revision) is { } first
                    && stretch == line.Stretches[0] && first.CreatedAt <= since && first.Revision > stretch.FirstEnd)
                {
                    obsolete.Add(new ObsoleteChanges(line.Id, first.Revision));
                }
            }
        }

        return new KeptHistory(kept, obsolete);
    }

    /// <summary>A cluster that is built anew at the same addresses has the old etcd id, and passes through the old revisions.</summary>
    private static bool IsOfLaterCluster(SnapshotPoint snapshot, Stretch stretch) =>
        snapshot.Revision < stretch.Last && snapshot.CreatedAt > stretch.Until + ClockDifference;
}

/// <summary>What a window needs.</summary>
/// <param name="Snapshots">Ids of the snapshots that changes continue.</param>
/// <param name="Obsolete">Changes before the window.</param>
public sealed record KeptHistory(IReadOnlySet<string> Snapshots, IReadOnlyList<ObsoleteChanges> Obsolete);

/// <summary>Changes that nobody needs any more.</summary>
/// <param name="Before">Files that end before this revision can go.</param>
public sealed record ObsoleteChanges(LineId Line, long Before);
