using Daytwo.Backup;
using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Pruning;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>
/// Deletes the copies that retention does not keep: only those of this object, only between runs, only after the last run succeeded, so
/// that nothing goes without a successor, and only while the clock and the time zone can be trusted.
/// </summary>
internal static class PruneDecisions
{
    /// <summary>A person may have looked at the restored cluster since.</summary>
    private static readonly TimeSpan HoldGlance = TimeSpan.FromMinutes(1);

    public static void Apply(Draft draft, IReadOnlyList<StoredSnapshot> visible)
    {
        if (draft.Spec.Retention is not { } retention
            || !draft.IsFree
            || draft.Status.CurrentRun is not null
            || draft.Status.LastSuccess is null
            || draft.Status.ConsecutiveFailures is > 0
            || !TimeZones.TryFind(draft.Spec.TimeZone, out var zone, out _))
        {
            return;
        }

        if (draft.Seen.Hold is { } hold)
        {
            draft.SetCondition(ConditionTypes.Degraded, true, Reasons.ClusterRestored, $"Pruning is paused: {hold}");
            draft.WakeIn(HoldGlance);
            return;
        }

        if (SkewedAgainst(draft.Seen, draft.Now) is { } skewed)
        {
            draft.SetCondition(ConditionTypes.Degraded, true, Reasons.ClockSkewed,
                $"Pruning is paused: by the operator's clock, {skewed} was taken after the API server recorded it; check the clocks");
            return;
        }

        var own = visible
            .Where(s => s.OwnerName == draft.Meta.Name && !IsInFuture(s.CreatedAt, draft.Now))
            .ToDictionary(s => s.Id, StringComparer.Ordinal);
        var continued = draft.Spec.Continuous is null ? null : Changes(draft.Seen, draft.Meta.Name, draft.Now).Snapshots;
        var deletable = Retention.Choose(own.Values.Select(ForRetention), Policy(retention, zone), draft.Now)
            .Where(d => !d.Keep && continued?.Contains(d.Snapshot.Id.Value) != true)
            .Select(d => own[d.Snapshot.Id.Value]).ToArray();
        if (deletable.Length > 0)
        {
            draft.Do(new Effect.DeleteStored(deletable));
        }
    }

    /// <summary>
    /// What must stay so that every moment of the window can be restored. Without spec.continuous, changes stay while a snapshot that they
    /// continue does.
    /// </summary>
    public static KeptHistory Changes(Seen seen, string name, DateTimeOffset now)
    {
        var content = seen.Store.Content;
        var points = (content?.Snapshots ?? [])
            .Where(s => s is { Archive: null, Health: SnapshotHealth.Verified or SnapshotHealth.Unknown } && s.OwnerName == name)
            .Select(s => s.Point).OfType<SnapshotPoint>().ToArray();
        var since = seen.Object.Spec.Continuous is { } continuous
            ? now - (continuous.Keep ?? ContinuousDecisions.DefaultKeep)
            : points.Select(point => point.CreatedAt).DefaultIfEmpty(now).Min();
        return HistoryRetention.Choose(points, content?.Lines ?? [], since, isWritten: seen.Object.Spec.Continuous is not null);
    }

    /// <summary>The API server's clock stamps each EtcdSnapshot, and no copy can be younger than its stamp.</summary>
    /// <returns>A copy that is; null also once a later run has shown that the clocks agree again.</returns>
    public static string? SkewedAgainst(Seen seen, DateTimeOffset now)
    {
        var last = seen.Snapshots.FirstOrDefault(snapshot => snapshot.Metadata.Name == seen.Object.Status.LastSuccess?.Snapshot);
        if (last is not null && Lead(last) <= Waits.BelievableSkew)
        {
            return null;
        }

        return seen.Snapshots
            .FirstOrDefault(snapshot => Lead(snapshot) > Waits.BelievableSkew && !IsInFuture(snapshot.Status.CreatedAt!.Value, now))
            ?.Metadata.Name;

        static TimeSpan? Lead(EtcdSnapshot snapshot) => snapshot.Status.CreatedAt - snapshot.Metadata.CreationTimestamp;
    }

    /// <summary>A copy from a clock that was ahead is neither deleted nor counted until its time has come.</summary>
    private static bool IsInFuture(DateTimeOffset taken, DateTimeOffset now) => taken - now > Waits.BelievableSkew;

    private static RetainedSnapshot ForRetention(StoredSnapshot s) => new(SnapshotId.Parse(s.Id), s.CreatedAt, s.Health, s.LockedUntil);

    private static RetentionPolicy Policy(RetentionSpec spec, TimeZoneInfo zone) => new()
    {
        Last = spec.KeepLast,
        Hourly = spec.KeepHourly,
        Daily = spec.KeepDaily,
        Weekly = spec.KeepWeekly,
        Monthly = spec.KeepMonthly,
        MaxAge = spec.MaxAge,
        TimeZone = zone,
    };
}
