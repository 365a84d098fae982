namespace Daytwo.Waiting;

/// <summary>How often and for how long something is tried.</summary>
/// <param name="Interval">The pause between two tries.</param>
/// <param name="Limit">No pause begins after this time; null for no limit.</param>
public sealed record Poll(TimeProvider Time, TimeSpan Interval, TimeSpan? Limit = null)
{
    /// <summary>Pauses double until they are this long; null when they stay the same.</summary>
    public TimeSpan? LongestInterval { get; init; }

    /// <summary>Null for any number.</summary>
    public int? MostTries { get; init; }

    /// <returns>False when it still does not hold at the limit.</returns>
    public Task<bool> Until(Func<Task<bool>> holds, CancellationToken ct) => Until(holds, held => held, ct);

    /// <inheritdoc cref="Until(Func{Task{bool}}, CancellationToken)"/>
    public Task<bool> Until(Func<bool> holds, CancellationToken ct) => Until(() => Task.FromResult(holds()), ct);

    /// <returns>The first answer that is final, or the one at the limit.</returns>
    public Task<T> Until<T>(Func<Task<T>> ask, Func<T, bool> isFinal, CancellationToken ct) => Run(ask, isFinal, _ => false, ct);

    /// <param name="fault">Says what is wrong; null when nothing is.</param>
    /// <returns>What is still wrong at the limit; null as soon as nothing is.</returns>
    public Task<string?> UntilHealthy(Func<Task<string?>> fault, CancellationToken ct) => Until(fault, found => found is null, ct);

    /// <param name="step">Must be safe to repeat.</param>
    public Task<T> Retry<T>(Func<Task<T>> step, Func<Exception, bool> isTransient, CancellationToken ct) =>
        Run(step, _ => true, isTransient, ct);

    /// <inheritdoc cref="Retry{T}"/>
    public Task Retry(Func<Task> step, Func<Exception, bool> isTransient, CancellationToken ct) => Retry(
        async () =>
        {
            await step();
            return true;
        },
        isTransient,
        ct);

    /// <returns>The first result that is final, or the last one.</returns>
    public async Task<T> Run<T>(Func<Task<T>> step, Func<T, bool> isFinal, Func<Exception, bool> isTransient, CancellationToken ct)
    {
        var (begun, pause, longest) = (Time.GetTimestamp(), Interval, LongestInterval ?? Interval);
        for (var tries = 1; ; tries++)
        {
            try
            {
                var result = await step();
                if (isFinal(result) || IsOver(tries))
                {
                    return result;
                }
            }
            catch (Exception e) when (isTransient(e) && !IsOver(tries))
            {
                // The last one reaches the caller.
            }

            await Task.Delay(pause, Time, ct);
            pause = pause * 2 < longest ? pause * 2 : longest;
        }

        bool IsOver(int tries) => tries >= MostTries || Time.GetElapsedTime(begun) >= Limit;
    }
}
