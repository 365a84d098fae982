using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Storage;
using Daytwo.Unit.Tests.Backup.Support;
using static Daytwo.Unit.Tests.Backup.Pruning.Sketch;

namespace Daytwo.Unit.Tests.Backup.Pruning;

public sealed class ClaimTests
{
    [Theory]
    [InlineData("g2 began=100, s100 beef, s101 beef prod@there", null), InlineData("g2 began=100, s101 beef", "TwoClusters")]
    [InlineData("g0 beef, g1, g2 began=100, s105 of=g1, s106 of=g2, s107 of=g0", null)]
    [InlineData("g1, g2 began=100, s106 of=g1", "TwoClusters")]
    [InlineData("g1 beef, g2 began=100, c5-100 beef, c6-101, c7-101 dead, c8-101 beef other@here", null)]
    [InlineData("g1 beef prod@there, g2 began=100, c5-101 beef", null), InlineData("g1 beef, g2 began=100, c5-101 beef", "TwoClusters")]
    [InlineData("g2, g2b", "Superseded"), InlineData("g2, g3 new@there took=prod@here", "Superseded")]
    [InlineData("unreadable", "GenerationUnreadable")]
    public void Doubt_about_the_owner_stops_all_deleting(string store, string? reason)
    {
        var plan = DeleteAll(Store(store + ", s1"));
        Assert.Equal((reason, reason is null), (plan.Doubt?.Reason.ToString(), plan.Obsolete.Any()));
    }

    [Theory]
    [InlineData("g2, s10, s20 other@there, s30 prod@there beef at=0", true)]
    [InlineData("g2, s10, s20 prod@there", false), InlineData("g2, s10 other@there", true)]
    [InlineData("g2 beef, s10 other@there", false)]
    [InlineData("g0 other@there, g1 prod@there beef, g2 beef took=old@there", true)]
    [InlineData("g0 other@there, g1 prod@there began=60", false), InlineData("g1 prod@there, g2 began=50", false)]
    [InlineData("g0 prod@there began=99, g1 prod@there began=50, g2 began=50, s60", false)]
    [InlineData("g0, g1 prod@there, g2 began=50, s60", true)]
    [InlineData("g1 prod@there began=51, g2 began=60, g3 other@there, g4 prod@far beef, s70", true)]
    public void Changes_are_own_unless_a_namesake_with_that_etcd_may_have_written_them(string store, bool areOwn) =>
        Assert.Equal(areOwn, DeleteAll(Store(store + ", c5-50")).Changes.Count > 0);

    [Theory]
    [InlineData("s10 beef", false), InlineData("g1 beef, g2 of=g1, s10 of=g1 beef", false)]
    [InlineData("g1, g2, s10 of=g1", true), InlineData("g2 began=10, s10 beef", false)]
    [InlineData("g2 began=10, s10 beef old@there", true), InlineData("g1 began=9 beef, g2 of=g1 began=20, s10 beef", false)]
    [InlineData("g1 began=9 beef, g2 of=g1 began=20, s10 dead", true)]
    public void Snapshot_is_of_a_side_branch_unless_an_ancestor_took_it(string things, bool isAside)
    {
        var store = Store(things);
        Assert.Equal(isAside, ClaimIn(store).IsOfSideBranch(store.Snapshots[0], store.Generations));
    }

    [Fact]
    public void Person_acts_for_the_newest_generation_and_needs_the_key()
    {
        var store = Store("g1, g2, g3 other@here, s1, s2 key=k7, s3 prod@there key=k8");
        var claim = Claim.OfPerson(["prod@here", "old@far"], store.Generations);
        var plan = Deletions.Decide(store, claim, new DeletionGoal.Everything(IsOneOff: true), At(1000));
        Assert.Equal(("g2", "s1"), (claim.Generation?.Id, Names(plan.Obsolete)));
        Assert.Equal(["prod@there", "k7"], plan.Snapshots.Take(2).Select(kept => kept.Reasons[0].Split(' ')[^1]));
    }

    [Fact]
    public async Task Generation_counts_only_if_its_file_is_unchanged_and_is_signed_only_by_its_key()
    {
        var (store, ct) = (new MemoryStore(), TestContext.Current.CancellationToken);
        var written = await GenerationFiles.Write(store, Store("g1").Generations.All[0].Record, Backups.Key, ct);
        var plain = await GenerationFiles.Write(store, written.Record with { Number = 2 }, key: null, ct);
        store.Objects["generations/3-renamed.json"] = store.Objects[$"generations/{written.Id}.json"];
        (store.Objects["generations/4.json"], store.Objects["generations/5.json"], store.Objects["generations/note"]) = ([1], [], [1]);
        var (read, keyless) = (await GenerationFiles.Read(store, Backups.Key, ct), await GenerationFiles.Read(store, key: null, ct));
        Assert.Equal([(written.Id, written.IsSigned), (plain.Id, false)], read.All.Select(one => (one.Id, one.IsSigned)));
        Assert.Equal([(true, false), (false, true)], keyless.All.Select(one => (Generation.IsFirst(one.Id), one.IsSigned)));
        Assert.Equal(["generations/3-renamed.json", "generations/4.json", "generations/5.json"], read.Unreadable);
        store.Before = StrictStore.Refusing("read", written.Id, StoreFailure.Archived);
        Assert.Equal(4, (await GenerationFiles.Read(store, Backups.Key, ct)).Unreadable.Count);
    }

    private static DeletionPlan DeleteAll(StoreState store) =>
        Deletions.Decide(store, ClaimIn(store), new DeletionGoal.Everything(IsOneOff: true), At(1000));
}
