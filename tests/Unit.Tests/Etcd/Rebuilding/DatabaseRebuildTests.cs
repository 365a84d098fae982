using System.Buffers.Binary;
using System.Security.Cryptography;
using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Rebuilding;
using Daytwo.Etcd.Snapshots;
using Daytwo.Etcd.Watching;

namespace Daytwo.Unit.Tests.Etcd.Rebuilding;

public sealed class DatabaseRebuildTests
{
    [Theory]
    [InlineData(1024)]
    [InlineData(4096)]
    public void Snapshot_with_changes_is_the_database_that_etcd_had_then(int pageSize)
    {
        (byte[] Key, byte[] Value)[] records =
            [.. Enumerable.Range(2, 4000).Select(i => i % 7 == 0 ? Entries.Delete(i, $"k{i - 1}") : Entries.Put(i, $"k{i}", i % 600 == 0 ? 50_000 : i % 90))];
        var snapshot = new BoltImage(pageSize).Bucket("key", records[..1000]).Bucket("lease", []).Inline("meta", Entries.Meta());
        var later = new BoltImage(pageSize).Bucket("key", records).Bucket("lease", []).Inline("meta", Entries.Meta());

        var rebuilt = Rebuild(snapshot, records[999..]);

        Assert.Equal(Status(later.Build()).Hash, Status(rebuilt).Hash);
        Assert.Equal(4001, Status(rebuilt).Revision);
    }

    [Fact]
    public void Leases_of_changed_keys_are_added_in_order()
    {
        var snapshot = new BoltImage().Inline("key", Entries.Put(2, "a")).Inline("lease", Lease(5, 60), Lease(7, 60)).Inline("meta", Entries.Meta());
        var expected = new BoltImage().Inline("key", Entries.Put(2, "a"))
            .Inline("lease", Lease(1, 10), Lease(5, 60), Lease(6, 20), Lease(7, 60), Lease(-1, 30)).Inline("meta", Entries.Meta());

        var rebuilt = Rebuild(snapshot, [Entries.Put(2, "a")], new() { [-1] = 30, [1] = 10, [5] = 60, [6] = 20 });

        Assert.Equal(Status(expected.Build()).Hash, Status(rebuilt).Hash);
    }

    [Fact]
    public void Changes_with_a_gap_are_refused()
    {
        var snapshot = new BoltImage().Inline("key", Entries.Put(2, "a")).Inline("meta", Entries.Meta());

        var refused = Assert.Throws<SnapshotDamagedException>(() => Rebuild(snapshot, [Entries.Put(2, "a"), Entries.Put(4, "a")]));

        Assert.Contains("revision 3 is followed by 4", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Changes_of_another_history_are_refused()
    {
        var snapshot = new BoltImage().Inline("key", Entries.Put(2, "a")).Inline("meta", Entries.Meta());

        var refused = Assert.Throws<SnapshotDamagedException>(() => Rebuild(snapshot, [Entries.Put(2, "b"), Entries.Put(3, "c")]));

        Assert.Contains("different content", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_revision_that_a_compaction_thinned_out_is_not_compared()
    {
        var snapshot = new BoltImage().Inline("key", Entries.Put(2, "a")).Inline("meta", Entries.Meta(compacted: 3));

        Assert.Equal(3, Status(Rebuild(snapshot, [Entries.Put(2, "b"), Entries.Delete(3, "b")])).Revision);
    }

    private static byte[] Rebuild(BoltImage snapshot, (byte[] Key, byte[] Value)[] changes, Dictionary<long, long>? leases = null)
    {
        var pages = new MemoryStream();
        var start = DatabaseRebuild.Write(
            new MemoryPages(snapshot.Build()), changes.Select(Revision), leases ?? [], page => pages.Write(page), CancellationToken.None);
        byte[] file = [.. start, .. pages.ToArray()];
        return [.. file, .. SHA256.HashData(file)];
    }

    private static ChangedRevision Revision((byte[] Key, byte[] Value) record)
    {
        Assert.True(RecordKey.TryParse(record.Key, out var key));
        return new ChangedRevision(key.Main, [new ChangedKey(key.IsTombstone, record.Value)]);
    }

    private static (byte[] Key, byte[] Value) Lease(long id, long seconds)
    {
        var key = new byte[8];
        BinaryPrimitives.WriteInt64BigEndian(key, id);
        return (key, new ProtoWriter().Number(1, id).Number(2, seconds).Written.ToArray());
    }

    private static SnapshotStatus Status(byte[] file) => SnapshotFile.Inspect(new MemoryPages(file), CancellationToken.None).Status;
}
