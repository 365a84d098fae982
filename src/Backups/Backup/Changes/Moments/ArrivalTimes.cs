using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Reading;
using Daytwo.Storage;

namespace Daytwo.Backup.Changes.Moments;

/// <summary>Reads when the revisions of a window arrived.</summary>
/// <remarks>
/// The time in a file's name is not signed, so it only says which file to open first. Each file is read to its end, which proves that it
/// belongs to this line. Methods throw <see cref="SnapshotUnreadableException"/> for a file that is damaged or has another key.
/// </remarks>
internal sealed class ArrivalTimes(IObjectStore store, RestorableWindow window, EncryptionKey key)
{
    /// <summary>The last revision before the first one that arrived later. The snapshot holds what arrived while it was begun.</summary>
    public async Task<Cut> CutAt(DateTimeOffset time, CancellationToken ct)
    {
        var files = await HistoryReader.Find(store, window.Line, window.FirstRevision, window.Changes.Last, ct);
        foreach (var earlier in files.TakeWhile(file => file.Until <= time).OrderByDescending(file => file.Last))
        {
            var cut = await Advance(files, earlier.Last, time, ct);
            var at = cut.At ?? await Arrival(earlier, earlier.Last, ct);
            if (at <= time)
            {
                return cut with { At = at };
            }
        }

        var first = await Advance(files, window.FirstRevision - 1, time, ct);
        return first with { Revision = Math.Max(first.Revision, window.FirstRevision) };
    }

    /// <summary>A revision of the window, with its time.</summary>
    public async Task<Cut> CutAfter(long revision, CancellationToken ct)
    {
        if (revision == window.FirstRevision)
        {
            return new Cut(revision, null, null);
        }

        var files = await HistoryReader.Find(store, window.Line, revision, revision, ct);
        return new Cut(revision, files.Count == 0 ? null : await Arrival(files[0], revision, ct), null);
    }

    /// <returns>Without a time when no revision after <paramref name="start"/> had arrived.</returns>
    private async Task<Cut> Advance(IReadOnlyList<ChangeFileName> files, long start, DateTimeOffset time, CancellationToken ct)
    {
        var cut = new Cut(start, null, null);
        foreach (var file in files.Where(file => file.Last > cut.Revision))
        {
            ArrivedRevision? later = null;
            await foreach (var revision in ChangeFileReader.Read(store, file, key, leases: null, ct))
            {
                if (later is not null || revision.Content.Revision <= cut.Revision)
                {
                    continue;
                }

                if (revision.At > time)
                {
                    later = revision;
                }
                else
                {
                    cut = new Cut(revision.Content.Revision, revision.At, null);
                }
            }

            if (later is not null)
            {
                return cut with { LateUntil = later.IsLate ? later.At : null };
            }
        }

        return cut;
    }

    private async Task<DateTimeOffset?> Arrival(ChangeFileName file, long number, CancellationToken ct)
    {
        DateTimeOffset? at = null;
        await foreach (var revision in ChangeFileReader.Read(store, file, key, leases: null, ct))
        {
            if (revision.Content.Revision == number)
            {
                at = revision.At;
            }
        }

        return at;
    }
}

/// <param name="Revision">The last one that belongs to a moment.</param>
/// <param name="At">When it arrived.</param>
/// <param name="LateUntil">When the next one arrived, if it was read late.</param>
internal sealed record Cut(long Revision, DateTimeOffset? At, DateTimeOffset? LateUntil);
