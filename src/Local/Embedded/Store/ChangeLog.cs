namespace Daytwo.Embedded.Store;

/// <summary>The recent changes, oldest first: what a watch can start from and a list can go back to.</summary>
/// <param name="capacity">How many changes are remembered.</param>
internal sealed class ChangeLog(int capacity)
{
    private readonly LinkedList<Change> _changes = [];

    /// <summary>Changes up to this revision are forgotten; 0 while none are.</summary>
    public long CompactedRevision { get; private set; }

    public void Add(Change change)
    {
        _changes.AddLast(change);
        while (_changes.Count > capacity)
        {
            Compact(_changes.First!.Value.Revision);
        }
    }

    /// <summary>Forgets every change up to and including a revision.</summary>
    public void Compact(long revision)
    {
        while (_changes.First?.Value.Revision <= revision)
        {
            _changes.RemoveFirst();
        }

        CompactedRevision = Math.Max(CompactedRevision, revision);
    }

    /// <summary>The changes of a collection after a revision that is not compacted, oldest first.</summary>
    public IEnumerable<Change> After(long revision, string collection)
    {
        // Watches ask for the last few changes, so the search begins at the end.
        var found = new Stack<Change>();
        for (var node = _changes.Last; node?.Value.Revision > revision; node = node.Previous)
        {
            if (node.Value.Collection == collection)
            {
                found.Push(node.Value);
            }
        }

        return found;
    }
}

/// <summary>One write to the store.</summary>
/// <param name="Object">The new version; for a deletion the last state, under the deletion's revision.</param>
/// <param name="Previous">The version before; null when the object was added.</param>
internal sealed record Change(ChangeType Type, StoredObject Object, StoredObject? Previous)
{
    public long Revision => Object.Revision;

    public string Collection => Object.Collection;
}

/// <summary>What happened to an object.</summary>
internal enum ChangeType
{
    Added,
    Modified,
    Deleted,
}
