using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Storage;
using Daytwo.Unit.Tests.Backup.Pruning;
using Daytwo.Unit.Tests.Backup.Support;
using static Daytwo.Unit.Tests.Backup.Changes.StoredChanges;

namespace Daytwo.Unit.Tests.Backup.Changes;

/// <summary>The store has files of the revisions 10-19, 20-29, 22-25 and 40-49.</summary>
public sealed class StoredHistoryTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Files_that_touch_or_overlap_are_one_stretch()
    {
        var store = await Stored();
        long[] sizes = [.. store.Objects.Values.Select(bytes => bytes.LongLength)];
        Assert.Equal(
            [new(10, 19, 29, Start.AddSeconds(29), sizes[..3].Sum()), new Stretch(40, 49, 49, Start.AddSeconds(49), sizes[3])],
            Assert.Single(await HistoryReader.Read(store, Ct)).Stretches);
    }

    [Theory]
    [InlineData("cafe", 10, 0, true), InlineData("cafe", 10, -1, false)]
    [InlineData("beef", 10, 0, false), InlineData("cafe", 28, 329, true)]
    [InlineData("cafe", 28, 330, false), InlineData("cafe", 29, 330, true)]
    public async Task Line_continues_only_snapshots_of_its_own_cluster_and_time(string etcd, long rev, int at, bool does) =>
        Assert.Equal(does, (await HistoryReader.Read(await Stored(), Ct))[0].Continuing(new("s", etcd, rev, Start.AddSeconds(at))) != null);

    [Theory]
    [InlineData(19, true, "none", 0), InlineData(29, true, "none", 2)]
    [InlineData(99, false, "none", 0), InlineData(99, true, "029-", 1)]
    public async Task Files_that_end_before_a_revision_go_up_to_the_first_locked_one(long before, bool may, string locked, int deleted)
    {
        var store = await Stored();
        store.Before = StrictStore.Refusing("delete", locked, StoreFailure.Locked);
        Assert.Equal((deleted, 4 - deleted), (await HistoryPruner.Delete(store, new(Line, before), () => may, Ct), store.Objects.Count));
    }

    [Theory]
    [InlineData(new[] { 5, 10 }, null, "4 files: 30 to 39"), InlineData(new[] { 5, 9 }, null, "4 files: 9 to 9, 30 to 39")]
    [InlineData(new[] { 45, 20, 19 }, 19, "2 files: "), InlineData(new[] { 29, 30 }, 29, "1 files: 30 to 39")]
    [InlineData(new[] { 39 }, 39, "1 files: 30 to 39"), InlineData(new[] { 40 }, 40, "1 files: ")]
    [InlineData(new[] { 31, 32 }, 31, "0 files: 30 to 39"), InlineData(new[] { 50 }, 50, null)]
    public async Task Check_finds_the_revisions_that_are_missing_up_to_the_next_snapshot(int[] snapshots, int? only, string? found)
    {
        var taken = await Snapshot();
        InventoryEntry[] entries = [.. snapshots.Select(revision => taken with { Manifest = taken.Manifest with { Revision = revision } })];
        var chosen = entries.FirstOrDefault(entry => entry.Manifest.Revision == only);
        var outcome = await new ChangesCheck(await Stored(), key: null).Run(new Inventory(entries, []), chosen, Ct);
        var holes = outcome?.Faults.Select(fault => string.Join(" to ", fault.Split(' ').Where(word => word.All(char.IsDigit))));
        Assert.Equal(found, outcome is null ? null : $"{outcome.Unread} files: {string.Join(", ", holes!)}");
    }

    [Theory]
    [InlineData("beef", 0), InlineData("cafe", -1)]
    public async Task Check_of_a_snapshot_ignores_lines_of_another_etcd_or_a_later_time(string etcd, int at)
    {
        var taken = await Snapshot();
        var manifest = taken.Manifest with { Origin = taken.Manifest.Origin with { ClusterId = etcd }, CreatedAt = Start.AddSeconds(at) };
        Assert.Null(await new ChangesCheck(await Stored(), key: null).Run(new Inventory([], []), taken with { Manifest = manifest }, Ct));
    }

    [Fact]
    public async Task Damaged_file_is_a_fault_and_one_of_another_key_is_unread_and_the_first_of_them_ends_a_moment()
    {
        var (store, taken) = (await Stored(), await Snapshot());
        var (check, damaged) = (new ChangesCheck(store, Backups.Key), await Store(store, 50, 59));
        store.Objects[damaged.Key.Value][^1] ^= 1;
        await Store(store, 60, 69, key: Backups.OtherKey);
        await Store(store, 70, 79, key: Backups.OtherKey);
        var outcome = await check.Run(new Inventory([taken], []), taken, Ct);
        Assert.Equal((4, 2), (outcome!.Files, outcome.Unread));
        Assert.Contains(damaged.Key.Value, Assert.Single(outcome.Faults), StringComparison.Ordinal);
        Assert.Equal(49, await check.LastReadable(new Moment(taken, Line, 79, null), Ct));
        Assert.Null(await check.LastReadable(new Moment(taken, Line, 49, null), Ct));
    }

    private static async Task<InventoryEntry> Snapshot() =>
        new(default, await Backups.Take(new MemoryStore(), FakeSource.Of(1), time: new FakeTimeProvider(Start)), default, null);

    private static async Task<MemoryStore> Stored()
    {
        var store = new MemoryStore();
        _ = (await Store(store, 10, 19), await Store(store, 20, 29), await Store(store, 22, 25), await Store(store, 40, 49));
        return store;
    }
}
