namespace Daytwo.Operator.Scheduling;

/// <summary>A schedule in the language of a CronJob, rewritten so that Quartz takes it to mean the same.</summary>
/// <remarks>
/// Quartz gets plain lists of numbers. It would drop the step of <c>jan/3</c>, refuse <c>*/60</c>, take <c>*/1</c> for a restriction of
/// days, and take the weekdays <c>0-6</c> for none.
/// </remarks>
/// <param name="ForQuartz">Five fields in Quartz's Unix format.</param>
/// <param name="IsPeriodic">Whether it names every hour of the day. It then goes on through an hour that comes twice.</param>
internal sealed record CronText(string ForQuartz, bool IsPeriodic)
{
    private const int Hour = 1;
    private const int DayOfMonth = 2;
    private const int DayOfWeek = 4;

    /// <exception cref="FormatException">The message names the field, its text, and what is allowed there.</exception>
    public static CronText Parse(string text)
    {
        var fields = WithoutMacro(text.Trim()).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        if (fields.Length != CronField.All.Count)
        {
            throw new FormatException($"\"{text}\" has {fields.Length} fields; give five: minute, hour, day of month, month, day of week");
        }

        int[][] values = [.. CronField.All.Zip(fields, (field, written) => field.Values(written))];
        string[] lists = [.. CronField.All.Zip(values, (field, named) => named.Length == field.Count ? "*" : string.Join(',', named))];

        // Unless one day field has a star, a day may match either. So if one of them names all its days, every day matches.
        if (!HasStar(fields[DayOfMonth]) && !HasStar(fields[DayOfWeek]) && (lists[DayOfMonth] == "*" || lists[DayOfWeek] == "*"))
        {
            (lists[DayOfMonth], lists[DayOfWeek]) = ("*", "*");
        }

        return new CronText(string.Join(' ', lists), IsPeriodic: lists[Hour] == "*");
    }

    private static bool HasStar(string field) => field.Split(',').Any(item => item is ['*' or '?', ..] && item[1..] is "" or "/1" or "/01");

    private static string WithoutMacro(string text) => text switch
    {
        "@yearly" or "@annually" => "0 0 1 1 *",
        "@monthly" => "0 0 1 * *",
        "@weekly" => "0 0 * * 0",
        "@daily" or "@midnight" => "0 0 * * *",
        "@hourly" => "0 * * * *",
        ['@', ..] => throw new FormatException(
            $"\"{text}\" is not one of @yearly, @annually, @monthly, @weekly, @daily, @midnight, @hourly; "
            + "write other intervals as five fields"),
        _ when text.StartsWith("TZ=", StringComparison.Ordinal) || text.StartsWith("CRON_TZ=", StringComparison.Ordinal) =>
            throw new FormatException("TZ and CRON_TZ are not allowed in the schedule; use the timeZone field"),
        _ => text,
    };
}
