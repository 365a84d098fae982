using Daytwo.Soak.Sequences;

namespace Daytwo.Soak.Driving;

/// <summary>An operation under way. Accidents and other operations get in its way, so all that it does is tried until it works.</summary>
/// <param name="Say">Writes to the log, with the step's number.</param>
internal sealed record Errand(Step Step, Action<string> Say, CancellationToken Ct)
{
    /// <summary>Rollouts go one at a time, so one may wait for all others of the run.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(90);

    public Task<T> Until<T>(Func<Task<T>> attempt) => Clock.Retry(attempt, Limit, reason => Say($"waits: {reason}"), Ct);

    public Task Until(Func<Task> attempt) => Until(async () =>
    {
        await attempt();
        return true;
    });

    public static void Require(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw new SoakException(otherwise);
        }
    }
}
