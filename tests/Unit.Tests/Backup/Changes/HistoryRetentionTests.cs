using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Changes.History;

namespace Daytwo.Unit.Tests.Backup.Changes;

/// <summary>Lines and snapshots are named by the minute in which they began; a revision is written each minute.</summary>
public sealed class HistoryRetentionTests
{
    private static readonly DateTimeOffset Start = new(2026, 11, 21, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Every_moment_of_the_window_keeps_its_snapshot_and_its_changes_and_the_next_start_stays()
    {
        var kept = Choose(window: 100, [10, 60, 90, 120, 180], Line(5, (5, 200)));

        Assert.Equal(["120", "90"], kept.Snapshots.Order(StringComparer.Ordinal));
        Assert.Equal([(5, 90L)], Obsolete(kept));
    }

    [Fact]
    public void Behind_a_gap_the_first_snapshot_is_needed()
    {
        var kept = Choose(window: 100, [90, 130, 160, 190], Line(5, (5, 120)), Line(125, (125, 200)));

        Assert.Equal(["130", "90"], kept.Snapshots.Order(StringComparer.Ordinal));
        Assert.Equal([(5, 90L)], Obsolete(kept));
    }

    [Fact]
    public void A_missing_file_is_a_gap_too()
    {
        var kept = Choose(window: 100, [90, 130, 160], Line(5, (5, 120), (125, 200)));

        Assert.Equal(["130", "90"], kept.Snapshots.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_line_from_before_the_window_goes_as_a_whole_but_never_the_newest()
    {
        Assert.Equal([(5, long.MaxValue), (125, 130)], Obsolete(Choose(window: 300, [10, 130], Line(5, (5, 120)), Line(125, (125, 200)))));
        Assert.Empty(Obsolete(Choose(window: 300, [], Line(125, (125, 200)))));
    }

    [Fact]
    public void Nothing_goes_before_a_snapshot_is_old_enough() =>
        Assert.Empty(Obsolete(Choose(window: 5, [10, 60, 90], Line(5, (5, 200)))));

    private static KeptHistory Choose(int window, int[] snapshots, params HistoryLine[] lines) => HistoryRetention.Choose(
        [.. snapshots.Select(minute => new SnapshotPoint($"{minute}", "cafe", minute, Start.AddMinutes(minute)))],
        lines,
        Start.AddMinutes(window),
        isWritten: true);

    private static HistoryLine Line(int begun, params (long First, long Last)[] stretches) => new(
        LineId.Begin(Start.AddMinutes(begun), "cafe", "0123abcd"),
        [.. stretches.Select(stretch => new Stretch(stretch.First, stretch.First, stretch.Last, Start.AddMinutes(stretch.Last), 1))]);

    private static IEnumerable<(int, long)> Obsolete(KeptHistory kept) =>
        kept.Obsolete.Select(changes => ((int)(changes.Line.Since - Start).TotalMinutes, changes.Before));
}
