using System.Text;

namespace Daytwo.Unit.Tests.Etcd.Bolt;

/// <summary>Checks what bbolt relies on in a database without free pages. It shares no code with the product's reader.</summary>
internal sealed class BoltInvariants
{
    private const int HeaderLength = 16;
    private const int ElementLength = 16;
    private const int Branch = 1;
    private const int Leaf = 2;

    private readonly byte[] _file;
    private readonly int _pageSize;
    private readonly bool[] _used;
    private readonly Dictionary<string, List<(Range Key, Range Value)>> _entries = [];
    private readonly Dictionary<string, List<int>> _leafDepths = [];

    public BoltInvariants(byte[] file)
    {
        (_file, _pageSize) = (file, BitConverter.ToInt32(file, HeaderLength + 8));
        _used = new bool[BitConverter.ToInt64(file, HeaderLength + 40)];
        _used[0] = _used[1] = true;
        Walk("", BitConverter.ToInt64(file, HeaderLength + 16));
        foreach (var (name, header) in _entries[""])
        {
            Walk(Encoding.UTF8.GetString(file.AsSpan(name)), BitConverter.ToInt64(file.AsSpan(header)));
        }

        Expect(_used.Length == file.Length / _pageSize, "the file does not end at the high water mark");
        Expect(!_used.Contains(false), "a page is neither in a tree nor free");
    }

    public List<string> Violations { get; } = [];

    public int Leaves(string bucket) => _leafDepths[bucket].Count;

    /// <summary>How many levels of branches a bucket has.</summary>
    public int Depth(string bucket) => _leafDepths[bucket][0];

    /// <summary>Whether a bucket has exactly these entries.</summary>
    public bool Has(string bucket, IReadOnlyList<(byte[] Key, byte[] Value)> expected) =>
        _entries[bucket].Count == expected.Count && _entries[bucket].Zip(expected).All(pair =>
            _file.AsSpan(pair.First.Key).SequenceEqual(pair.Second.Key) && _file.AsSpan(pair.First.Value).SequenceEqual(pair.Second.Value));

    private void Walk(string bucket, long root)
    {
        (_entries[bucket], _leafDepths[bucket]) = ([], []);
        Page(bucket, root, depth: 0);
        var entries = _entries[bucket];
        Expect(_leafDepths[bucket].Distinct().Count() == 1, $"the leaves of '{bucket}' are on different levels");
        Expect(
            entries.Zip(entries.Skip(1)).All(pair => _file.AsSpan(pair.First.Key).SequenceCompareTo(_file.AsSpan(pair.Second.Key)) < 0),
            $"the keys of '{bucket}' do not ascend");
    }

    private void Page(string bucket, long id, int depth)
    {
        var start = (int)id * _pageSize;
        var (type, count) = (BitConverter.ToUInt16(_file, start + 8), BitConverter.ToUInt16(_file, start + 10));
        var pages = BitConverter.ToInt32(_file, start + 12) + 1;
        Expect(BitConverter.ToInt64(_file, start) == id && type is Branch or Leaf, "a page has a wrong header");
        Expect(!_used.AsSpan((int)id, pages).Contains(true), "a page is used twice");
        _used.AsSpan((int)id, pages).Fill(true);
        if (type == Leaf)
        {
            Expect(count > 0 || depth == 0, "a leaf below a branch is empty");
            _leafDepths[bucket].Add(depth);
        }
        else
        {
            Expect(count >= 2, "a branch has fewer than two children");
        }

        for (var element = start + HeaderLength; element < start + HeaderLength + (count * ElementLength); element += ElementLength)
        {
            var end = type == Leaf ? Entry(bucket, element) : Child(bucket, element, depth);
            Expect(end <= start + (pages * _pageSize), "an element ends beyond its page");
        }
    }

    private int Entry(string bucket, int element)
    {
        var key = element + BitConverter.ToInt32(_file, element + 4);
        var value = key + BitConverter.ToInt32(_file, element + 8);
        var end = value + BitConverter.ToInt32(_file, element + 12);
        _entries[bucket].Add((key..value, value..end));
        return end;
    }

    private int Child(string bucket, int element, int depth)
    {
        var key = element + BitConverter.ToInt32(_file, element);
        var end = key + BitConverter.ToInt32(_file, element + 4);
        var first = _entries[bucket].Count;
        Page(bucket, BitConverter.ToInt64(_file, element + 8), depth + 1);
        Expect(_file.AsSpan(key..end).SequenceEqual(_file.AsSpan(_entries[bucket][first].Key)), "a branch has a wrong key for its child");
        return end;
    }

    private void Expect(bool holds, string violation)
    {
        if (!holds)
        {
            Violations.Add(violation);
        }
    }
}
