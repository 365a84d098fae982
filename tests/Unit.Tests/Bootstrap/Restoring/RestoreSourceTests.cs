using System.Security.Cryptography;
using System.Text;
using Daytwo.AgentApi.Protocol;
using Daytwo.AgentApi.Restoring;
using Daytwo.Backup;
using Daytwo.Backup.Manifests;
using Daytwo.Backup.Reading;
using Daytwo.Bootstrap.Restoring;
using Daytwo.Storage;

namespace Daytwo.Unit.Tests.Bootstrap.Restoring;

/// <summary>How a snapshot is read, and how it gets to the members.</summary>
public sealed class RestoreSourceTests : RestoreStory, IDisposable
{
    private const string DataName = "0a.db";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("daytwo-restore-");

    public RestoreSourceTests()
    {
        Source = Source with { Snapshot = Stored("newest", 1, Database("lost")), Store = ObjectStores.Open(new(_folder.FullName)) };
        Machines.On(Verbs.TakeSnapshot, (_, _) => new TakenSnapshot(Content.Length, "taken", 5_150));
        Machines.On(Verbs.ReadSnapshot, (_, part) =>
            part.Offset < Content.Length ? [.. Content.Skip((int)part.Offset).Take(2)] : throw new Daytwo.AgentApi.HostException("it has ended"));
    }

