using System.Buffers.Binary;
using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Snapshots;
using Daytwo.Etcd.Watching;
using Google.Protobuf;

namespace Daytwo.Etcd.Rebuilding;

/// <summary>Copies a database, and adds changes behind its records and leases among its leases.</summary>
internal sealed class RebuildVisitor(
    BoltWriter writer, IEnumerable<ChangedRevision> changes, IReadOnlyDictionary<long, long> leases, CancellationToken ct) : IBucketVisitor
{
    private readonly Queue<KeyValuePair<long, long>> _leases = new(leases.OrderBy(lease => unchecked((ulong)lease.Key)));
    private readonly byte[] _key = new byte[RecordKey.MarkedLength];
    private Action _end = () => { };
    private Action<LeafElement, ReadOnlySpan<byte>, long> _entry = (_, _, _) => { };
    private RevisionMark _last;
    private RevisionMark? _shared;
    private long _compacted;

    public void Bucket(ReadOnlySpan<byte> name)
    {
        _end();
        (_entry, _end) = EtcdBuckets.Named(name) switch
        {
            EtcdBucket.Key => ((Action<LeafElement, ReadOnlySpan<byte>, long>)Record, (Action)AddChanges),
            EtcdBucket.Meta => (Meta, () => { }),
            _ when name.SequenceEqual("lease"u8) => (Lease, () => AddLeases(before: null)),
            _ => ((_, _, _) => { }, () => { }),
        };
        writer.Begin(name);
    }

    public void Entry(ReadOnlySpan<byte> page, LeafElement entry, long offset)
    {
        _entry(entry, page, offset);
        writer.Add(entry.Key(page), entry.Value(page));
    }

    public byte[] Complete()
    {
        _end();
        // A compaction leaves only a part of the revisions up to its own, so there is nothing to compare.
        return _shared is { } shared && shared != _last && _compacted < _last.Revision
            ? throw new SnapshotDamagedException(
                $"the changes do not continue this snapshot: both have revision {_last.Revision}, but with different content")
            : writer.Complete();
    }

    private void Record(LeafElement entry, ReadOnlySpan<byte> page, long offset)
    {
        if (!RecordKey.TryParse(entry.Key(page), out var record))
        {
            throw new SnapshotDamagedException("a record's key is not a revision", offset);
        }

        _last = _last.With(record.Main, entry.Both(page));
    }

    private void Meta(LeafElement entry, ReadOnlySpan<byte> page, long offset)
    {
        if (CompactionMark.TryParse(entry.Key(page), entry.Value(page), out var revision))
        {
            _compacted = Math.Max(_compacted, revision);
        }
    }

    private void Lease(LeafElement entry, ReadOnlySpan<byte> page, long offset)
    {
        var lease = BinaryPrimitives.ReadUInt64BigEndian(entry.Key(page));
        AddLeases(lease);
        if (_leases.TryPeek(out var next) && unchecked((ulong)next.Key) == lease)
        {
            _leases.Dequeue();
        }
    }

    /// <summary>The value of the bucket <c>lease</c>. It is no message of etcd's API, so dotnet-etcd has no class for it.</summary>
    private static byte[] LeaseRecord(long lease, long seconds)
    {
        using var record = new MemoryStream();
        using (var fields = new CodedOutputStream(record, leaveOpen: true))
        {
            fields.WriteTag(1, WireFormat.WireType.Varint);
            fields.WriteInt64(lease);
            fields.WriteTag(2, WireFormat.WireType.Varint);
            fields.WriteInt64(seconds);
        }

        return record.ToArray();
    }

    private void AddLeases(ulong? before)
    {
        Span<byte> key = stackalloc byte[sizeof(long)];
        while (_leases.TryPeek(out var next) && !(unchecked((ulong)next.Key) >= before))
        {
            BinaryPrimitives.WriteInt64BigEndian(key, next.Key);
            // One that had ended before anybody asked for its length ends soon after the restore, too.
            writer.Add(key, LeaseRecord(next.Key, Math.Max(1, next.Value)));
            _leases.Dequeue();
        }
    }

    private void AddChanges()
    {
        var next = _last.Revision;
        foreach (var revision in changes)
        {
            ct.ThrowIfCancellationRequested();
            if (revision.Revision < next)
            {
                continue;
            }

            if (revision.Revision > next)
            {
                throw new SnapshotDamagedException($"the changes have a gap: revision {next} is followed by {revision.Revision}");
            }

            next++;
            if (revision.Revision > _last.Revision)
            {
                Add(revision);
            }
            else
            {
                _shared = Mark(revision);
            }
        }
    }

    private void Add(ChangedRevision revision)
    {
        for (var i = 0; i < revision.Changes.Count; i++)
        {
            writer.Add(Key(revision, i), revision.Changes[i].Record.Span);
        }
    }

    private RevisionMark Mark(ChangedRevision revision)
    {
        var mark = default(RevisionMark);
        for (var i = 0; i < revision.Changes.Count; i++)
        {
            mark = mark.With(revision.Revision, Key(revision, i), revision.Changes[i].Record.Span);
        }

        return mark;
    }

    private ReadOnlySpan<byte> Key(ChangedRevision revision, int change) =>
        new RecordKey(revision.Revision, change, revision.Changes[change].IsDeletion).Write(_key);
}
