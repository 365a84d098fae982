using System.Diagnostics.CodeAnalysis;

namespace Daytwo.Operator.Scheduling;

/// <summary>
/// The minutes at which a cron expression fires in a time zone, as a CronJob does: a local time that a clock change skips does not fire,
/// and one that it repeats fires twice.
/// </summary>
/// <remarks>
/// A search covers eight years, the longest gap between two leap days. A schedule without a match there never fires.
/// </remarks>
internal sealed class CronSchedule(CronExpression expression, TimeZoneInfo zone)
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Reach = TimeSpan.FromDays((8 * 366) + 2);

    public TimeZoneInfo Zone => zone;

    /// <param name="parent">The field that has <c>schedule</c> and <c>timeZone</c>, for the problem's text.</param>
    public static bool TryRead(string parent, string text, string? zone, [NotNullWhen(true)] out CronSchedule? schedule, out string problem)
    {
        schedule = null;
        if (!CronExpression.TryParse(text, out var parsed, out var error))
        {
            problem = $"{parent}.schedule: {error}";
            return false;
        }

        if (!TimeZones.TryFind(zone, out var found, out error))
        {
            problem = $"{parent}.timeZone: {error}";
            return false;
        }

        (schedule, problem) = (new CronSchedule(parsed, found), "");
        return true;
    }

    public static string NeverFires(string parent, string text) =>
        $"{parent}.schedule: no date matches \"{text}\"; change its day or month field";

    /// <summary>The first moment after <paramref name="moment"/>; null when there is none.</summary>
    public DateTimeOffset? Next(DateTimeOffset moment) => Search(Floor(moment).AddSafely(Minute), Minute);

    /// <summary>The last moment at or before <paramref name="moment"/>; null when there is none.</summary>
    public DateTimeOffset? Previous(DateTimeOffset moment) => Search(Floor(moment), -Minute);

    private DateTimeOffset? Search(DateTimeOffset from, TimeSpan direction)
    {
        var limit = from.AddSafely(direction > TimeSpan.Zero ? Reach : -Reach);
        var moment = from;
        while (direction > TimeSpan.Zero ? moment < limit : moment > limit)
        {
            var local = Local(moment);
            if (Matches(local))
            {
                return moment;
            }

            moment = direction > TimeSpan.Zero ? Move(moment, SpanToNextCandidate(local)) : Move(moment, -SpanToPreviousCandidate(local));
        }

        return null;
    }

    private bool Matches(DateTime local) =>
        expression.MatchesDay(local) && expression.Hour.Has(local.Hour) && expression.Minute.Has(local.Minute);

    private TimeSpan SpanToNextCandidate(DateTime local) =>
        !expression.MatchesDay(local) ? TimeSpan.FromDays(1) - local.TimeOfDay
        : !expression.Hour.Has(local.Hour) ? TimeSpan.FromMinutes(60 - local.Minute)
        : Minute;

    private TimeSpan SpanToPreviousCandidate(DateTime local) =>
        !expression.MatchesDay(local) ? local.TimeOfDay + Minute
        : !expression.Hour.Has(local.Hour) ? TimeSpan.FromMinutes(local.Minute + 1)
        : Minute;

    /// <summary>
    /// Moves by a span of local time, but only by a minute if the clock changes within it, so that no local time is skipped.
    /// </summary>
    private DateTimeOffset Move(DateTimeOffset moment, TimeSpan span)
    {
        var target = moment.AddSafely(span);
        return zone.GetUtcOffset(target) == zone.GetUtcOffset(moment) ? target : moment.AddSafely(span > TimeSpan.Zero ? Minute : -Minute);
    }

    private DateTime Local(DateTimeOffset moment) => moment.UtcDateTime.Ticks + zone.GetUtcOffset(moment).Ticks is var ticks
        && ticks >= DateTime.MinValue.Ticks && ticks <= DateTime.MaxValue.Ticks ? new DateTime(ticks) : moment.UtcDateTime;

    private static DateTimeOffset Floor(DateTimeOffset moment)
    {
        var ticks = moment.UtcTicks;
        return new DateTimeOffset(ticks - (ticks % TimeSpan.TicksPerMinute), TimeSpan.Zero);
    }
}
