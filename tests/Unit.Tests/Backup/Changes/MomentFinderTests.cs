using Daytwo.Backup.Catalog;
using Daytwo.Backup.Changes.Files;
using Daytwo.Backup.Changes.Moments;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Reading;
using Daytwo.Unit.Tests.Backup.Support;

namespace Daytwo.Unit.Tests.Backup.Changes;

/// <summary>The snapshots have revision 42, and changes arrive one a second.</summary>
public sealed class MomentFinderTests : IAsyncDisposable
{
    private readonly MemoryStore _store = new();

    [Theory]
    [InlineData("2026-11-21T03:00:55Z", 55)]
    [InlineData("2026-11-21T04:00:55.999+01:00", 55)]
    [InlineData("2026-11-21T03:01:00Z", 60)]
    [InlineData("2026-11-21T03:01:39Z", 99)]
    [InlineData("57", 57)]
    [InlineData("latest", 99)]
    [InlineData("42", 42)]
    public async Task A_moment_ends_with_the_last_revision_that_had_arrived(string wanted, long expected)
    {
        await Snapshot(second: 41);
        await StoredChanges.Store(_store, 30, 60);
        await StoredChanges.Store(_store, 50, 70);
        await StoredChanges.Store(_store, 71, 99);

        var found = await Find(wanted);

        Assert.Equal((expected, "one"), (found.Revision, found.Snapshot.Id.Value));
        Assert.Null(found.LateUntil);
    }

    [Theory]
    [InlineData("latest", 55, 55, false)]
    [InlineData("latest", 60, 90, false)]
    [InlineData("latest", 61, 60, true)]
    [InlineData("latest", 7, 90, true)]
    [InlineData("57", 61, 90, false)]
    public async Task Latest_is_a_snapshot_when_the_changes_end_before_it(string wanted, long revision, int second, bool isSnapshot)
    {
        await Snapshot(second: 41);
        await StoredChanges.Store(_store, 30, 60);
        var first = Assert.Single((await Backups.Inventory(_store, Backups.Key)).Snapshots);
        var at = StoredChanges.Start.AddSeconds(second);
        var newer = first with { Manifest = first.Manifest with { Revision = revision, CreatedAt = at, CompletedAt = at } };

        var found = await LatestData.Snapshot(_store, new([newer, first], []), WantedMoment.Parse(wanted), CancellationToken.None);

        Assert.Equal(isSnapshot ? newer : null, found);
    }

    [Fact]
    public async Task Changes_that_were_read_late_make_a_time_uncertain()
    {
        await Snapshot(second: 41);
        await StoredChanges.Store(_store, 42, 80, lateUntil: 60);

        var found = await Find("2026-11-21T03:00:50Z");

        Assert.Equal((42, StoredChanges.Start.AddSeconds(60)), (found.Revision, found.LateUntil));
    }

