using Daytwo.AgentApi.Members;
using Daytwo.AgentApi.Restoring;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Sources;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Bootstrap.Spec;
using Daytwo.Unit.Tests.Bootstrap.Rendering;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

public sealed class RestoreDecisionsTests
{
    private static readonly DateTimeOffset Now = new(2026, 12, 22, 4, 15, 0, TimeSpan.Zero);
    private static readonly ProgramFile Restorer = new("etcdutl", "/etcdutl", "digest");

    internal static readonly SnapshotManifest Snapshot = new()
    {
        Id = "newest",
        CreatedAt = Now.AddMinutes(-12),
        CompletedAt = Now.AddMinutes(-12),
        Origin = new SnapshotOrigin("abc", "1", "c1", "https://10.240.0.11:2379", "3.6.16"),
        StorageVersion = "3.6.0",
        Revision = 5_000,
        Plain = new PlainBytes(1L << 30, "sha"),
        Stored = new StoredBytes("data", 1, "sha"),
        Compression = Compression.Gzip,
        Tool = "test",
        Trigger = SnapshotTrigger.Scheduled,
    };

    private readonly ClusterSpec _spec = SpecReader.Read(SpecSample.Text, "the sample");

    [Fact]
    public void Loss_is_counted_by_the_member_that_knows_most()
    {
        var plan = Decide(Members((1, member => Alive(member, 5_100)), (2, member => Alive(member, 5_120))));

        Assert.Equal((TimeSpan.FromMinutes(12), 120L), (plan.LostTime, plan.LostRevisions));
        Assert.Equal(["c0", "c1", "c2"], plan.Receivers);
        Assert.Equal("/var/lib/etcd/restore-20261222t041500z", plan.Kept);
    }

    /// <summary>Members that lost their data start anew, and count from the beginning.</summary>
    [Theory]
    [InlineData(null)]
    [InlineData(12L)]
    [InlineData(3_000_005_000L)]
    public void Loss_is_not_counted_by_members_without_the_old_data(long? revision) =>
        Assert.Null(Decide(Members((0, member => revision is { } known ? Alive(member, known) : member))).LostRevisions);

    [Theory]
    [InlineData(null, 0, 1_000_005_000)]
    [InlineData(5_100, 0, 1_000_005_100)]
    [InlineData(null, 1_000_009_000, 2_000_009_000)]
    public void Revisions_go_on_above_all_that_clients_can_have_seen(int? live, long stored, long expected)
    {
        var plan = Decide(Members((0, member => live is { } known ? Alive(member, known) : member)), stored);

        Assert.Equal((expected, expected - 5_000), (plan.Order.Revision, plan.Order.RevisionRaise));
    }

    /// <summary>All members must get the same order, whoever repeats the command.</summary>
    [Fact]
    public void Interrupted_restore_goes_on_with_its_order_where_it_was_not_prepared()
    {
        var order = Decide(Members()).Order;

        var plan = RestoreDecisions.Decide(
            new RestoreSource(Snapshot, 7_000),
            Members((0, member => With(member, order, RestorePhase.Ready)), (1, member => With(member, order, RestorePhase.Preparing))),
            Restorer,
            Now.AddHours(1));

        Assert.Equal(order, plan.Order);
        Assert.Equal(["c1", "c2"], plan.Receivers);
        Assert.False(plan.Continues);
    }

    [Fact]
    public void Finished_restore_is_followed_by_another_one()
    {
        var order = Decide(Members()).Order;
        var members = Members().ToDictionary(
            member => member.Key, member => Alive(With(member.Value, order, RestorePhase.Finished), order.Revision + 7));

        var plan = RestoreDecisions.Decide(new RestoreSource(Snapshot, 0), members, Restorer, Now.AddHours(1));

        Assert.Equal(("20261222t051500z", 3), (plan.Order.Id, plan.Receivers.Count));
        Assert.Equal(order.Revision + 1_000_000_007, plan.Order.Revision);
        // Since then.
        Assert.Equal((TimeSpan.FromHours(1), 7L), (plan.LostTime, plan.LostRevisions));
    }

