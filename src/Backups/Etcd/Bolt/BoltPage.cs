using System.Buffers;
using System.Buffers.Binary;

namespace Daytwo.Etcd.Bolt;

/// <summary>A page in the making: entries of a leaf, or children of a branch, in ascending order of their keys.</summary>
internal sealed class BoltPage(PageType type, int pageSize)
{
    /// <summary>bbolt panics when it rebalances a page whose parent has no other child.</summary>
    public const int MinChildren = 2;

    private const int ElementLength = 16;

    /// <summary>The header has sixteen bits for the count, and the highest value means something else in a freelist.</summary>
    private const int MaxElements = 0xFFFE;

    private readonly ArrayBufferWriter<byte> _elements = new(pageSize);
    private readonly ArrayBufferWriter<byte> _content = new(pageSize);
    private byte[] _first = [];

    public int Count { get; private set; }

    /// <summary>The first key; empty while there is none.</summary>
    public ReadOnlySpan<byte> First => _first;

    private int Length => PageHeader.Length + _elements.WrittenCount + _content.WrittenCount;

    /// <summary>Whether more elements keep it within one page. Those that it needs at least always fit: they get overflow pages.</summary>
    /// <param name="bytes">Of their keys and values together.</param>
    public bool Takes(int bytes, int elements = 1) =>
        Count < (type == PageType.Branch ? MinChildren : 1)
        || (Count + elements <= MaxElements && Length + (elements * ElementLength) + bytes <= pageSize);

    public void Entry(uint flags, ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
    {
        var element = Element(key);
        BinaryPrimitives.WriteUInt32LittleEndian(element, flags);
        BinaryPrimitives.WriteUInt32LittleEndian(element[4..], (uint)_content.WrittenCount);
        BinaryPrimitives.WriteUInt32LittleEndian(element[8..], (uint)key.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(element[12..], (uint)value.Length);
        _elements.Advance(ElementLength);
        _content.Write(key);
        _content.Write(value);
    }

    public void Child(ReadOnlySpan<byte> key, ulong page)
    {
        var element = Element(key);
        BinaryPrimitives.WriteUInt32LittleEndian(element, (uint)_content.WrittenCount);
        BinaryPrimitives.WriteUInt32LittleEndian(element[4..], (uint)key.Length);
        BinaryPrimitives.WriteUInt64LittleEndian(element[8..], page);
        _elements.Advance(ElementLength);
        _content.Write(key);
    }

    /// <summary>Writes the page with its overflow and begins a new one.</summary>
    /// <returns>How many pages it took.</returns>
    public int Write(ulong id, Action<ReadOnlySpan<byte>> write)
    {
        var pages = Math.Max(1, (Length + pageSize - 1) / pageSize);
        var bytes = ArrayPool<byte>.Shared.Rent(pages * pageSize);
        var page = bytes.AsSpan(0, pages * pageSize);
        page.Clear();
        new PageHeader(id, type, (ushort)Count, (uint)(pages - 1)).Write(page);
        _elements.WrittenSpan.CopyTo(page[PageHeader.Length..]);
        Locate(page.Slice(PageHeader.Length, _elements.WrittenCount));
        _content.WrittenSpan.CopyTo(page[(PageHeader.Length + _elements.WrittenCount)..]);
        write(page);
        ArrayPool<byte>.Shared.Return(bytes, clearArray: true);
        _elements.ResetWrittenCount();
        _content.ResetWrittenCount();
        Count = 0;
        return pages;
    }

    private Span<byte> Element(ReadOnlySpan<byte> key)
    {
        if (Count++ == 0)
        {
            _first = key.ToArray();
        }

        return _elements.GetSpan(ElementLength);
    }

    // Each element says how far behind its own start its key lies, which is known once the table is complete.
    private void Locate(Span<byte> elements)
    {
        for (var i = 0; i < elements.Length; i += ElementLength)
        {
            var position = elements.Slice(i + (type == PageType.Leaf ? 4 : 0), 4);
            BinaryPrimitives.WriteUInt32LittleEndian(
                position, BinaryPrimitives.ReadUInt32LittleEndian(position) + (uint)(elements.Length - i));
        }
    }
}
