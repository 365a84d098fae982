using System.Globalization;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Unit.Tests.SecondOpinion.Schedules;

/// <summary><c>cronjob/times.tsv</c> has generated schedules, with the times that the library of Kubernetes' CronJob finds.</summary>
public sealed class CronJobTests
{
    [Fact]
    public void Times_are_those_of_a_cron_job_except_at_clock_changes()
    {
        var compared = 0;
        var file = Path.Combine(AppContext.BaseDirectory, "SecondOpinion", "Schedules", "cronjob", "times.tsv");
        foreach (var row in File.ReadLines(file).Select(line => line.Split('\t')))
        {
            Assert.True(CronSchedule.TryRead("spec", row[0], row[1], out var schedule, out var problem), problem);
            var times = row[2..].Select(text => long.Parse(text, CultureInfo.InvariantCulture)).Select(DateTimeOffset.FromUnixTimeSeconds);
            foreach (var (after, expected) in times.Zip(times.Skip(1)))
            {
                var next = schedule.Next(after)!.Value;
                if (!IsOnDayOfChange(schedule.Zone, expected) && !IsOnDayOfChange(schedule.Zone, next))
                {
                    Assert.Equal((row[0], row[1], expected), (row[0], row[1], next));
                    compared++;
                }
            }
        }

        Assert.InRange(compared, 4000, 5000);
    }

    /// <summary>After a change by half an hour, a CronJob misses times for the rest of the day.</summary>
    private static bool IsOnDayOfChange(TimeZoneInfo zone, DateTimeOffset moment) =>
        zone.GetUtcOffset(moment.AddDays(-1)) != zone.GetUtcOffset(moment);
}
