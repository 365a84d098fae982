using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Snapshots;
using Daytwo.Protobuf;
using Mvccpb;

namespace Daytwo.Etcd.Records;

/// <summary>Sorts a key with its value into a group; null for none.</summary>
public delegate string? RecordGroup(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value);

/// <summary>What is left of a database after a compaction at its last revision: the latest record of every key that exists.</summary>
/// <param name="Keys">How many a range over all keys finds.</param>
/// <param name="DefragmentedBytes">The size of their leaves after a defragmentation. The whole file is about 1 % larger.</param>
/// <param name="Samples">The smallest record of each group, by its name.</param>
public sealed record LivingRecords(long Revision, long Keys, long DefragmentedBytes, IReadOnlyDictionary<string, KeyValue> Samples)
{
    /// <summary>Reads the whole database once, checking its structure. Memory: about 100 bytes for each key that exists.</summary>
    /// <exception cref="SnapshotDamagedException">The bytes are not an intact etcd database. The message says where.</exception>
    public static LivingRecords Read(IPageSource source, RecordGroup groupOf, CancellationToken ct)
    {
        var visitor = new Visitor(groupOf);
        var meta = BoltWalker.Walk(source, visitor, ct);
        var living = visitor.Living.Values.OrderBy(record => record.Order).ToArray();
        var samples = living.Where(record => record.Group is not null)
            .GroupBy(record => record.Group!)
            .ToDictionary(group => group.Key, group => Read(source, group.MinBy(record => record.Length)));
        return new LivingRecords(visitor.Revision, living.Length, LeafBytes(living, meta.PageSize), samples);
    }

    private static KeyValue Read(IPageSource source, Record record)
    {
        var bytes = new byte[record.Length];
        source.Read(record.Offset, bytes);
        return RecordValue.Parse(bytes);
    }

    /// <summary>When etcd defragments, bbolt fills a leaf to 90 %, with two records at least, and rounds it up to whole pages.</summary>
    private static long LeafBytes(Record[] records, int pageSize)
    {
        const int elementLength = 16;
        var (pages, bytes, count) = (0L, (long)PageHeader.Length, 0);
        foreach (var record in records)
        {
            var size = elementLength + RecordKey.Length + record.Length;
            if (count >= 2 && bytes + size > pageSize * 0.9)
            {
                (pages, bytes, count) = (pages + Pages(bytes), PageHeader.Length, 0);
            }

            (bytes, count) = (bytes + size, count + 1);
        }

        return (pages + Pages(bytes)) * pageSize;

        long Pages(long length) => (length + pageSize - 1) / pageSize;
    }

    private readonly record struct Record(long Order, long Offset, int Length, string? Group);

    private sealed class Visitor(RecordGroup groupOf) : IBucketVisitor
    {
        /// <summary>So that the records of a group share one string.</summary>
        private readonly Dictionary<string, string> _groups = new(StringComparer.Ordinal);
        private EtcdBucket _bucket;
        private long _order;

        public Dictionary<ulong, Record> Living { get; } = [];

        public long Revision { get; private set; }

        public void Bucket(ReadOnlySpan<byte> name) => _bucket = EtcdBuckets.Named(name);

        public void Entry(ReadOnlySpan<byte> page, LeafElement entry, long offset)
        {
            if (_bucket != EtcdBucket.Key)
            {
                return;
            }

            var content = entry.Value(page);
            var record = RecordEntry.Parse(entry.Key(page), content, offset, out var fingerprint);
            var key = RecordValue.Key(content);
            Revision = record.Main;
            // 'etcdutl snapshot restore --bump-revision' leaves a record without a key, which no range finds.
            if (record.IsTombstone || key.IsEmpty)
            {
                Living.Remove(fingerprint);
                return;
            }

            var group = groupOf(key, ProtoField.Bytes(content, 5));
            if (group is not null && !_groups.TryAdd(group, group))
            {
                group = _groups[group];
            }

            Living[fingerprint] = new Record(_order++, offset + entry.KeyLength, content.Length, group);
        }
    }
}