    [Theory]
    [InlineData(Compression.None)]
    [InlineData(Compression.Gzip)]
    public async Task Snapshot_goes_as_it_is_stored_to_those_that_lack_it_with_a_restorer_for_each(Compression compression)
    {
        var data = Database("good");
        var snapshot = Stored("packed", 1, data) with { Compression = compression };
        snapshot = compression == Compression.None ? snapshot : snapshot with { Plain = new(3 << 20, "sha") };
        var store = Source.Store!;
        Source = new(snapshot, 0);
        Machines.Facts = facts => facts.HostName == "c2" ? facts with { Architecture = "arm64" } : facts;
        await Reach(RestorePhase.Ready, "c0");

        await Restore.Apply(await Plan(), ct => SnapshotReader.OpenForSending(store, snapshot, null, ct), default);

        long? unpacked = compression == Compression.None ? null : 3 << 20;
        Assert.Equal(
            [("c1", "v3.6.16 X64", unpacked), ("c2", "v3.6.16 Arm64", unpacked)],
            Machines.Orders(Verbs.PrepareRestore).Select(one => (one.Machine, one.Order.Restorer, one.Order.UnpackedSize)));
        Assert.Equal(["v3.6.16 X64", "v3.6.16 Arm64"], Machines.Orders(Verbs.MissingPrograms).SelectMany(one => one.Order));
        Assert.All(Prepared(), one => Assert.Equal(data, one.Bytes));
        Assert.Contains(Progress, said => said.Machine == "c2" && said.What.Contains("(1 MiB)", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Snapshot_that_turns_out_damaged_stops_nothing()
    {
        var damaged = Source.Snapshot with { Plain = Source.Snapshot.Plain with { Sha256 = new string('0', 64) } };
        var plan = await Plan();

        await Assert.ThrowsAsync<SnapshotUnreadableException>(
            () => Restore.Apply(plan, ct => SnapshotReader.Open(Source.Store!, damaged, null, ct), default));
        Assert.False(Took("CloseApi"));
    }

    [Theory]
    [InlineData("", 2)]
    [InlineData("c0 c2", 0)]
    public async Task Own_data_goes_to_the_others_before_its_machine_restores_it(string gone, int others)
    {
        Lose(gone);

        await Apply(await Restore.PlanFrom("c1", default));

        Assert.Equal("c1", Machines.Asked(Verbs.TakeSnapshot));
        Assert.Equal([.. Enumerable.Repeat(Content, others), []], Prepared().Select(one => one.Bytes));
        Assert.Equal(("c1", others > 0), (Prepared()[^1].Machine, Took("read-snapshot")));
        // etcd has gone on by 50 revisions since the plan.
        var orders = Machines.Orders(Verbs.PrepareRestore).Select(one => one.Order);
        Assert.All(orders, order => Assert.Equal(("taken", 999_999_950), (order.Digest, order.RevisionRaise)));
    }

    [Fact]
    public async Task Own_data_is_described_by_its_member_and_needs_no_release()
    {
        var plan = await Restore.PlanFrom("c1", default);

        Assert.Equal(new("abc", "c1", "c1", "https://c1:2380", "3.6.16"), plan.Snapshot.Origin);
        Assert.Empty(plan.Warnings);
    }

    [Fact]
    public async Task Own_data_whose_restore_has_begun_keeps_its_revision_and_its_machine()
    {
        var order = (await Restore.PlanFrom("c1", default)).Order with { Snapshot = "earlier" };
        Members["c1"] = Members["c1"] with { Live = null, Restore = new(order, RestorePhase.Exchanging, Undo: false) };

        var snapshot = (await Restore.PlanFrom("c1", default)).Snapshot;

        Assert.Equal(("earlier", 5_100), (snapshot.Id, snapshot.Revision));
        Mentions("earlier", await Refused(() => Restore.PlanFrom("c0", default)));
    }

    [Fact]
    public async Task Snapshot_is_read_below_the_prefix_of_the_apiservers()
    {
        Machines.On(RestoreVerbs.CheckMachine, (name, _) => Ready with { EtcdPrefix = "/other", Warnings = name == "c1" ? ["audit"] : [] });
        Source = Source with { Database = new MemoryPages(Database("good", "/other")) };

        var plan = await Plan();

        Assert.Equal(("/other", "c1: audit"), (plan.Order.EtcdPrefix, Assert.Single(plan.Warnings)));
        Assert.Equal(3, Machines.Orders(RestoreVerbs.CheckData).Count(one => one.Order.Samples is [{ Key: "/other/secrets/a/b" }]));
    }

    [Fact]
    public async Task Missing_key_of_custom_resources_is_a_warning_and_too_little_quota_a_refusal()
    {
        Machines.On(RestoreVerbs.CheckData, (_, _) => new DataFit([new(StoredKind.Optional, "key9", null)], null));
        Mentions("key9", Assert.Single((await Plan()).Warnings));

        Machines.On(RestoreVerbs.CheckData, (name, _) => new DataFit([], name == "c1" ? "quota" : null));
        Assert.Equal("c1: quota", await Refused(Plan));
    }

    [Theory]
    [InlineData(false, "--keys")]
    [InlineData(true, "--copy")]
    public async Task Missing_key_of_secrets_is_refused_with_the_newest_snapshot_that_all_can_read(bool adopted, string remedy)
    {
        Spec = Spec with { Adopted = adopted };
        Machines.On(RestoreVerbs.CheckData, (name, demands) => new DataFit(
            name == "c2" && demands.Samples[0].Value.AsSpan().IndexOf("lost"u8) >= 0 ? [new(StoredKind.Secret, "key9", null)] : [], null));
        SnapshotManifest[] alternatives =
        [
            Stored("snap-5", 5, Database("good")), Stored("snap-4", 4, Database("good")), Stored("snap-3", 3, Database("lost")),
            Stored("snap-2", 2, Database("good")) with { Id = "vanished" }, Source.Snapshot,
        ];
        Source = Source with { Alternatives = alternatives };

        var refusal = await Refused(Plan);

        Assert.All(["key9", "snap-4", "vanished", remedy], value => Mentions(value, refusal));
        Assert.Equal(9, Machines.Orders(RestoreVerbs.CheckData).Length);
    }

    [Fact]
    public async Task Snapshot_that_cannot_be_read_from_here_is_not_suggested()
    {
        Machines.On(RestoreVerbs.CheckData, (_, _) => new DataFit([new(StoredKind.Secret, "key9", null)], null));
        var unread = Stored("snap-2", 2, Database("good"));
        Source = Source with { Database = new MemoryPages(Database("lost")), Store = null, Alternatives = [unread] };

        var refusal = await Refused(Plan);

        Mentions("key9", refusal);
        Assert.DoesNotContain(unread.Id, refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_room_for_the_temporary_file_is_only_a_warning()
    {
        var large = Source.Snapshot with { Plain = new(300 << 20, "sha") };
        Source = Source with { Snapshot = large, SpoolDirectory = Path.Combine(_folder.FullName, "missing") };

        Mentions(" 300 MiB", Assert.Single((await Plan()).Warnings));
    }

    [Fact]
    public async Task Damaged_database_is_refused_but_not_read_for_a_restore_that_is_refused_anyway()
    {
        Source = Source with { Database = new MemoryPages(new byte[16_384]) };
        await Assert.ThrowsAsync<SnapshotUnreadableException>(Plan);

        Members["c1"] = Members["c1"] with { FreeBytes = 0 };
        Mentions("c1", await Refused(Plan));
    }

    [Theory]
    [InlineData(8, 1)]
    [InlineData(9, null)]
    public async Task Few_snapshots_are_all_looked_at_since_an_old_key_may_have_come_back(int count, int? found)
    {
        var search = new ReadableSnapshot(place => Task.FromResult<IReadOnlyCollection<string>?>(place == 1 ? [] : ["old"]));

        Assert.Equal(found, await search.Newest(count));
    }

    [Fact]
    public async Task Search_skips_what_needs_one_of_the_missing_keys_and_downloads_nothing_twice()
    {
        var looks = new List<int>();
        var search = new ReadableSnapshot(place =>
        {
            looks.Add(place);
            return Task.FromResult<IReadOnlyCollection<string>?>(place < 40 ? ["old", $"other{place}"] : []);
        });

        Assert.Equal(40, await search.Newest(64));
        Assert.Distinct(looks);
        Assert.InRange(looks.Count, 1, 7);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static byte[] Database(string key, string prefix = "/registry") => new BoltImage()
        .Inline("key", Entries.Put(2, prefix + "/secrets/a/b", Encoding.UTF8.GetBytes($"k8s:enc:aescbc:v1:{key}:data")))
        .Inline("meta", Entries.Meta())
        .Build();

    private (string Machine, byte[] Bytes)[] Prepared() =>
        [.. Machines.Heard.Where(one => one.Verb == Verbs.PrepareRestore.Name).Select(one => (one.Machine, one.Attachment))];

    private SnapshotManifest Stored(string id, int hoursAgo, byte[] data)
    {
        File.WriteAllBytes(Path.Combine(_folder.CreateSubdirectory(SnapshotLayout.Root + id).FullName, DataName), data);
        var digest = Convert.ToHexStringLower(SHA256.HashData(data));
        return Source.Snapshot with
        {
            Id = id,
            CreatedAt = Now.AddHours(-hoursAgo),
            Plain = new(data.Length, digest),
            Stored = new(DataName, data.Length, digest),
            Compression = Compression.None,
            KeyId = null,
        };
    }
}
