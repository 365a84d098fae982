namespace Daytwo.Etcd.Bolt;

/// <summary>Writes the tree of one bucket from the leaves up, while its entries come in order. Holds one page of each level.</summary>
/// <remarks>Guarantee: every branch has at least <see cref="BoltPage.MinChildren"/> children.</remarks>
internal sealed class BoltTree(int pageSize, Func<BoltPage, ulong> write)
{
    private readonly BoltPage _leaf = new(PageType.Leaf, pageSize);

    /// <summary>From the parents of the leaves up.</summary>
    private readonly List<Level> _levels = [];

    public void Add(uint flags, ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
    {
        if (!_leaf.Takes(key.Length + value.Length))
        {
            Flush(_leaf, parent: 0);
        }

        _leaf.Entry(flags, key, value);
    }

    /// <summary>Writes what is left.</summary>
    /// <returns>The page of the root.</returns>
    public ulong Complete()
    {
        var last = _leaf;
        for (var level = 0; level < _levels.Count; level++)
        {
            Flush(last, parent: level);
            // The children that were held back stay together, so the last page of the level has enough.
            Place(level, _levels[level].HeldBack.Count);
            last = _levels[level].Page;
        }

        return write(last);
    }

    /// <summary>Writes a page, and makes it a child on the level above.</summary>
    private void Flush(BoltPage page, int parent)
    {
        if (parent == _levels.Count)
        {
            _levels.Add(new Level(new BoltPage(PageType.Branch, pageSize), []));
        }

        var heldBack = _levels[parent].HeldBack;
        heldBack.Add((page.First.ToArray(), write(page)));
        if (heldBack.Count > BoltPage.MinChildren)
        {
            Place(parent, 1);
        }
    }

    /// <summary>Puts the first children that were held back into one page.</summary>
    private void Place(int level, int count)
    {
        var (page, heldBack) = _levels[level];
        if (!page.Takes(heldBack.Take(count).Sum(child => child.Key.Length), count))
        {
            Flush(page, parent: level + 1);
        }

        foreach (var (key, id) in heldBack.Take(count))
        {
            page.Child(key, id);
        }

        heldBack.RemoveRange(0, count);
    }

    /// <param name="HeldBack">The newest children. They are in no page until it is known whether they are the last ones.</param>
    private sealed record Level(BoltPage Page, List<(byte[] Key, ulong Id)> HeldBack);
}
