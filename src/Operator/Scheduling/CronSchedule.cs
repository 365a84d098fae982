using System.Diagnostics.CodeAnalysis;
using Quartz;

namespace Daytwo.Operator.Scheduling;

/// <summary>The minutes at which a schedule fires in a time zone.</summary>
/// <remarks>
/// A local time that a clock change skips fires when the clocks move. One that a clock change repeats fires only the first time, unless
/// the schedule <see cref="CronText.IsPeriodic"/>. Quartz finds the local times, as if they were UTC. Given the zone, it would lose some
/// skipped times, and name a repeated time twice when searching backwards.
/// </remarks>
internal sealed class CronSchedule(CronText text, TimeZoneInfo zone)
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    /// <summary>Quartz knows no times outside of these, and throws near the ends of the calendar.</summary>
    private static readonly DateTimeOffset Earliest = new(1960, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Latest = new(9000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly CronExpression _local = CronExpression.Parse(text.ForQuartz, CronFormat.Unix).WithTimeZone(TimeZoneInfo.Utc);

    public TimeZoneInfo Zone => zone;

    /// <param name="parent">The field that has <c>schedule</c> and <c>timeZone</c>, for the problem's text.</param>
    public static bool TryRead(string parent, string text, string? zone, [NotNullWhen(true)] out CronSchedule? schedule, out string problem)
    {
        (schedule, problem) = (null, "");
        try
        {
            var parsed = CronText.Parse(text);
            if (TimeZones.TryFind(zone, out var found, out var error))
            {
                schedule = new CronSchedule(parsed, found);
                return true;
            }

            problem = $"{parent}.timeZone: {error}";
        }
        catch (FormatException e)
        {
            problem = $"{parent}.schedule: {e.Message}";
        }

        return false;
    }

    public static string NeverFires(string parent, string text) =>
        $"{parent}.schedule: no date matches \"{text}\"; change its day or month field";

    /// <summary>The first moment after <paramref name="moment"/>; null when there is none.</summary>
    public DateTimeOffset? Next(DateTimeOffset moment)
    {
        var from = Minute(moment);
        DateTimeOffset? next = null;
        var local = from + OffsetsNear(from).Least;
        while (_local.GetNextValidTimeAfter(local) is { } later)
        {
            local = later;
            var times = TimesOf(local);
            next = times.Where(time => time > moment).Select(time => (DateTimeOffset?)time).Append(next).Min();

            // In a repeated hour, a later local time can come before the repetition of this one.
            if (times[0] > moment)
            {
                break;
            }
        }

        return next;
    }

    /// <summary>The last moment at or before <paramref name="moment"/>; null when there is none.</summary>
    public DateTimeOffset? Previous(DateTimeOffset moment)
    {
        var from = Minute(moment);
        DateTimeOffset? previous = null;
        var local = from.AddMinutes(1) + OffsetsNear(from).Greatest;
        while (_local.GetPreviousValidTimeBefore(local) is { } earlier)
        {
            local = earlier;
            var times = TimesOf(local);
            previous = times.Where(time => time <= moment).Select(time => (DateTimeOffset?)time).Append(previous).Max();
            if (times[^1] <= moment)
            {
                break;
            }
        }

        return previous;
    }

    /// <summary>When a local time fires: at one moment, or at two in rising order.</summary>
    private DateTimeOffset[] TimesOf(DateTimeOffset local)
    {
        var (least, greatest) = OffsetsNear(local);
        DateTimeOffset[] candidates = [local - greatest, local - least];
        DateTimeOffset[] shown = [.. candidates.Distinct().Where(time => time + zone.GetUtcOffset(time) == local)];
        if (shown.Length > 0)
        {
            return text.IsPeriodic ? shown : [shown[0]];
        }

        var change = candidates[0];
        while (change + zone.GetUtcOffset(change) < local)
        {
            change = change.AddMinutes(1);
        }

        return [change];
    }

    /// <summary>They differ within a day of a clock change.</summary>
    private (TimeSpan Least, TimeSpan Greatest) OffsetsNear(DateTimeOffset moment)
    {
        var (before, after) = (zone.GetUtcOffset(moment - Day), zone.GetUtcOffset(moment + Day));
        return before < after ? (before, after) : (after, before);
    }

    private static DateTimeOffset Minute(DateTimeOffset moment)
    {
        var ticks = Math.Clamp(moment.UtcTicks, Earliest.UtcTicks, Latest.UtcTicks);
        return new DateTimeOffset(ticks - (ticks % TimeSpan.TicksPerMinute), TimeSpan.Zero);
    }
}
