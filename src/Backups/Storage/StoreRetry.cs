using Daytwo.Waiting;

namespace Daytwo.Storage;

/// <summary>Repeats a step for some minutes while the store has trouble, so that a short outage does not cost an hour's upload.</summary>
internal static class StoreRetry
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan LimitAtStart = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(30);

    /// <param name="step">Can be repeated without harm.</param>
    /// <param name="isStart">Nothing is stored yet that would be lost: after a minute, reporting
    /// the trouble is worth more than waiting.</param>
    /// <exception cref="StoreException">The store refused, or still had trouble at the end of that time.</exception>
    public static Task<T> Run<T>(Func<Task<T>> step, TimeProvider time, CancellationToken ct, bool isStart = false) =>
        new Poll(time, TimeSpan.FromSeconds(1), isStart ? LimitAtStart : Limit) { LongestInterval = LongestPause }
            .Retry(step, e => e is StoreException { IsTransient: true }, ct);
}
