using Daytwo.Crds.Backups;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>When an object's backups are due.</summary>
/// <param name="Schedule">Null for a one-off, and when the schedule cannot be used.</param>
/// <param name="Problem">Why the schedule cannot be used, as a reason of conditions; null when it can.</param>
/// <param name="Message">The same for people. Without a problem, a remark for them; mostly empty.</param>
internal sealed record Timetable(JitteredSchedule? Schedule, string? Problem = null, string Message = "")
{
    /// <summary>The longest gap is searched among this many: enough for a week of workdays.</summary>
    private const int GapsSeen = 8;

    public static Timetable Of(ObjectMeta meta, EtcdBackupSpec spec, DateTimeOffset now)
    {
        if (spec.Schedule is null)
        {
            return new Timetable(Schedule: null);
        }

        if (!CronSchedule.TryRead("spec", spec.Schedule, spec.TimeZone, out var cron, out var problem))
        {
            return new Timetable(null, Reasons.ScheduleInvalid, problem);
        }

        return cron.Next(now) is null
            ? new Timetable(null, Reasons.ScheduleNeverFires, CronSchedule.NeverFires("spec", spec.Schedule))
            : new Timetable(new JitteredSchedule(cron, meta.Uid, spec.Jitter ?? TimeSpan.Zero), Message: Renamed(spec.TimeZone, cron.Zone));
    }

    private static string Renamed(string? name, TimeZoneInfo zone) =>
        string.IsNullOrEmpty(name) || zone == TimeZoneInfo.Utc || zone.Id == name ? ""
            : $"The operator's machine has no data for the time zone {name}, so {zone.Id} is used, which is the same zone";

    /// <summary>The longest time between two runs, among the next few and those since the last backup.</summary>
    /// <remarks>A night or a weekend that has begun is not among the next.</remarks>
    public TimeSpan LongestGap(DateTimeOffset now, DateTimeOffset? lastBackup)
    {
        var ahead = LongestGapFrom(Schedule?.Next(now));
        var behind = LongestGapFrom(lastBackup is { } last ? Schedule?.LatestDue(last) : null);
        return behind > ahead ? behind : ahead;
    }

    private TimeSpan LongestGapFrom(ScheduledStart? at)
    {
        var longest = TimeSpan.Zero;
        for (var i = 0; i < GapsSeen && at is { } start && Schedule!.Next(start.ScheduledFor) is { } next; i++)
        {
            longest = next.ScheduledFor - start.ScheduledFor > longest ? next.ScheduledFor - start.ScheduledFor : longest;
            at = next;
        }

        return longest;
    }
}