    [Theory]
    [InlineData("2026-11-21T03:00:20Z")]
    [InlineData("2026-11-21T03:02:00Z")]
    [InlineData("41")]
    [InlineData("61")]
    [InlineData("100")]
    public async Task What_no_history_reaches_is_refused_with_what_can_be_restored(string wanted)
    {
        await Snapshot(second: 41);
        await StoredChanges.Store(_store, 30, 60);
        await StoredChanges.Store(_store, 65, 99);

        var refused = await Assert.ThrowsAsync<MomentUnavailableException>(() => Find(wanted));

        Assert.Contains(
            "Choose a moment from 2026-11-21T03:00:41Z to 2026-11-21T03:01:00Z (revisions 42 to 60)", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(90, "another")]
    [InlineData(900, null)]
    public async Task Snapshot_of_a_cluster_that_was_built_anew_with_the_same_etcd_id_starts_no_older_changes(int second, string? cluster)
    {
        await Snapshot(second: 41);
        await StoredChanges.Store(_store, 30, 60);
        var first = Assert.Single((await Backups.Inventory(_store, Backups.Key)).Snapshots);
        var at = StoredChanges.Start.AddSeconds(second);
        var old = first with { Manifest = first.Manifest with { Owner = Owner("old") } };
        var anew = first with { Manifest = first.Manifest with { Revision = 50, CreatedAt = at, Owner = Owner(cluster) } };

        var found = await MomentFinder.Find(_store, new([anew, old], []), Backups.Key, WantedMoment.Parse("55"), CancellationToken.None);

        Assert.Same(old, found.Snapshot);

        static SnapshotOwner Owner(string? cluster) => new("EtcdBackup", "prod", "uid") { Cluster = cluster };
    }

    [Theory]
    [InlineData("latest", null)]
    [InlineData("2026-11-21T03:00:55Z", null)]
    [InlineData("2026-11-21T03:00:45Z", "cafe")]
    [InlineData("2026-11-21T03:01:30Z", "cafe")]
    [InlineData("99", "cafe")]
    public async Task Moment_that_a_cluster_and_its_clone_both_have_is_refused(string wanted, string? etcd)
    {
        var inventory = await ClusterAndClone();

        var finding = MomentFinder.Find(_store, inventory, Backups.Key, WantedMoment.Parse(wanted), CancellationToken.None);

        if (etcd is null)
        {
            var refused = await Assert.ThrowsAsync<MomentUnavailableException>(() => finding);
            Assert.Contains("Name a revision", refused.Message, StringComparison.Ordinal);
        }
        else
        {
            Assert.Equal(etcd, (await finding).Line.ClusterId);
        }
    }

    [Fact]
    public async Task Objects_of_a_time_that_a_cluster_and_its_clone_both_have_are_refused()
    {
        var snapshots = (await ClusterAndClone()).Snapshots;

        await Assert.ThrowsAsync<MomentUnavailableException>(
            () => MomentFinder.Continue(_store, snapshots, Backups.Key, StoredChanges.Start.AddSeconds(55), CancellationToken.None));
    }

    [Fact]
    public async Task A_snapshot_from_before_a_line_does_not_belong_to_it()
    {
        await Snapshot(second: -5);
        await StoredChanges.Store(_store, 30, 60);

        Assert.Contains(
            "no changes that continue a snapshot", (await Assert.ThrowsAsync<MomentUnavailableException>(() => Find("50"))).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("yesterday")]
    [InlineData("2026-11-21T03:00:20")]
    [InlineData("2026-11-21")]
    [InlineData("-5")]
    [InlineData("0")]
    [InlineData("")]
    public void Anything_but_a_time_with_its_offset_or_a_revision_is_refused(string text) =>
        Assert.Contains("2026-12-22T14:04:59Z", Assert.Throws<FormatException>(() => WantedMoment.Parse(text)).Message, StringComparison.Ordinal);

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    [Theory]
    [InlineData(null, 99)]
    [InlineData(55, 55)]
    [InlineData(500, 99)]
    public async Task A_snapshot_is_continued_up_to_a_time_or_as_far_as_changes_are_stored(int? second, long expected)
    {
        await Snapshot(second: 41);
        await StoredChanges.Store(_store, 30, 99);
        var snapshots = (await Backups.Inventory(_store, Backups.Key)).Snapshots;
        DateTimeOffset? until = second is { } seconds ? StoredChanges.Start.AddSeconds(seconds) : null;

        var moments = await MomentFinder.Continue(_store, snapshots, Backups.Key, until, TestContext.Current.CancellationToken);

        Assert.Equal(expected, moments["one"].Revision);
    }

    [Theory]
    [InlineData(50, true)]
    [InlineData(50, false)]
    [InlineData(500, true)]
    [InlineData(500, false)]
    public async Task The_time_in_the_name_of_a_file_changes_no_moment(int claimed, bool keepsOriginal)
    {
        await Snapshot(second: 41);
        await StoredChanges.Store(_store, 30, 60);
        var middle = await StoredChanges.Store(_store, 61, 80);
        var last = await StoredChanges.Store(_store, 81, 99);
        await StoredChanges.Misname(_store, middle, claimed, keepsOriginal);
        await StoredChanges.Misname(_store, last, claimed + 20, keepsOriginal);
        var snapshots = (await Backups.Inventory(_store, Backups.Key)).Snapshots;

        for (var second = 43; second <= 120; second++)
        {
            var time = StoredChanges.Start.AddSeconds(second);
            var expected = (Math.Min(second, 99L), (DateTimeOffset?)StoredChanges.Start.AddSeconds(Math.Min(second, 99)));
            var continued = (await MomentFinder.Continue(_store, snapshots, Backups.Key, time, default))["one"];
            Assert.Equal(expected, (continued.Revision, continued.At));
            if (second <= Math.Max(claimed + 20, keepsOriginal ? 99 : 0))
            {
                var found = await Find($"{time.UtcDateTime:s}Z");
                Assert.Equal(expected, (found.Revision, found.At));
            }
        }
    }

    [Fact]
    public async Task A_chain_whose_end_was_cut_off_cannot_be_made_to_look_recent()
    {
        await Snapshot(second: 41);
        await StoredChanges.Misname(_store, await StoredChanges.Store(_store, 30, 60), second: 5000, keepsOriginal: true);
        var snapshots = (await Backups.Inventory(_store, Backups.Key)).Snapshots;

        var continued = await MomentFinder.Continue(_store, snapshots, Backups.Key, until: null, default);

        Assert.Equal(StoredChanges.Start.AddSeconds(60), (await Find("latest")).At);
        Assert.Equal(StoredChanges.Start.AddSeconds(60), continued["one"].At);
    }

    [Fact]
    public async Task A_revision_has_the_time_at_which_it_arrived()
    {
        await Snapshot(second: 41);
        await StoredChanges.Store(_store, 30, 60);

        Assert.Equal(StoredChanges.Start.AddSeconds(57), (await Find("57")).At);
    }

    [Fact]
    public async Task A_file_of_another_line_does_not_say_where_a_moment_ends()
    {
        await Snapshot(second: 41);
        await StoredChanges.Store(_store, 30, 50);
        var line = LineId.Begin(StoredChanges.Start.AddDays(-1), "beef", LineId.OwnerOf("prod"));
        var foreign = await StoredChanges.Store(_store, 51, 99, line, lateUntil: 99);
        await StoredChanges.Copy(_store, foreign, foreign with { Line = StoredChanges.Line });

        await Assert.ThrowsAsync<SnapshotUnreadableException>(() => Find("2026-11-21T03:01:00Z"));
    }

    /// <summary>The clone lives from second 50 to 60.</summary>
    private async Task<Inventory> ClusterAndClone()
    {
        await Snapshot(second: 41);
        await StoredChanges.Store(_store, 30, 99);
        var at = StoredChanges.Start.AddSeconds(50);
        await StoredChanges.Store(_store, 50, 60, LineId.Begin(at, "c10e", LineId.OwnerOf("prod")));
        var original = Assert.Single((await Backups.Inventory(_store, Backups.Key)).Snapshots);
        var origin = original.Manifest.Origin with { ClusterId = "c10e" };
        var manifest = original.Manifest with { Revision = 50, CreatedAt = at, CompletedAt = at, Origin = origin };
        return new Inventory([original with { Manifest = manifest }, original], []);
    }

    private async Task Snapshot(int second) => await Backups.Take(
        _store, FakeSource.Of(10), Backups.Key, time: new FakeTimeProvider(StoredChanges.Start.AddSeconds(second)));

    private async Task<Moment> Find(string wanted) => await MomentFinder.Find(
        _store,
        await Backups.Inventory(_store, Backups.Key),
        Backups.Key,
        WantedMoment.Parse(wanted),
        TestContext.Current.CancellationToken);
}
