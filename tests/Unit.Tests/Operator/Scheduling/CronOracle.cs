using System.Globalization;

namespace Daytwo.Unit.Tests.Operator.Scheduling;

/// <summary>Cron in its plainest form, to compare with: asks of each field's text, by itself, whether it names a wall time.</summary>
internal sealed class CronOracle
{
    private static readonly string[] Months = ["", "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
    private static readonly string[] Days = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"];

    private readonly bool[][] _named;
    private readonly bool _needsBothDays;

    public CronOracle(string cron)
    {
        var f = cron.Split(' ');
        _named =
            [Table(f[0], 0, 59, []), Table(f[1], 0, 23, []), Table(f[2], 1, 31, []), Table(f[3], 1, 12, Months), Table(f[4], 0, 6, Days)];
        _needsBothDays = $"{f[2]},{f[4]}".Split(',').Any(item => item is "*" or "?" or "*/1" or "?/1" or "*/01" or "?/01");
    }

    /// <summary>What a clock on the wall shows, minute after minute.</summary>
    public static (DateTimeOffset At, DateTime Wall)[] Clock(TimeZoneInfo zone, DateTimeOffset from, int minutes) =>
        [.. Enumerable.Range(0, minutes).Select(i => from.AddMinutes(i)).Select(at => (at, TimeZoneInfo.ConvertTime(at, zone).DateTime))];

    /// <summary>A time fires when the clock first reaches or passes it. With all hours, whenever it is shown.</summary>
    public List<DateTimeOffset> Times((DateTimeOffset At, DateTime Wall)[] clock)
    {
        var repeats = _named[1].Count(isNamed => isNamed) == 24;
        var (times, reached) = (new List<DateTimeOffset>(), clock[0].Wall.AddMinutes(-1));
        foreach (var (at, wall) in clock)
        {
            var fires = repeats && Names(wall);
            while (reached < wall)
            {
                reached = reached.AddMinutes(1);
                fires |= Names(reached);
            }

            if (fires)
            {
                times.Add(at);
            }
        }

        return times;
    }

    /// <summary>The times in UTC from a day on, forwards (1) or backwards (-1), over the longest gap between two leap days.</summary>
    public IEnumerable<DateTimeOffset> InUtc(DateTime day, int direction)
    {
        var minutes = Enumerable.Range(0, 1440).Select(minute => direction > 0 ? minute : 1439 - minute)
            .Where(minute => _named[0][minute % 60] && _named[1][minute / 60]);
        return Enumerable.Range(0, 9 * 366).Select(days => day.AddDays(days * direction)).Where(NamesDay)
            .SelectMany(date => minutes.Select(minute => date.AddMinutes(minute)))
            .Select(wall => new DateTimeOffset(wall, TimeSpan.Zero));
    }

    private bool Names(DateTime wall) => _named[0][wall.Minute] && _named[1][wall.Hour] && NamesDay(wall);

    private bool NamesDay(DateTime wall)
    {
        var (byMonth, byWeek) = (_named[2][wall.Day], _named[4][(int)wall.DayOfWeek]);
        return _named[3][wall.Month] && (_needsBothDays ? byMonth && byWeek : byMonth || byWeek);
    }

    private static bool[] Table(string field, int min, int max, string[] names)
    {
        var table = new bool[max + 1];
        foreach (var slash in field.Split(',').Select(item => item.Split('/')))
        {
            int[] ends = slash[0] is "*" or "?" ? [min, max] : [.. slash[0].Split('-').Select(end => Number(end, names))];
            var last = ends.Length == 1 && slash.Length == 2 ? max : ends[^1];
            for (var value = ends[0]; value <= last; value += slash.Length == 2 ? Number(slash[1], []) : 1)
            {
                table[value] = true;
            }
        }

        return table;
    }

    private static int Number(string text, string[] names) =>
        Array.IndexOf(names, text.ToLowerInvariant()) is >= 0 and var i ? i : int.Parse(text, CultureInfo.InvariantCulture);
}
