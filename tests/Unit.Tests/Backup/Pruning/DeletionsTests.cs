using Daytwo.Backup;
using Daytwo.Backup.Pruning;
using static Daytwo.Unit.Tests.Backup.Pruning.Sketch;

namespace Daytwo.Unit.Tests.Backup.Pruning;

/// <summary>Rows have the store, the goal, and what goes. It is minute 1000; 7 days have 10080 minutes, and 30 days 43200.</summary>
public sealed class DeletionsTests
{
    [Theory]
    [InlineData("s0 requested, s1 requested, s10", "last=1 now=10081", "s0")]
    [InlineData("s0 requested, s10", "everything", "s10"), InlineData("s0 requested, s10", "one-off", "s0 s10")]
    [InlineData("s1 pinned=1000, s2 pinned=1001, s3 locked=1000, s4 locked=1001", "one-off", "s1 s3")]
    [InlineData("s0, s1060, s1061, s1062", "last=1", "s0")]
    [InlineData("s0 rev=99, s1 rev=98, s2 rev=10, s3 rev=99 damaged, s10", "last=1 now=43201", "s0 s2 s3")]
    [InlineData("g1, g2 began=50, s0 of=g2, s10 of=g1", "maxAge=120", "s10")]
    [InlineData("s0, s10", "last=0", ""), InlineData("s0, s60, s70, s120", "hourly=2", "s0 s60")]
    [InlineData("s0, s2000, s44640, s570240", "monthly=3 now=600000", "s0")]
    [InlineData("s0, s10", "maxAge=119 window=500", ""), InlineData("s0, s10", "maxAge=500 window=119", "")]
    public void Snapshot_goes_only_when_no_promise_keeps_it(string store, string goal, string gone) =>
        Assert.Equal(gone, Gone(store, goal));

    [Theory]
    [InlineData("g2, c5-200, s10, s100, s190, s300", "last=1 window=900", "s10 s190 c5<100")]
    [InlineData("c5-200, s10, s300", "last=1 window=800", "c5<10"), InlineData("c5-200, s5, s300", "last=1 window=900", "")]
    [InlineData("c5-200, s10, s60, s300", "last=1 changes", "s10 s60 c5<10")]
    [InlineData("c5-200, s10 damaged, s20 archived, s30, s40, s300", "last=1", "s10 s20 s40")]
    [InlineData("c5-200, s10, s20 key=a, s30 key=a, s300", "last=1 window=900", "s20 c5<10")]
    [InlineData("c5-200 other@here, s10, s20", "one-off", "s20"), InlineData("c5-200, s10 prod@there, s20, s30", "one-off", "s30")]
    [InlineData("c5-200, s10, s20, s30", "named=s10,s20", "s20")]
    [InlineData("g2 began=200, c5-200, s1 pinned=50000, s10 pinned=50000", "one-off now=43400", "")]
    [InlineData("g2 began=200, c5-200, s10 pinned=50000", "one-off now=43401", "c5")]
    [InlineData("g2 began=200, c5-200, s1 pinned=50000, s10 pinned=1000", "one-off", "s10 c5")]
    [InlineData("g1 beef, g2 began=300, c5-200, c210-250 beef, s10", "window=120 written", "c210 c5<10")]
    [InlineData("g1 beef, g2 began=300, c210-250 beef", "window=120 written", "c210")]
    [InlineData("g1, g2 began=250, c5-200, s10, s60 of=g1, s70 of=g1, s300", "last=1 window=900", "s60 c5<10")]
    public void Changes_stay_with_their_start_unless_they_are_own_and_outdated(string store, string goal, string gone) =>
        Assert.Equal(gone, Gone(store, goal));

    [Theory]
    [InlineData("", "s59 s61 s62 s63"), InlineData("damaged", "")]
    [InlineData("prod@object", "")]
    public void Of_many_requests_the_newest_24_good_ones_of_an_owner_and_the_first_of_each_hour_stay(string later, string gone) =>
        Assert.Equal(
            gone, Gone(string.Join(", ", Enumerable.Range(58, 30).Select(i => $"s{i} requested {(i > 63 ? later : "")}")), "everything"));

    [Theory]
    [InlineData(4320, " 3 "), InlineData(2160, " 36 ")]
    [InlineData(150, " 02:30:00")]
    public void Reasons_name_the_age_limit(int minutes, string age) => Assert.All(
        Plan("s0, s9000", $"maxAge={minutes} now=9000").Snapshots, one => Assert.Contains(age, one.Reasons[0], StringComparison.Ordinal));

    private static string Gone(string store, string goal) => string.Join(' ', Plan(store, goal).Changes
        .Select(cut => $"c{(cut.Line.Since - At(0)).TotalMinutes}{(cut.Before == long.MaxValue ? "" : $"<{cut.Before}")}")
        .Prepend(Names(Plan(store, goal).Obsolete))).Trim();

    private static DeletionPlan Plan(string things, string wish)
    {
        var (store, words) = (Store(things), new Sketch(wish));
        var rules = new RetentionPolicy { Last = words.Number("last"), Hourly = words.Number("hourly"), Monthly = words.Number("monthly") };
        var changes = words.Has("changes") || Span("window") is not null ? new ChangesPolicy(Span("window"), words.Has("written")) : null;
        DeletionGoal goal = words.Has("everything") || words.Has("one-off") ? new DeletionGoal.Everything(words.Has("one-off"))
            : words.List("named") is [_, ..] ids ? new DeletionGoal.Named(ids.Select(id => SnapshotId.Parse(id)).ToHashSet())
            : new DeletionGoal.Thin(rules with { MaxAge = Span("maxAge") }, changes);
        return Deletions.Decide(store, ClaimIn(store), goal, At(words.Number("now") ?? 1000));

        TimeSpan? Span(string key) => words.Number(key) * TimeSpan.FromMinutes(1);
    }
}
