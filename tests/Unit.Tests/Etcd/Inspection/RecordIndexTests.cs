using System.Text;
using Daytwo.Etcd.Records;
using Daytwo.Etcd.Snapshots;

namespace Daytwo.Unit.Tests.Etcd.Inspection;

public sealed class RecordIndexTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public void Every_change_of_a_wanted_key_is_found_newest_first()
    {
        var index = Index([Put(2, "/a/1"), Put(3, "/b/1"), Put(4, "/a/1"), Delete(6, "/a/1"), Put(7, "/a/2")]);
        Assert.Equal(["/a/1", "/a/2"], index.Keys.Order());
        Assert.Equal([6L, 4, 2], index.Changes("/a/1").Select(place => place.Revision));
        Assert.Empty(index.Changes("/b/1"));
        Assert.Equal(7, index.Revision);
    }

    [Theory]
    [InlineData(1, null)]
    [InlineData(2, 2)]
    [InlineData(3, 2)]
    [InlineData(5, 4)]
    [InlineData(6, null)]
    public void Key_is_as_it_was_at_a_revision(long revision, int? expected) =>
        Assert.Equal(expected, Index([Put(2, "/a/1"), Put(4, "/a/1"), Delete(6, "/a/1")]).At("/a/1", revision)?.Revision);

    [Fact]
    public void Record_is_read_from_its_place_also_when_it_spans_pages()
    {
        var index = Index([Put(2, "/a/small"), Put(3, "/a/large", valueLength: 20_000), Put(4, "/a/last")]);
        var record = index.Read(index.Changes("/a/large").Single());
        Assert.Equal("/a/large", Encoding.UTF8.GetString(record.Key.Span));
        Assert.Equal(20_000, record.Value.Length);
        Assert.Equal(3, record.ModRevision);
    }

    [Fact]
    public void Compaction_says_from_where_on_history_is_whole() => Assert.Equal(3, Index([Put(2, "/a/1"), Put(4, "/a/1")], compacted: 3).CompactRevision);

    [Fact]
    public void Database_of_another_program_is_refused() =>
        Assert.Throws<SnapshotDamagedException>(
            () => RecordIndex.Read(new MemoryPages(new BoltImage().Bucket("key", [Put(2, "/a/1")]).Build()), _ => true, Ct));

    private static (byte[], byte[]) Put(long revision, string key, int valueLength = 10) => Entries.Put(revision, key, valueLength);

    private static (byte[], byte[]) Delete(long revision, string key) => Entries.Delete(revision, key);

    private static RecordIndex Index((byte[], byte[])[] records, long? compacted = null) => RecordIndex.Read(
        new MemoryPages(new BoltImage().Bucket("key", records).Bucket("meta", Entries.Meta(compacted)).Build()),
        key => key.StartsWith("/a/"u8),
        Ct);
}