    /// <summary>The others would take a restored member for one of theirs, and it would take them.</summary>
    [Fact]
    public void Restore_for_fewer_members_neither_goes_on_for_all_nor_is_undone_when_others_have_joined()
    {
        var alone = Members().Where(member => member.Key == "c0").ToDictionary();
        var plan = RestoreDecisions.Decide(new RestoreSource(Snapshot, 0), alone, Restorer, Now, "c1", "c2");
        Assert.True(plan.Order.WithoutQuorum);
        Assert.Equal(["c0"], plan.Order.Peers.Keys);

        var prepared = Members((0, member => With(member, plan.Order, RestorePhase.Ready)));
        var again = RestoreDecisions.Decide(new RestoreSource(Snapshot, 0), prepared, Restorer, Now.AddMinutes(1));
        Assert.Equal((3, 3), (again.Order.Peers.Count, again.Receivers.Count));

        var begun = Members((0, member => With(member, plan.Order, RestorePhase.Exchanging)));
        Assert.Equal(
            "the restore of newest has begun for c0: repeat it with the same --without, or go back with 'daytwo restore undo'",
            Assert.Single(Problems(Snapshot, begun)));

        var joined = Members(
            (0, member => With(member, plan.Order, RestorePhase.Finished) with { HasDataFromBefore = true }),
            (2, member => member with { DataBytes = 1 }));
        Assert.StartsWith(
            "c2 joined etcd after the restore", Assert.Throws<BootstrapException>(() => RestoreDecisions.Undo(joined)).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("c3", "'c3' is not one of the remaining control plane machines: choose one of c0, c1, c2")]
    [InlineData("c0", "c1 has newer data than c0: revision 5,120 instead of 5,100; use --from-host c1")]
    [InlineData("c2", "c2 has no readable etcd data, but c1 has: use --from-host c1")]
    public void Newest_data_of_a_controller_is_restored(string host, string refusal)
    {
        // One answers, the other waits for its quorum.
        var members = Members(
            (0, member => Alive(member, 5_100)), (1, member => member with { StoredRevision = 5_120, DataBytes = 1 << 20 }));

        Assert.Equal(refusal, Assert.Throws<BootstrapException>(() => RestoreFromHost.Choose(host, members, Now)).Message);
        var chosen = RestoreFromHost.Choose("c1", members, Now);
        Assert.Equal(("c1-20261222t041500z", 5_120L), (chosen.Snapshot.Id, chosen.Snapshot.Revision));
        Assert.Empty(Problems(chosen.Snapshot, members));
        Assert.Contains("restore a backup", Assert.Throws<BootstrapException>(() => RestoreFromHost.Choose("c0", Members(), Now)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Restore_of_own_data_that_has_begun_goes_on_whatever_etcd_has_now()
    {
        var members = Members((0, member => Alive(member, 5_100)));
        var order = RestoreDecisions.Decide(RestoreFromHost.Choose("c0", members, Now), members, Restorer, Now).Order;
        var begun = members.ToDictionary(
            member => member.Key, member => With(member.Value, order, RestorePhase.Exchanging) with { Live = null });

        var plan = RestoreDecisions.Decide(RestoreFromHost.Choose("c0", begun, Now.AddHours(1)), begun, Restorer, Now.AddHours(1));

        Assert.Equal(order, plan.Order);
        Assert.Equal((true, 0), (plan.Continues, plan.Receivers.Count));
        Assert.Equal(
            "the restore of the data of c0 has begun: continue with --from-host c0, or go back with 'daytwo restore undo'",
            Assert.Throws<BootstrapException>(() => RestoreDecisions.BegunFromStore(begun.Values)).Message);
    }

    /// <summary>They would bring back the old cluster beside the restored one.</summary>
    [Theory]
    [InlineData(1, true, true)]
    [InlineData(1, false, false)]
    [InlineData(0, true, false)]
    public void Controllers_that_could_come_back_with_their_data_are_not_gone(long bytes, bool starts, bool refused)
    {
        var gone = Members((1, member => member with { DataBytes = bytes, Starts = starts })).Where(member => member.Key == "c1").ToDictionary();

        Assert.Equal(refused, RestorePreflight.Gone(gone).Any(problem => $"{problem}".StartsWith("c1 answers, and its etcd still has the cluster's data", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("c1,c7", "--without: the spec has no control plane machine c7; it has c0, c1, c2")]
    [InlineData("c0,c1,c2", "--without names all control plane machines, so none is left")]
    public void Somebody_must_be_left(string without, string refusal)
    {
        var refused = Assert.Throws<BootstrapException>(() => RestorePreflight.Left(_spec, without.Split(',')));

        Assert.StartsWith(refusal, refused.Message, StringComparison.Ordinal);
        Assert.Equal("c1", Assert.Single(RestorePreflight.Left(_spec, ["c0", "c2"]).Controllers).Name);
    }

    [Fact]
    public void Undo_needs_a_restore_and_the_data_from_before()
    {
        var order = Decide(Members()).Order;

        Assert.Equal("no control plane machine knows of a restore: there is nothing to undo", Refused(Members()));
        Assert.StartsWith(
            "c1 had no data of etcd before the restore, or it was deleted since: there is nothing to go back to",
            Refused(Members(
                (0, member => With(member, order, RestorePhase.Finished) with { HasDataFromBefore = true }),
                (1, member => With(member, order, RestorePhase.Finished)))),
            StringComparison.Ordinal);
        var prepared = RestoreDecisions.Undo(Members((1, member => With(member, order, RestorePhase.Ready))));
        Assert.Equal((order.Id, "c1", false), (prepared.Restore, Assert.Single(prepared.Machines), prepared.Exchanges));

        static string Refused(Dictionary<string, RestorableMember> members) =>
            Assert.Throws<BootstrapException>(() => RestoreDecisions.Undo(members)).Message;
    }

    [Fact]
    public void Members_that_have_the_same_peer_address_are_refused()
    {
        var members = Members((1, member => member with { Peers = "http://localhost:2380" }), (2, member => member with { Peers = "http://localhost:2380" }));

        Assert.Contains("the same name or peer address", Assert.Single(Problems(Snapshot, members)), StringComparison.Ordinal);
    }

    [Fact]
    public void Fit_members_pass() => Assert.Empty(Problems(Snapshot, Members()));

    [Fact]
    public void Disk_without_room_for_two_copies_is_named() => Assert.Equal(
        "c2 has 2048 MiB left on the disk of /var/lib/etcd; 2304 are needed for two copies: free some, or enlarge the disk",
        Assert.Single(Problems(Snapshot, Members((2, member => member with { FreeBytes = 2L << 30 })))));

    [Fact]
    public void Size_that_overflows_when_doubled_fits_on_no_disk()
    {
        var problems = Problems(Snapshot with { Plain = Snapshot.Plain with { Size = 1L << 62 } }, Members());

        Assert.Equal(3, problems.Count(problem => problem.Contains("are needed for two copies", StringComparison.Ordinal)));
    }

    [Fact]
    public void Data_that_etcd_cannot_read_is_refused() => Assert.Equal(
        ["c0", "c1", "c2"],
        Problems(Snapshot with { StorageVersion = "3.7.0" }, Members())
            .Select(problem => problem.Replace(" has etcd 3.6.16, which cannot read data written by etcd 3.7.0: install that release, or choose an older snapshot", "", StringComparison.Ordinal)));

    [Fact]
    public void Members_of_different_releases_are_refused() => Assert.Equal(
        "the control plane machines run different etcd releases (c0 3.6.16, c1 3.7.0, c2 3.6.16): install the same one on all",
        Assert.Single(Problems(Snapshot, Members((1, member => member with { Version = "3.7.0" })))));

    [Theory]
    [InlineData("https://10.99.0.11:2379", "c1", false)]
    [InlineData("https://127.0.0.1:2379", "c1", true)]
    [InlineData("https://etcd.internal:2379", "other", false)]
    public void Snapshot_of_another_cluster_is_refused(string endpoint, string member, bool passes)
    {
        var problems = Problems(Snapshot with { Origin = Snapshot.Origin with { Endpoint = endpoint, MemberName = member } }, Members());

        Assert.Equal(
            passes ? [] : [$"the snapshot was taken from {member} at {endpoint}, which is not a control plane machine of 'prod': choose a snapshot of this cluster"],
            problems);
    }

    [Fact]
    public void Other_snapshot_than_that_of_a_restore_that_has_begun_is_refused()
    {
        var order = Decide(Members()).Order;

        Assert.Equal(
            "c0: the restore of newest has begun; continue with that snapshot, or go back with 'daytwo restore undo'",
            Assert.Single(Problems(Snapshot with { Id = "older" }, Members((0, member => With(member, order, RestorePhase.Exchanging))))));
    }

    private static RestorePlan Decide(Dictionary<string, RestorableMember> members, long stored = 0) =>
        RestoreDecisions.Decide(new RestoreSource(Snapshot, stored), members, Restorer, Now);

    private static RestorableMember Alive(RestorableMember member, long revision) =>
        member with { Live = new MemberFacts("1", "Follower", 1, null) { Revision = revision } };

    private static RestorableMember With(RestorableMember member, RestoreOrder order, RestorePhase phase) =>
        member with { Restore = new RestoreJournal(order, phase, Undo: false) };

    /// <summary>Three members that do not answer, some of them changed.</summary>
    private static Dictionary<string, RestorableMember> Members(
        params (int Number, Func<RestorableMember, RestorableMember> Change)[] changes) =>
        Enumerable.Range(0, 3)
            .Select(i => new RestorableMember($"c{i}", $"https://10.240.0.1{i}:2380", "3.6.16", "/var/lib/etcd", 50L << 30))
            .Select((member, i) => changes.Where(change => change.Number == i).Aggregate(member, (known, change) => change.Change(known)))
            .ToDictionary(member => member.Name);

    private IReadOnlyList<string> Problems(SnapshotManifest snapshot, Dictionary<string, RestorableMember> members)
    {
        var facts = members.Keys.ToDictionary(name => name, ClusterRenderingTests.Facts);
        var skews = facts.ToDictionary(machine => machine.Key, _ => TimeSpan.Zero);
        return [.. RestorePreflight.Of(_spec, snapshot, members, facts, skews).Select(blocker => blocker.ToString())];
    }
}
