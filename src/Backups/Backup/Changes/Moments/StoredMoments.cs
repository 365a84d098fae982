using System.Globalization;
using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Manifests;
using Daytwo.Storage;

namespace Daytwo.Backup.Changes.Moments;

/// <summary>Which moments a store can bring back, and which it cannot, as far as the names of its files tell.</summary>
/// <param name="Windows">Oldest first.</param>
/// <param name="Gaps">Between the windows, oldest first.</param>
/// <param name="Stranded">Stored changes that are newer than all that can be restored; null when there are none.</param>
public sealed record StoredMoments(IReadOnlyList<RestorableWindow> Windows, IReadOnlyList<MomentGap> Gaps, MomentGap? Stranded)
{
    /// <exception cref="StoreException">The store cannot be listed.</exception>
    public static async Task<StoredMoments> Read(IObjectStore store, Inventory inventory, CancellationToken ct) =>
        Of(inventory, await HistoryReader.Read(store, ct));

    public static StoredMoments Of(Inventory inventory, IReadOnlyList<HistoryLine> lines)
    {
        var windows = RestorableWindow.Of(inventory, lines);
        var gaps = new List<MomentGap>();
        RestorableWindow? before = null;
        foreach (var window in windows.OrderBy(window => window.Since))
        {
            if (before is not null && window.Since > before.Until)
            {
                var cause = window.Line == before.Line ? Missing(lines.First(line => line.Id == window.Line), before.Changes) : null;
                gaps.Add(new MomentGap(before.Until, window.Since, cause ?? "no changes are stored"));
            }

            before = before?.Until > window.Until ? before : window;
        }

        return new StoredMoments(windows, gaps, StrandedOf(inventory, lines, windows));
    }

    /// <summary>Until when changes can be restored that a snapshot lacks; null when there are none.</summary>
    public DateTimeOffset? After(SnapshotManifest snapshot) =>
        Windows is [.., var window] && window.Changes.Last > snapshot.Revision && window.Until > snapshot.CreatedAt ? window.Until : null;

    private static MomentGap? StrandedOf(Inventory inventory, IReadOnlyList<HistoryLine> lines, IReadOnlyList<RestorableWindow> windows)
    {
        DateTimeOffset?[] ends =
            [.. windows.Select(window => window.Until), .. RestorableWindow.Usable(inventory).Select(one => one.Manifest.CompletedAt)];
        if (lines.MaxBy(line => line.Until) is not { } newest || ends.Max() is not { } end || newest.Until <= end)
        {
            return null;
        }

        var reached = windows.LastOrDefault(window => window.Line == newest.Id)?.Changes;
        var why = (reached is null ? null : Missing(newest, reached)) ?? "they continue no snapshot that can be restored";
        return new MomentGap(end, newest.Until, $"later changes are stored, but {why}");
    }

    /// <summary>What is missing behind a stretch; null when it is the last.</summary>
    private static string? Missing(HistoryLine line, Stretch stretch) =>
        line.Stretches.FirstOrDefault(next => next.First > stretch.Last) is { } next
        ? string.Create(CultureInfo.InvariantCulture, $"the files of the revisions {stretch.Last + 1} to {next.First - 1} are missing")
        : null;
}

/// <summary>A time of which no moment can be restored.</summary>
public sealed record MomentGap(DateTimeOffset From, DateTimeOffset Until, string Cause)
{
    public override string ToString() => $"a gap from {WantedMoment.Text(From)} to {WantedMoment.Text(Until)} cannot be restored: {Cause}";
}
