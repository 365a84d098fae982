using Daytwo.Backup.Pruning;
using Daytwo.Storage;
using Daytwo.Unit.Tests.Backup.Support;

namespace Daytwo.Unit.Tests.Backup.Pruning;

public sealed class LeftoversTests : IAsyncDisposable
{
    private readonly FakeTimeProvider _time = new(Backups.Start);
    private readonly MemoryStore _store;

    public LeftoversTests() => _store = new MemoryStore(_time);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    [Fact]
    public async Task Leftovers_of_killed_runs_go_after_a_day_and_nothing_else()
    {
        await Backups.Take(_store, FakeSource.Of(10), time: _time);
        Put("snapshots/two/0123456789abcdef.db.gz");
        Put("snapshots/three/verification.json");
        Put("snapshots/one/ffffffffffffffff.db.gz");
        Put("snapshots/two/foreign.txt");
        Put("other/0123456789abcdef.db.gz");
        _store.Unfinished.Add(new UnfinishedWrite(ObjectKey.Of("snapshots/four/0123456789abcdef.db.gz"), "u", _time.GetUtcNow()));
        _store.Unfinished.Add(new UnfinishedWrite(ObjectKey.Of("other/thing"), "u", _time.GetUtcNow()));

        _time.Advance(Leftovers.SafeAge - TimeSpan.FromSeconds(1));
        Assert.Equal((0, 0), Counts(await Leftovers.Sweep(_store, Leftovers.SafeAge, Ct)));

        _time.Advance(TimeSpan.FromSeconds(1));
        var report = await Leftovers.Sweep(_store, Leftovers.SafeAge, Ct);
        Assert.Equal(
            ["snapshots/one/ffffffffffffffff.db.gz", "snapshots/three/verification.json", "snapshots/two/0123456789abcdef.db.gz"],
            report.Objects.Select(o => o.Key.Value).Order(StringComparer.Ordinal));
        Assert.Equal("snapshots/four/0123456789abcdef.db.gz", Assert.Single(report.Writes).Key.Value);
        Assert.Single((await Backups.Inventory(_store)).Snapshots);
        Assert.Equal(4, _store.Objects.Count);
        Assert.Single(_store.Unfinished);
    }

    [Fact]
    public async Task Leftovers_are_aged_by_the_stores_clock()
    {
        Put("snapshots/two/0123456789abcdef.db.gz");

        // Whatever this machine's clock says plays no role: the store has not aged.
        Assert.Equal((0, 0), Counts(await Leftovers.Sweep(_store, TimeSpan.FromHours(1), Ct)));
        Assert.Single(_store.Objects);
    }

    /// <summary>A request for each would take a quarter of an hour for 10,000 snapshots.</summary>
    [Fact]
    public async Task Whole_snapshots_cost_no_request_of_their_own()
    {
        await Backups.Take(_store, FakeSource.Of(10), time: _time);
        _time.Advance(TimeSpan.FromDays(9));
        var asked = new List<string>();
        _store.Before = (_, key) => asked.Add(key);

        await Leftovers.Sweep(_store, Leftovers.SafeAge, Ct);

        Assert.DoesNotContain(asked, key => key.StartsWith("snapshots/one/", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Leftovers_beside_a_manifest_that_cannot_be_read_stay()
    {
        Put("snapshots/two/0123456789abcdef.db.gz");
        Put("snapshots/two/ffffffffffffffff.db.gz");
        Put("snapshots/two/manifest.json");
        _time.Advance(TimeSpan.FromDays(9));
        Assert.Equal((0, 0), Counts(await Leftovers.Sweep(_store, Leftovers.SafeAge, Ct)));
        Assert.Equal(3, _store.Objects.Count);
    }

    [Fact]
    public async Task Leftovers_of_a_run_that_finishes_during_the_sweep_are_its_snapshot()
    {
        // Old data, as of a run that took more than a day, whose manifest appears right before the decision.
        Put("snapshots/one/0123456789abcdef.db.gz");
        _time.Advance(TimeSpan.FromDays(9));
        _store.Before = (action, key) =>
        {
            if (action == "find" && key == "snapshots/one/manifest.json")
            {
                _store.Before = (_, _) => { };
                Backups.Take(_store, FakeSource.Of(10), time: _time).GetAwaiter().GetResult();
            }
        };
        await Leftovers.Sweep(_store, Leftovers.SafeAge, Ct);
        Assert.Single((await Backups.Inventory(_store)).Snapshots);
    }

    [Fact]
    public async Task Pruner_that_dies_half_way_leaves_no_half_snapshot_listed()
    {
        await Backups.Take(_store, FakeSource.Of(10), time: _time);
        var entry = Assert.Single((await Backups.Inventory(_store)).Snapshots);
        _store.Before = (action, key) =>
        {
            if (action == "delete" && key.Contains(".db", StringComparison.Ordinal))
            {
                throw new StoreException(StoreFailure.Unreachable, "gone");
            }
        };
        await Assert.ThrowsAsync<StoreException>(() => new SnapshotPruner(_store).Delete(entry, Ct));
        _store.Before = (_, _) => { };
        Assert.Empty((await Backups.Inventory(_store)).Snapshots);
        _time.Advance(TimeSpan.FromDays(2));
        Assert.Equal((1, 0), Counts(await Leftovers.Sweep(_store, Leftovers.SafeAge, Ct)));
        Assert.Empty(_store.Objects);
    }

    private static (int Objects, int Writes) Counts(SweepReport report) => (report.Objects.Count, report.Writes.Count);

    private void Put(string key)
    {
        _store.Objects[key] = [1];
        _store.Modified[key] = _time.GetUtcNow();
    }
}
