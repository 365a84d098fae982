using Daytwo.Etcd.Bolt;
using Daytwo.Etcd.Inspection;

namespace Daytwo.Etcd.Snapshots;

/// <summary>
/// Learns a snapshot's revision while its bytes pass by, so that no second read is needed to know it. Fed in order, in
/// pieces of any size; costs a look at each page's start.
/// </summary>
/// <remarks>
/// Pages come in any order, and those no longer in use may hold anything, revisions that the member has lost included. So it notes where
/// the bucket
/// <c>key</c> starts, the last child of each branch and the leaves with the highest revisions, and at the end goes down from the root to
/// the last leaf. A revision that it returns is in the snapshot; when the way down is not known, it returns none.
/// </remarks>
internal sealed class SnapshotObserver
{
    /// <summary>Former pages of buckets that are kept for the case that the root is a branch; in use there is one or a few.</summary>
    private const int MostBucketPages = 4096;

    private readonly HighestLeaves _leaves = new();
    private readonly LastChildren _branches = new();
    private readonly Dictionary<ulong, KeyBucketPeek> _bucketPages = [];
    private readonly AwaitedKeys _awaited;
    private byte[] _partial = new byte[BoltMeta.Length];
    private int _held;
    private long _position;
    private int _pageSize;
    private bool _blind;
    private BoltMeta? _meta;
    private ulong _root;

    public SnapshotObserver() => _awaited = new AwaitedKeys(_leaves);

    /// <summary>
    /// The snapshot's revision once all bytes passed; 0 when there is no record. Null when it cannot be known, as when the bytes do not
    /// start as a database does.
    /// </summary>
    public long? Revision =>
        _blind || _awaited.Overrun || !_bucketPages.TryGetValue(_root, out var bucket) ? null
        : bucket.Root == 0 ? bucket.Revision
        : _leaves.Revision(_branches.Leaf(bucket.Root));

    public void Append(ReadOnlySpan<byte> piece)
    {
        while (!piece.IsEmpty && !_blind)
        {
            var wanted = _pageSize == 0 ? BoltMeta.Length : _pageSize;
            if (_held == 0 && _pageSize > 0 && piece.Length >= wanted)
            {
                Page(piece[..wanted]);
                piece = piece[wanted..];
                continue;
            }

            var taken = Math.Min(wanted - _held, piece.Length);
            piece[..taken].CopyTo(_partial.AsSpan(_held));
            piece = piece[taken..];
            _held += taken;
            if (_held == wanted)
            {
                Complete(wanted);
            }
        }
    }

    // The first bytes contain the page size. They are kept as the start of the first page.
    private void Complete(int wanted)
    {
        if (_pageSize > 0)
        {
            _held = 0;
            Page(_partial.AsSpan(0, wanted));
        }
        else if (BoltMeta.Parse(_partial) is { } meta)
        {
            _pageSize = meta.PageSize;
            Array.Resize(ref _partial, _pageSize);
        }
        else
        {
            _blind = true;
        }
    }

    private void Page(ReadOnlySpan<byte> page)
    {
        _awaited.Pass(page, _position);
        var id = (ulong)(_position / _pageSize);
        var header = PageHeader.Parse(page);
        if (id < 2)
        {
            Meta(page);
        }
        else if (header.Id == id && header.Count > 0)
        {
            Look(id, header, page);
        }
        else if (header.Id == id && header.Type == PageType.Leaf)
        {
            _leaves.Add(id, revision: 0);
        }

        _position += page.Length;
    }

    private void Meta(ReadOnlySpan<byte> page)
    {
        if (BoltMeta.Parse(page) is { } meta && !(_meta?.Transaction > meta.Transaction))
        {
            (_meta, _root) = (meta, meta.Root);
        }
    }

    private void Look(ulong id, PageHeader header, ReadOnlySpan<byte> page)
    {
        if (header.Type == PageType.Leaf)
        {
            Leaf(id, header, page);
        }
        else if (header.Type == PageType.Branch && id == _root)
        {
            _root = BranchPeek.ChildOf(page, header.Count, "key"u8);
        }
        else if (header.Type == PageType.Branch)
        {
            _branches.Add(id, BranchPeek.Child(page, header.Count - 1));
        }
    }

    private void Leaf(ulong id, PageHeader header, ReadOnlySpan<byte> page)
    {
        var extent = (header.Overflow + 1L) * _pageSize;
        if (LeafPeek.At(page, header.Count - 1, extent) is not { } last)
        {
            return;
        }

        if (last.IsBucket)
        {
            if ((id == _root || _bucketPages.Count < MostBucketPages) && KeyBucketPeek.Find(page, header.Count, extent) is { } bucket)
            {
                _bucketPages[id] = bucket;
            }
        }
        else if (last.KeyLength is RecordKey.Length or RecordKey.Length + 1)
        {
            _awaited.Await(id, _position + last.Start, last.KeyLength);
            _awaited.Pass(page, _position);
        }
    }
}
