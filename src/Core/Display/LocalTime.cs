using System.Globalization;
using System.Text.RegularExpressions;

namespace Daytwo.Display;

/// <summary>Moments as people on both sides of the world read them: in the user's time, and in UTC.</summary>
public static partial class LocalTime
{
    public const string Examples = "14:05, '2026-12-23 14:05' or 2026-12-23T14:05:00Z";

    private const string Offset = " ?(?<zone>Z|[+-][0-9]{2}:[0-9]{2})";
    private const string ZoneName = " (?<zone>[A-Za-z][A-Za-z0-9/_+-]*)";

    /// <summary>Only behind a time of day, because <c>2026-12-23-0930</c> does not mean midnight somewhere.</summary>
    private const string CompactOffset = "(?<=:[0-9.]+)( ?(?<zone>[+-][0-9]{4})| (?<zone>[+-][0-9]{4}) [A-Z]+)";

    private static readonly string[] Times = ["H:mm", "H:mm:ss"];

    private static readonly string[] Dates =
        ["yyyy-MM-dd", "yyyy-MM-dd H:mm", "yyyy-MM-dd H:mm:ss.FFFFFFF", "yyyy-MM-dd'T'HH:mm", "yyyy-MM-dd'T'HH:mm:ss.FFFFFFF"];

    /// <summary>Such as <c>2026-12-23 10:05:12 +01:00 (09:05:12 UTC)</c>; only UTC where that is the local time.</summary>
    public static string Of(DateTimeOffset time, TimeZoneInfo zone)
    {
        var (local, utc) = (TimeZoneInfo.ConvertTime(time, zone), time.ToUniversalTime());
        return local.Offset == TimeSpan.Zero
            ? Text(utc, "yyyy-MM-dd HH:mm:ss 'UTC'")
            : $"{Text(local, "yyyy-MM-dd HH:mm:ss zzz")} ({Text(utc, local.Date == utc.Date ? "HH:mm:ss 'UTC'" : "yyyy-MM-dd HH:mm:ss 'UTC'")})";
    }

    /// <summary>As one word for a command line, rounded down to the second.</summary>
    public static string Word(DateTimeOffset time) => Text(time.ToUniversalTime(), "yyyy-MM-dd'T'HH:mm:ss'Z'");

    /// <summary>
    /// A moment as people write it, or as Daytwo prints it: <c>14:05</c> is the last such time, a date may stand before it, a zone behind
    /// it.
    /// </summary>
    /// <returns>Null when it is no time.</returns>
    /// <exception cref="FormatException">Its time zone cannot be found.</exception>
    public static DateTimeOffset? Parse(string text, TimeProvider clock)
    {
        var parts = TimeAndZone().Match(text.Trim());
        var written = parts.Groups["time"].Value;
        var hasDate = DateTime.TryParseExact(written, Dates, CultureInfo.InvariantCulture, DateTimeStyles.None, out var date);
        var isTimeOfDay = TimeOnly.TryParseExact(written, Times, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time);
        if (!(hasDate && date.Year is > 1 and < 9999) && !isTimeOfDay)
        {
            return null;
        }

        var zone = parts.Groups["zone"] is { Success: true, Value: var name }
            ? Zone(name)
            : Local(clock.LocalTimeZone, Environment.GetEnvironmentVariable("TZ"));
        if (hasDate)
        {
            return At(date, zone);
        }

        var now = TimeZoneInfo.ConvertTime(clock.GetUtcNow(), zone);
        var today = At(now.Date + time.ToTimeSpan(), zone);
        return today <= now ? today : At(now.Date.AddDays(-1) + time.ToTimeSpan(), zone);
    }

    /// <summary>.NET takes UTC without a word when it cannot find the zone that <c>TZ</c> names.</summary>
    /// <param name="variable">The value of <c>TZ</c>.</param>
    /// <exception cref="FormatException">That has happened.</exception>
    internal static TimeZoneInfo Local(TimeZoneInfo local, string? variable)
    {
        var name = variable?.TrimStart(':') ?? "";
        var isFallback = local.BaseUtcOffset == TimeSpan.Zero && !local.SupportsDaylightSavingTime
            && name is not ("" or "UTC0" or "GMT0" or "UTC" or "Etc/UTC")
            && !(name.StartsWith('/') ? File.Exists(name) : TimeZoneInfo.TryFindSystemTimeZoneById(name, out _));
        return isFallback ? throw UnknownZone($"'{variable}' of the variable TZ") : local;
    }

    private static TimeZoneInfo Zone(string name)
    {
        if (name is "Z" or "UTC")
        {
            return TimeZoneInfo.Utc;
        }

        if (DateTimeOffset.TryParseExact($"2000 {name}", "yyyy zzz", CultureInfo.InvariantCulture, DateTimeStyles.None, out var shifted))
        {
            return TimeZoneInfo.CreateCustomTimeZone(name, shifted.Offset, name, name);
        }

        return TimeZoneInfo.TryFindSystemTimeZoneById(name, out var zone) ? zone : throw UnknownZone($"'{name}'");
    }

    private static FormatException UnknownZone(string name) => new(
        $"the time zone {name} cannot be found on this machine; write the time with Z or an offset such as +01:00, or install tzdata");

    private static string Text(DateTimeOffset time, string format) => time.ToString(format, CultureInfo.InvariantCulture);

    private static DateTimeOffset At(DateTime local, TimeZoneInfo zone) => new(local, zone.GetUtcOffset(local));

    /// <summary>What <see cref="Of"/> adds in brackets repeats the same time, and so does the name that Go adds to an offset.</summary>
    [GeneratedRegex($@"^(?<time>[0-9][0-9:.T -]*?)({Offset}|{CompactOffset}|{ZoneName})?( \([0-9: -]+ UTC\))?$")]
    private static partial Regex TimeAndZone();
}
