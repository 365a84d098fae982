using Daytwo.Crds;

namespace Daytwo.Operator.Scheduling;

/// <summary>Whether a maintenance window lets work start.</summary>
/// <param name="ChangesAt">When that changes; null for never.</param>
/// <param name="Problem">Why the window cannot be used; null when it can.</param>
public sealed record WindowState(bool IsOpen, DateTimeOffset? ChangesAt, string? Problem = null)
{
    /// <summary>The reason of a condition that reports a <see cref="Problem"/>.</summary>
    public const string NeverOpens = "WindowNeverOpens";

    public static WindowState Of(MaintenanceWindow? window, DateTimeOffset now)
    {
        if (window is null)
        {
            return new WindowState(true, null);
        }

        if (!CronSchedule.TryRead("spec.window", window.Schedule, window.TimeZone, out var schedule, out var problem))
        {
            return new WindowState(false, null, problem);
        }

        return schedule.Previous(now) is { } opened && opened.AddSafely(window.Duration) is var closes && closes > now
            ? new WindowState(true, closes)
            : schedule.Next(now) is { } opens
                ? new WindowState(false, opens)
                : new WindowState(false, null, CronSchedule.NeverFires("spec.window", window.Schedule));
    }
}
