using Daytwo.Backup.Pruning;
using Daytwo.Storage;
using Daytwo.Unit.Tests.Backup.Support;

namespace Daytwo.Unit.Tests.Backup.Pruning;

public sealed class SnapshotPrunerTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Locked_snapshot_is_kept_with_the_end_of_its_lock_and_the_others_are_deleted()
    {
        var result = await Prune(
            new StoreException(StoreFailure.Locked, "no") { LockedUntil = new DateTimeOffset(2027, 1, 31, 0, 0, 0, TimeSpan.Zero) });
        Assert.Null(result.Failure);
        Assert.Equal(
            [
                "a: delete (no rule keeps it)",
                "b: keep (locked until 2027-01-31 00:00:00Z)",
                "c: delete (no rule keeps it)",
                "d: keep (newest)",
            ],
            result.Outcomes.Select(o => o.ToString()).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Failure_of_the_store_ends_it_and_what_was_deleted_before_is_known()
    {
        var result = await Prune(new StoreException(StoreFailure.Denied, "no"));
        Assert.Equal(StoreFailure.Denied, result.Failure?.Failure);
        Assert.Equal(
            [
                "a: keep (not deleted because of an error)",
                "b: keep (not deleted because of an error)",
                "c: delete (no rule keeps it)",
                "d: keep (newest)",
            ],
            result.Outcomes.Select(o => o.ToString()).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Backlog_is_deleted_and_reported_in_the_order_of_the_decisions()
    {
        var time = new FakeTimeProvider(Backups.Start);
        await using var store = new MemoryStore(time);
        for (var number = 0; number < 70; number++, time.Advance(TimeSpan.FromHours(1)))
        {
            await Backups.Take(store, FakeSource.Of(1), id: $"s{number:00}", time: time);
        }

        var inventory = await Backups.Inventory(store);
        var decisions = Retention.Choose(
            inventory.Snapshots.Select(s => s.ForRetention()), new RetentionPolicy { Last = 2 }, time.GetUtcNow());

        var result = await new SnapshotPruner(store).Delete(inventory, decisions, Ct);

        Assert.Null(result.Failure);
        Assert.Equal(decisions, result.Outcomes);
        Assert.Equal(["s69", "s68"], (await Backups.Inventory(store)).Snapshots.Select(s => s.Id.Value));
    }

    /// <summary>Deletes all but the newest of four snapshots, where the store refuses to delete the second.</summary>
    private static async Task<PruneResult> Prune(StoreException refusal)
    {
        var time = new FakeTimeProvider(Backups.Start);
        var store = new MemoryStore(time);
        foreach (var id in new[] { "a", "b", "c", "d" })
        {
            await Backups.Take(store, FakeSource.Of(1), id: id, time: time);
            time.Advance(TimeSpan.FromHours(1));
        }

        store.Before = (action, key) =>
        {
            if (action == "delete" && key.StartsWith("snapshots/b/", StringComparison.Ordinal))
            {
                throw refusal;
            }
        };
        var inventory = await Backups.Inventory(store);
        var newest = inventory.Snapshots[0].Id;
        return await new SnapshotPruner(store).Delete(
            inventory,
            [
                .. inventory.Snapshots.Select(s => new RetentionDecision(
                    s.ForRetention(), s.Id == newest, [s.Id == newest ? "newest" : "no rule keeps it"])),
            ],
            Ct);
    }
}
