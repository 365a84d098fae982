using Daytwo.Backup.Changes.Files;

namespace Daytwo.Backup.Changes.History;

/// <summary>Decides what must stay so that every moment of a window can be restored. Pure.</summary>
internal static class HistoryRetention
{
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
            var grows = isWritten && i == lines.Count - 1;
            if (line.Until < since && !grows)
            {
                obsolete.Add(new ObsoleteChanges(line.Id, long.MaxValue));
                continue;
            }

            foreach (var stretch in line.Stretches)
            {
                // Names do not show the key of a line, so each key keeps a start.
                var byKey = snapshots.Where(snapshot => line.Continuing(snapshot) == stretch)
                    .OrderBy(snapshot => snapshot.Revision)
                    .ToLookup(snapshot => snapshot.KeyId);
                var starts = byKey.Select(joined => joined.LastOrDefault(one => one.CreatedAt <= since) ?? joined.First()).ToArray();
                kept.UnionWith(starts.Select(start => start.Id));
                if (grows && stretch == line.Stretches[^1])
                {
                    // The next start stays, too: a retention that is shorter than the window would never let one grow old enough.
                    kept.UnionWith(byKey.SelectMany(joined => joined.Where(one => one.CreatedAt > since).Take(1)).Select(next => next.Id));
                }

                if (starts.MinBy(start => start.Revision) is { } first
                    && stretch == line.Stretches[0] && first.CreatedAt <= since && first.Revision > stretch.FirstEnd)
                {
                    obsolete.Add(new ObsoleteChanges(line.Id, first.Revision));
                }
            }
        }

        return new KeptHistory(kept, obsolete);
    }
}

/// <summary>What a window needs.</summary>
/// <param name="Snapshots">Ids of the snapshots that changes continue.</param>
/// <param name="Obsolete">Changes before the window.</param>
internal sealed record KeptHistory(IReadOnlySet<string> Snapshots, IReadOnlyList<ObsoleteChanges> Obsolete);

/// <summary>Changes that nobody needs any more.</summary>
/// <param name="Before">Files that end before this revision can go.</param>
public sealed record ObsoleteChanges(LineId Line, long Before);
