using Daytwo.Runtime.Machines;

namespace Daytwo.Runtime.Queue;

/// <summary>One key the queue knows: waiting for its time, ready, worked on, held, or only remembered for its failures.</summary>
internal sealed class QueueEntry<TKey> where TKey : notnull
{
    public TKey Key { get; set; } = default!;

    public QueueEntryState State { get; set; }

    public QueuePriority Priority { get; set; }

    /// <summary>When it becomes, or became, ready.</summary>
    public Tick ReadyAt { get; set; }

    /// <summary>The order among ready keys: the time it became ready, plus the ageing time when it is only initial.</summary>
    public Tick Due { get; set; }

    /// <summary>Breaks ties first in, first out. Unique, because a sorted set drops an entry that compares as equal.</summary>
    public long Sequence { get; set; }

    public int Failures { get; set; }

    /// <summary>While worked on or held: when it is wanted next, by what was added meanwhile.</summary>
    public Tick? WantedAt { get; set; }

    public QueuePriority WantedPriority { get; set; }
}

internal enum QueueEntryState : byte
{
    /// <summary>Known only for its failures, or just created.</summary>
    Idle,

    /// <summary>Its time has not come.</summary>
    Waiting,

    /// <summary>Waits for a worker.</summary>
    Ready,

    /// <summary>On a worker.</summary>
    Running,

    /// <summary>Off its worker, but not to be worked on again before its outcome is known.</summary>
    Held,
}

/// <summary>Ready keys: the earliest due first, then first in first out.</summary>
internal sealed class ByDue<TKey> : IComparer<QueueEntry<TKey>> where TKey : notnull
{
    public int Compare(QueueEntry<TKey>? x, QueueEntry<TKey>? y)
    {
        var due = x!.Due.CompareTo(y!.Due);
        return due != 0 ? due : x.Sequence.CompareTo(y.Sequence);
    }
}

/// <summary>Keys whose time has not come: the earliest first, then first in first out.</summary>
internal sealed class ByReadyAt<TKey> : IComparer<QueueEntry<TKey>> where TKey : notnull
{
    public int Compare(QueueEntry<TKey>? x, QueueEntry<TKey>? y)
    {
        var readyAt = x!.ReadyAt.CompareTo(y!.ReadyAt);
        return readyAt != 0 ? readyAt : x.Sequence.CompareTo(y.Sequence);
    }
}
