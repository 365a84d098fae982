using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Snapshots;
using Daytwo.Protobuf;
using Mvccpb;

namespace Daytwo.Etcd.Records;

/// <summary>
/// Where the keys of a database are, with every change that compaction has left: from a snapshot's bytes to those of a key at a revision.
/// </summary>
/// <remarks>Memory: about 200 bytes for each key that is wanted and 32 for each change of it, whatever the size of the database.</remarks>
public sealed class RecordIndex
{
    private readonly IPageSource _source;
    private readonly IReadOnlyDictionary<string, int> _newest;
    private readonly IReadOnlyList<(RecordPlace Place, int Earlier)> _changes;

    internal RecordIndex(
        IPageSource source,
        long revision,
        long compactRevision,
        IReadOnlyDictionary<string, int> newest,
        IReadOnlyList<(RecordPlace Place, int Earlier)> changes)
    {
        (_source, _newest, _changes) = (source, newest, changes);
        (Revision, CompactRevision) = (revision, compactRevision);
    }

    /// <summary>The last revision of the database.</summary>
    public long Revision { get; }

    /// <summary>The first revision at which every key can still be read; 0 when nothing was compacted.</summary>
    public long CompactRevision { get; }

    /// <summary>The keys that were wanted, in no order; also those that are deleted by now.</summary>
    public IEnumerable<string> Keys => _newest.Keys;

    /// <summary>Reads the whole database once, checking its structure.</summary>
    /// <param name="source">Must stay open while the index is used.</param>
    /// <param name="wanted">Whether a key belongs into the index.</param>
    /// <exception cref="SnapshotDamagedException">The bytes are not an intact etcd database. The message says where.</exception>
    public static RecordIndex Read(IPageSource source, KeyFilter wanted, CancellationToken ct)
    {
        var visitor = new RecordIndexer(wanted);
        BoltWalker.Walk(source, visitor, ct);
        return visitor.Result(source);
    }

    /// <summary>The changes of a key, newest change first; nothing for an unknown one.</summary>
    public IEnumerable<RecordPlace> Changes(string key)
    {
        for (var at = _newest.GetValueOrDefault(key, -1); at >= 0; at = _changes[at].Earlier)
        {
            yield return _changes[at].Place;
        }
    }

    /// <summary>The record that was valid at a revision; null when the key did not exist then.</summary>
    /// <param name="revision">From <see cref="CompactRevision"/> to <see cref="Revision"/>.</param>
    public RecordPlace? At(string key, long revision)
    {
        foreach (var place in Changes(key))
        {
            if (place.Revision <= revision)
            {
                return place.IsDeletion ? null : place;
            }
        }

        return null;
    }

    /// <summary>Reads a record.</summary>
    /// <exception cref="SnapshotDamagedException">It is none.</exception>
    public KeyValue Read(RecordPlace place)
    {
        var bytes = new byte[place.Length];
        _source.Read(place.Offset, bytes);
        try
        {
            return RecordValue.Parse(bytes);
        }
        catch (MalformedMessageException e)
        {
            throw new SnapshotDamagedException($"the record of revision {place.Revision} cannot be read: {e.Message}", place.Offset, e);
        }
    }
}

/// <summary>Chooses keys.</summary>
public delegate bool KeyFilter(ReadOnlySpan<byte> key);
