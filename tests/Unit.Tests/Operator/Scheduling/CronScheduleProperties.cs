using Daytwo.Crds;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Unit.Tests.Operator.Scheduling;

public sealed class CronScheduleProperties
{
    private const int Schedules = 10_000;

    /// <summary>Clocks change by an hour, half an hour or two; at midnight, at 02:45, for Ramadan, and with a negative saving.</summary>
    private static readonly string[] Zones =
    [
        "America/New_York", "Europe/Berlin", "Australia/Lord_Howe", "America/Havana", "Africa/Casablanca", "Pacific/Chatham",
        "America/St_Johns", "Asia/Beirut", "Europe/Dublin", "America/Santiago", "Antarctica/Troll",
    ];

    private static readonly DateTimeOffset Start = new(2024, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Three days around each change of two years.</summary>
    private static readonly (TimeZoneInfo Zone, (DateTimeOffset At, DateTime Wall)[] Clock)[] Changes =
    [
        .. from zone in Zones.Select(TimeZoneInfo.FindSystemTimeZoneById)
           from day in Enumerable.Range(0, 730).Select(days => Start.AddDays(days))
           where zone.GetUtcOffset(day) != zone.GetUtcOffset(day.AddDays(1))
           select (zone, CronOracle.Clock(zone, day.AddDays(-1), 3 * 1440)),
    ];

    private readonly Random _random = new(7);

    [Fact]
    public void Times_without_clock_changes_are_those_of_a_cron_job()
    {
        var texts = new CronTexts(_random);
        for (var i = 0; i < Schedules; i++)
        {
            var (text, at) = (texts.Any(), Start.AddSeconds(_random.Next(6 * 365 * 86_400)));
            var (schedule, oracle) = (Schedule(text, TimeZoneInfo.Utc), new CronOracle(text));
            var before = oracle.InUtc(at.Date, -1).Cast<DateTimeOffset?>().FirstOrDefault(time => time <= at);
            var after = oracle.InUtc(at.Date, 1).Where(time => time > at).Take(5);

            Assert.Equal((text, at, before), (text, at, schedule.Previous(at)));
            Assert.Equal((text, string.Join(' ', after)), (text, string.Join(' ', Walk(schedule, at).Take(5))));
        }
    }

    [Fact]
    public void Times_around_clock_changes_are_those_of_a_walk_along_the_clock()
    {
        foreach (var (text, zone, clock) in Cases(Schedules))
        {
            var (schedule, times) = (Schedule(text, zone), new CronOracle(text).Times(clock));
            var (first, last) = (clock[0].At, clock[^1].At);
            var change = clock.First(minute => minute.Wall - minute.At.UtcDateTime != clock[0].Wall - first.UtcDateTime).At;
            DateTimeOffset[] moments =
                [change.AddSeconds(-1), change, .. Enumerable.Range(0, 3).Select(_ => change.AddSeconds(_random.Next(-9000, 9000)))];
            foreach (var at in moments.Concat(times.Where(time => time >= change).Take(1)))
            {
                var (next, previous) = (schedule.Next(at), schedule.Previous(at));
                var found = (next <= last ? next.Value : default, previous >= first ? previous.Value : default);
                var expected = (times.Find(time => time > at), times.FindLast(time => time <= at));

                Assert.Equal((text, zone.Id, at, expected), (text, zone.Id, at, found));
            }
        }
    }

    /// <summary>As the operator does it: it looks again and again, and remembers only the scheduled time of the last run.</summary>
    [Fact]
    public void Runs_start_and_windows_open_once_for_each_time()
    {
        foreach (var (text, zone, clock) in Cases(150))
        {
            var times = new CronOracle(text).Times(clock);
            var schedule = new JitteredSchedule(Schedule(text, zone), "uid", TimeSpan.Zero);
            var window = new MaintenanceWindow { Schedule = text, TimeZone = zone.Id, Duration = TimeSpan.FromMinutes(20) };
            var since = clock[0].At.AddMinutes(-1);
            foreach (var now in clock.Select(minute => minute.At).Skip(1300).Take(1700).Where((_, index) => index % 17 == 0))
            {
                var due = DueRun.Find(schedule, since, now, null);
                var passed = times.FindAll(time => time > since && time <= now);
                var isOpen = times.Exists(time => time <= now && now < time + window.Duration);

                Assert.Equal((text, now, passed.LastOrDefault()), (text, now, due?.Start.ScheduledFor ?? default));
                Assert.Equal(Math.Clamp(passed.Count - 1, 0, DueRun.CountLimit), due?.Missed ?? 0);
                Assert.Equal((text, now, isOpen), (text, now, WindowState.Of(window, now).IsOpen));
                since = due?.Start.ScheduledFor ?? since;
            }
        }
    }

    [Fact]
    public void Due_run_is_the_latest_start_that_has_come()
    {
        foreach (var (text, zone, clock) in Cases(300))
        {
            var schedule = new JitteredSchedule(Schedule(text, zone), "uid-1", TimeSpan.FromSeconds(_random.Next(7200)));
            var at = clock[_random.Next(clock.Length)].At.AddSeconds(_random.Next(60));
            var since = at.AddMinutes(-500);
            var expected = Walk(schedule, since).TakeWhile(s => s.ScheduledFor <= at).LastOrDefault(s => s.StartsAt <= at);

            Assert.Equal((text, at, expected), (text, at, DueRun.Find(schedule, since, at, null)?.Start ?? default));
        }
    }

    [Fact]
    public void Delays_stay_below_the_spread_and_the_next_scheduled_time()
    {
        foreach (var (text, zone, clock) in Cases(200))
        {
            var spread = TimeSpan.FromSeconds(_random.Next(100_000));
            var schedule = new JitteredSchedule(Schedule(text, zone), "uid-2", spread);
            Assert.All(Walk(schedule, clock[_random.Next(clock.Length)].At).Take(5), start =>
            {
                Assert.InRange(start.StartsAt, start.ScheduledFor, start.ScheduledFor + spread);
                Assert.True(schedule.Next(start.ScheduledFor) is not { } next || start.StartsAt < next.ScheduledFor, text);
            });
        }
    }

    internal static CronSchedule Schedule(string cron, TimeZoneInfo zone) => new(CronText.Parse(cron), zone);

    private IEnumerable<(string Text, TimeZoneInfo Zone, (DateTimeOffset At, DateTime Wall)[] Clock)> Cases(int count)
    {
        var texts = new CronTexts(_random);
        return Enumerable.Range(0, count).Select(i => Changes[i % Changes.Length]).Select(one => (texts.AtNight(), one.Zone, one.Clock));
    }

    private static IEnumerable<DateTimeOffset> Walk(CronSchedule schedule, DateTimeOffset after)
    {
        for (var next = schedule.Next(after); next is { } time; next = schedule.Next(time))
        {
            yield return time;
        }
    }

    private static IEnumerable<ScheduledStart> Walk(JitteredSchedule schedule, DateTimeOffset after)
    {
        for (var s = schedule.Next(after); s is { } start; s = schedule.Next(start.ScheduledFor))
        {
            yield return start;
        }
    }
}
