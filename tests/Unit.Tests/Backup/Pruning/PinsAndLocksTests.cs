using Daytwo.Backup;
using Daytwo.Backup.Pruning;
using Daytwo.Storage;
using Daytwo.Unit.Tests.Backup.Support;
using static Daytwo.Unit.Tests.Backup.Pruning.Sketch;

namespace Daytwo.Unit.Tests.Backup.Pruning;

public sealed class PinsAndLocksTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(null, 10, 3), InlineData(10, 11, 4)]
    [InlineData(10, 10, 0)]
    public async Task Pin_that_was_added_after_the_listing_saves_the_snapshot(int? listed, int added, int objectsLeft)
    {
        var store = new MemoryStore();
        SnapshotId[] ids = [SnapshotId.Parse((await Backups.Take(store, FakeSource.Of(1))).Id)];
        await Pins.Add(store, listed is null ? [] : ids, At(listed ?? 0), Ct);
        var inventory = await Backups.Inventory(store);
        await Pins.Add(store, ids, At(added), Ct);
        var result = await new SnapshotPruner(store).Delete(inventory, [new(inventory.Snapshots[0].ForRetention(), false, ["old"])], Ct);
        Assert.Equal((objectsLeft > 0, objectsLeft), (result.Outcomes[0].Keep, store.Objects.Count));
    }

    [Fact]
    public async Task Lock_on_the_data_keeps_the_whole_snapshot_as_a_dry_run_foresees()
    {
        var store = new MemoryStore();
        await Backups.Take(store, FakeSource.Of(1));
        var (inventory, pruner) = (await Backups.Inventory(store), new SnapshotPruner(new StrictStore(store, At(0))));
        RetentionDecision[] decisions = [new(inventory.Snapshots[0].ForRetention(), false, ["old"])];
        PruneResult[] results = [await pruner.Foresee(inventory, decisions, Ct), await pruner.Delete(inventory, decisions, Ct)];
        Assert.All(results, result => Assert.Equal((true, LockText.Of(At(0))), (result.Outcomes[0].Keep, result.Outcomes[0].Reasons[0])));
        Assert.Equal(2, store.Objects.Count);
    }

    [Fact]
    public void Pinning_never_shortens_a_pin()
    {
        var store = Store("s1, s2 pinned=5, s3 pinned=20, s4");
        var pinned = store.Pinning([.. store.Snapshots.Take(3).Select(one => one.Id)], At(10));
        Assert.Equal([At(10), At(10), At(20), null], pinned.Snapshots.Select(one => one.PinnedUntil));
    }

    [Fact]
    public async Task Sweep_passes_over_what_is_young_or_locked()
    {
        var time = new FakeTimeProvider(At(0));
        var store = new MemoryStore(time) { Before = StrictStore.Refusing("delete", "/a/", StoreFailure.Locked) };
        await Backups.Take(store, FakeSource.Of(1));
        time.SetUtcNow(At(2000));
        foreach (var (file, minute) in new[] { ("a/0", 0), ("b/0", 0), ("b/1", 561), ("one/0", 0), ("one/1", 561) })
        {
            (store.Objects[$"snapshots/{file}.db"], store.Modified[$"snapshots/{file}.db"]) = ([1], At(minute));
        }

        var report = await Leftovers.Sweep(store, Leftovers.SafeAge, Ct);
        Assert.Equal(["snapshots/b/0.db", "snapshots/one/0.db"], report.Objects.Select(one => one.Key.Value));
    }
}
