using Daytwo.Backup.Pruning;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>
/// Asks <see cref="Deletions"/> what may go, and deletes copies only between runs, only after the last run succeeded, so that nothing goes
/// without a successor, and only while the clock and the time zone can be trusted.
/// </summary>
internal static class PruneDecisions
{
    public static void Apply(Draft draft, StoreContent content)
    {
        if (draft.Spec.Retention is null
            || !draft.IsFree
            || draft.Status.CurrentRun is not null
            || draft.Status.LastSuccess is null
            || draft.Status.ConsecutiveFailures is > 0)
        {
            return;
        }

        if (draft.Seen.Hold is { } hold)
        {
            draft.SetCondition(ConditionTypes.Degraded, true, Reasons.ClusterRestored, $"Pruning is paused: {hold}");
            return;
        }

        if (SkewedAgainst(draft.Seen, draft.Now) is { } skewed)
        {
            draft.SetCondition(ConditionTypes.Degraded, true, Reasons.ClockSkewed,
                $"Pruning is paused: by the operator's clock, {skewed} was taken after the API server recorded it; check the clocks");
            return;
        }

        if (Obsolete(Plan(draft.Seen, draft.Now), content) is [_, ..] obsolete)
        {
            draft.Do(new Effect.DeleteStored(obsolete));
        }
    }

    /// <summary>What may be deleted from the store as it was listed; null while this cluster's view of it cannot be trusted.</summary>
    public static DeletionPlan? Plan(Seen seen, DateTimeOffset now)
    {
        if (seen is not { Hold: null, Store.Content: { Ownership: { Settled: not null, Claim: var claim }, State: var store } })
        {
            return null;
        }

        var spec = seen.Object.Spec;
        if (seen.Object.Metadata.DeletionTimestamp is not null)
        {
            return Deletions.Decide(store, claim, new DeletionGoal.Everything(IsOneOff: spec.Schedule is null), now);
        }

        return spec.Schedule is not null && SkewedAgainst(seen, now) is null ? Deletions.Decide(store, claim, Goal(spec), now) : null;
    }

    /// <summary>Without its time zone, the days of a policy are unknown, and every snapshot stays.</summary>
    public static DeletionGoal Goal(EtcdBackupSpec spec)
    {
        var policy = spec.Retention is { } retention && TimeZones.TryFind(spec.TimeZone, out var zone, out _)
            ? Policy(retention, zone)
            : new RetentionPolicy();
        var window = spec.Continuous is { } continuous ? continuous.Keep ?? ContinuousDecisions.DefaultKeep : (TimeSpan?)null;
        return new DeletionGoal.Thin(policy, new ChangesPolicy(window, IsWritten: spec.Continuous is not null));
    }

    public static StoredSnapshot[] Obsolete(DeletionPlan? plan, StoreContent content) =>
        [.. (plan?.Obsolete ?? []).Join(content.Snapshots, id => id.Value, copy => copy.Id, (_, copy) => copy)];

    /// <summary>The API server's clock stamps each EtcdSnapshot, and no copy can be younger than its stamp.</summary>
    /// <returns>A copy that is; null also once a later run has shown that the clocks agree again.</returns>
    private static string? SkewedAgainst(Seen seen, DateTimeOffset now)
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

    private static bool IsInFuture(DateTimeOffset taken, DateTimeOffset now) => taken - now > Waits.BelievableSkew;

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
