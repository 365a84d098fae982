namespace Daytwo.Soak;

/// <summary>The real time of a run, its log, and waiting. Sequences and verdicts do without it.</summary>
internal static class Clock
{
    public static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    public static void Say(string text) => Console.WriteLine($"{Now:HH:mm:ss} {text}");

    public static Task Wait(TimeSpan time, CancellationToken ct) =>
        Task.Delay(time > TimeSpan.Zero ? time : TimeSpan.Zero, TimeProvider.System, ct);

    public static CancellationTokenSource Limit(TimeSpan limit, CancellationToken ct)
    {
        var source = CancellationTokenSource.CreateLinkedTokenSource(ct);
        source.CancelAfter(limit);
        return source;
    }

    /// <summary>Tries until it works, as a user does while an accident or another operation is in the way.</summary>
    /// <param name="tell">Gets each reason for another try, unless it is the same as before.</param>
    /// <exception cref="SoakException">The time is over; it has the last reason.</exception>
    public static async Task<T> Retry<T>(Func<Task<T>> attempt, TimeSpan limit, Action<string> tell, CancellationToken ct)
    {
        var (end, told) = (Now + limit, "");
        while (true)
        {
            try
            {
                return await attempt();
            }
            catch (Exception e) when (!ct.IsCancellationRequested)
            {
                if (Now >= end)
                {
                    throw new SoakException($"not within {limit.TotalMinutes:0} minutes: {e.Message}");
                }

                if (e.Message != told)
                {
                    told = e.Message;
                    tell(told);
                }
            }

            await Wait(TimeSpan.FromSeconds(5), ct);
        }
    }
}
