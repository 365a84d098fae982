using System.Buffers.Binary;
using System.Security.Cryptography;
using Daytwo.Etcd.Inspection;
using Daytwo.Etcd.Rebuilding;
using Daytwo.Etcd.Watching;

namespace Daytwo.Tests.Support.Snapshots;

/// <summary>What a generated history is like.</summary>
/// <param name="Keys">How many different keys are written.</param>
/// <param name="MaxChanges">In one revision.</param>
internal sealed record HistoryShape(string Name, int Revisions, int Keys, int MinValue, int MaxValue, int MaxChanges = 1)
{
    /// <summary>With the smallest size, a small database has several levels of branches.</summary>
    public int PageSize { get; init; } = 4096;

    /// <summary>So many revisions at the start write a key that never changes again, so that their pages outlast a compaction.</summary>
    public int Settled { get; init; }

    public double Deletions { get; init; }

    public double Leases { get; init; }
}

/// <summary>A snapshot and the changes since, the same on every run. Any revision of it can be rebuilt as a moment.</summary>
internal sealed class GeneratedHistory
{
    private const int SnapshotRevision = 20;
    private const long LeaseSeconds = 3600;

    private readonly List<ChangedRevision> _revisions = [];
    private readonly List<(long Revision, string Key, byte[]? Value)> _writes = [];
    private readonly Dictionary<long, long> _leases = [];
    private readonly byte[] _snapshot;

    /// <summary>Larger than any moment.</summary>
    private readonly byte[] _buffer = new byte[8 << 20];

    public GeneratedHistory(string name)
    {
        Shape = Shapes.Single(shape => shape.Name == name);
        Generate(new Random(Shapes.ToList().IndexOf(Shape) + 1));
        var image = new BoltImage(Shape.PageSize).Bucket("key", Records(SnapshotRevision));
        foreach (var bucket in "alarm auth authRoles authUsers cluster lease members members_removed".Split(' '))
        {
            image.Inline(bucket);
        }

        // Without a storage version, every release of etcd takes it.
        _snapshot = image.Inline("meta", ("consistent_index"u8.ToArray(), [0, 0, 0, 0, 0, 0, 0, 42])).Build();
    }

    public static IReadOnlyList<HistoryShape> Shapes { get; } =
    [
        new("idle cluster", Revisions: 2400, Keys: 2, MinValue: 400, MaxValue: 410) { Settled = 600 },
        new("many keys", Revisions: 3000, Keys: 5000, MinValue: 0, MaxValue: 900),
        new("large values", Revisions: 270, Keys: 20, MinValue: 2000, MaxValue: 30_000),
        new("leases", Revisions: 2000, Keys: 300, MinValue: 100, MaxValue: 800) { Leases = 0.6, Deletions = 0.1 },
        new("deletions", Revisions: 4000, Keys: 40, MinValue: 200, MaxValue: 600) { Deletions = 0.8 },
        new("transactions", Revisions: 400, Keys: 500, MinValue: 10, MaxValue: 500, MaxChanges: 20) { Deletions = 0.3, Leases = 0.1 },
        new("three levels, few keys", Revisions: 1900, Keys: 1, MinValue: 380, MaxValue: 420) { PageSize = 1024, Settled = 1500 },
        new("three levels, many keys", Revisions: 2200, Keys: 2000, MinValue: 50, MaxValue: 900) { PageSize = 1024, Deletions = 0.2 },
    ];

    public HistoryShape Shape { get; }

    public long LastRevision => _revisions[^1].Revision;

    /// <summary>How many a full branch page has.</summary>
    public int Children => (Shape.PageSize - 16) / (16 + RecordKey.Length);

