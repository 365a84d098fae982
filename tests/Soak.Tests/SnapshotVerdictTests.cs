using Daytwo.Soak.Verdicts;

namespace Daytwo.Soak.Tests;

public sealed class SnapshotVerdictTests
{
    private static readonly Write[] Writes = [new("a", "", 10, At(1)), new("b", "", 20, At(2)), new("c", "", 30, At(3))];

    [Fact]
    public void Snapshot_with_all_writes_up_to_its_revision_passes() =>
        Assert.Empty(SnapshotVerdict.Of([Opened(20, "a", "b")], Writes, []));

    [Fact]
    public void Snapshot_that_lacks_a_write_fails() =>
        Assert.StartsWith(
            "snapshot s lacks acknowledged writes: 1, first b", Assert.Single(SnapshotVerdict.Of([Opened(20, "a")], Writes, [])));

    [Fact]
    public void Snapshot_that_does_not_open_fails_beside_good_ones() => Assert.Equal(
        ["snapshot t does not restore: frame 2 does not decrypt"],
        SnapshotVerdict.Of([Opened(10, "a"), new("t", null, "frame 2 does not decrypt")], Writes, []));

    [Fact]
    public void Snapshot_that_is_older_than_its_manifest_says_fails()
    {
        var snapshot = Opened(20, "a", "b");

        var problems = SnapshotVerdict.Of([snapshot with { Opened = snapshot.Opened! with { Revision = 19 } }], Writes, []);

        Assert.Equal(["snapshot s has revision 19, and its manifest says 20"], problems);
    }

    [Theory]
    [InlineData(5, 0)]
    [InlineData(15, 1)]
    public void Only_a_restore_before_the_snapshot_excuses_what_it_lacks(int restoreBegun, int problems)
    {
        var restore = new Restore(Revision: 10, Reached: 30, At(restoreBegun), At(restoreBegun + 1));

        Assert.Equal(problems, SnapshotVerdict.Of([Opened(1_000_000_030, "a")], Writes, [restore]).Count());
    }

    [Fact]
    public void Empty_store_fails() => Assert.Equal(["the store has no snapshot"], SnapshotVerdict.Of([], Writes, []));

    private static DateTimeOffset At(int seconds) => DateTimeOffset.UnixEpoch.AddSeconds(seconds);

    private static KeptSnapshot Opened(long revision, params string[] keys) =>
        new("s", new OpenedSnapshot(revision, At(10), revision, keys.ToHashSet()));
}
