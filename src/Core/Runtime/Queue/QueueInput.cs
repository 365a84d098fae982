using Daytwo.Runtime.Machines;

namespace Daytwo.Runtime.Queue;

/// <summary>What can happen to a work queue.</summary>
internal readonly record struct QueueInput<TKey>(QueueInputKind Kind, TKey Key, TimeSpan Delay, QueuePriority Priority)
    where TKey : notnull
{
    /// <summary>Of Retry: whether it failed because the API could not be reached.</summary>
    public bool ApiAway { get; init; }

    public static QueueInput<TKey> Elapsed => new(QueueInputKind.Elapsed, default!, default, default);

    public static QueueInput<TKey> Hurry => new(QueueInputKind.Hurry, default!, default, default);

    public static QueueInput<TKey> Close => new(QueueInputKind.Close, default!, default, default);

    public static QueueInput<TKey> Add(TKey key, QueuePriority priority = QueuePriority.Normal, TimeSpan delay = default) =>
        new(QueueInputKind.Add, key, delay, priority);

    public static QueueInput<TKey> Hold(TKey key) => new(QueueInputKind.Hold, key, default, default);

    public static QueueInput<TKey> Done(TKey key) => new(QueueInputKind.Done, key, default, default);

    public static QueueInput<TKey> Again(TKey key, TimeSpan delay) => new(QueueInputKind.Again, key, delay, QueuePriority.Normal);

    public static QueueInput<TKey> Retry(TKey key, bool apiAway = false) =>
        new(QueueInputKind.Retry, key, default, QueuePriority.Normal) { ApiAway = apiAway };
}

internal enum QueueInputKind : byte
{
    /// <summary>Time passed.</summary>
    Elapsed,

    /// <summary>A key wants work, now or after a delay.</summary>
    Add,

    /// <summary>The worker is free, but the key stays closed until its outcome is known (it waits to see its own writes).</summary>
    Hold,

    /// <summary>The key's work succeeded.</summary>
    Done,

    /// <summary>The key's work succeeded and asks to be repeated after a delay.</summary>
    Again,

    /// <summary>The key's work failed: repeat it after the back-off.</summary>
    Retry,

    /// <summary>What made work fail may be over: treat every back-off as a first one.</summary>
    Hurry,

    /// <summary>Start nothing more.</summary>
    Close,
}

/// <summary>How urgent a key is. Age outweighs it in the end, so no key starves.</summary>
internal enum QueuePriority : byte
{
    /// <summary>Known from the first list: nothing happened to the object, it only has to be looked at once.</summary>
    Initial,

    /// <summary>Something changed, or its time came.</summary>
    Normal,
}

/// <summary>What a work queue asks for: work on this key, now, on a free worker.</summary>
/// <param name="ReadyAt">When the key became ready; from then until now it waited for a worker.</param>
/// <param name="Failures">How often in a row its work failed.</param>
internal readonly record struct QueueStart<TKey>(TKey Key, Tick ReadyAt, int Failures);

/// <summary>How work on a key ended.</summary>
/// <param name="Input">Done, Again, Retry, or Hold.</param>
/// <param name="Held">Of Hold: called once the queue holds the key; it brings about the later
/// <see cref="WorkQueue{TKey}.Release"/>.</param>
internal readonly record struct WorkEnd<TKey>(QueueInput<TKey> Input, Action? Held = null) where TKey : notnull;

/// <param name="Workers">How many keys may be worked on at once.</param>
/// <param name="Backoff">The wait after failures.</param>
/// <param name="Ageing">How long a change overtakes the initial list; an initial key that waited longer goes before newer changes.</param>
internal sealed record QueueOptions(int Workers, Backoff Backoff, TimeSpan Ageing)
{
    /// <summary>
    /// While the API cannot be reached, the back-off grows only up to this many failures, so that keys are tried soon after it answers
    /// again. For reconciles that is after 5 s.
    /// </summary>
    public int MostFailuresWhileAway { get; init; } = 9;
}