    /// <summary>The database at a revision, as etcd would send it.</summary>
    public byte[] Moment(long revision)
    {
        var length = 2 * Shape.PageSize;
        var changes = _revisions.TakeWhile(changed => changed.Revision <= revision);
        DatabaseRebuild.Write(new MemoryPages(_snapshot), changes, _leases, Append, CancellationToken.None).CopyTo(_buffer, 0);
        return [.. _buffer.AsSpan(0, length), .. SHA256.HashData(_buffer.AsSpan(0, length))];

        void Append(ReadOnlySpan<byte> pages)
        {
            pages.CopyTo(_buffer.AsSpan(length));
            length += pages.Length;
        }
    }

    /// <summary>The entries of the bucket <c>key</c> up to a revision.</summary>
    public IEnumerable<(byte[] Key, byte[] Value)> Records(long revision) =>
        from changed in _revisions.TakeWhile(changed => changed.Revision <= revision)
        from change in changed.Changes.Index()
        let key = new RecordKey(changed.Revision, change.Index, change.Item.IsDeletion)
        select (key.Write(new byte[RecordKey.MarkedLength]).ToArray(), change.Item.Record.ToArray());

    /// <summary>The keys that exist at a revision, with their values.</summary>
    public Dictionary<string, byte[]> Values(long revision) => _writes
        .Where(write => write.Revision <= revision)
        .GroupBy(write => write.Key, write => write.Value)
        .Where(values => values.Last() is not null)
        .ToDictionary(values => values.Key, values => values.Last()!);

    /// <summary>The first revisions with more leaves than one, two, three … branch pages hold. The last leaf is new in each.</summary>
    public List<long> PageBoundaries()
    {
        var boundaries = new List<long>();
        var (leaves, free) = (0, 0);
        foreach (var (key, value) in Records(LastRevision))
        {
            var size = 16 + key.Length + value.Length;
            if (size > free)
            {
                (leaves, free) = (leaves + 1, Shape.PageSize - 16);
                if (leaves > Children && leaves % Children == 1)
                {
                    boundaries.Add(BinaryPrimitives.ReadInt64BigEndian(key));
                }
            }

            free -= size;
        }

        return boundaries;
    }

    /// <summary>Revisions around every page boundary, and random ones up to the number.</summary>
    public SortedSet<long> Moments(int count)
    {
        var chosen = new SortedSet<long>(
            from boundary in PageBoundaries() from distance in Enumerable.Range(-1, 6) select Math.Min(boundary + distance, LastRevision));
        var random = new Random(count);
        while (chosen.Count < count)
        {
            chosen.Add(random.NextInt64(SnapshotRevision, LastRevision + 1));
        }

        return chosen;
    }

    private void Generate(Random random)
    {
        var living = new Dictionary<string, (long Created, long Version)>();
        for (var revision = 2L; revision < Shape.Revisions + 2; revision++)
        {
            var keys = Enumerable.Range(0, random.Next(1, Shape.MaxChanges + 1))
                .Select(_ => $"/registry/x/{(revision <= Shape.Settled ? Shape.Keys + revision : random.Next(Shape.Keys))}");
            _revisions.Add(new ChangedRevision(revision, [.. keys.Distinct().ToArray().Select(key => Change(key, revision))]));
        }

        ChangedKey Change(string key, long revision)
        {
            if (random.NextDouble() < Shape.Deletions && living.Remove(key))
            {
                _writes.Add((revision, key, null));
                return new ChangedKey(IsDeletion: true, new ProtoWriter().Text(1, key).Written.ToArray());
            }

            var (created, version) = living.GetValueOrDefault(key, (revision, 0));
            living[key] = (created, version + 1);
            var value = new byte[random.Next(Shape.MinValue, Shape.MaxValue + 1)];
            random.NextBytes(value);
            var lease = random.NextDouble() < Shape.Leases ? random.NextInt64(1, 400) : 0;
            if (lease != 0)
            {
                _leases[lease] = LeaseSeconds;
            }

            _writes.Add((revision, key, value));
            var record = new ProtoWriter().Text(1, key).Number(2, created).Number(3, revision).Number(4, version + 1).Bytes(5, value);
            return new ChangedKey(IsDeletion: false, record.Number(6, lease).Written.ToArray(), lease);
        }
    }
}
