using Daytwo.Backup.Pruning;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>
/// Judges the recovery point: how old the newest good copy may be. spec.rpo counts at all times, also while no run is scheduled. Without
/// it, twice the longest interval of the schedule counts, from the time when the schedule last changed. A copy is good when it was verified
/// or, with verification None, stored; its age counts from the start of the backup, or from the last change that is stored behind it.
/// </summary>
internal static class PromiseDecisions
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public static void Apply(Draft draft, Timetable timetable)
    {
        var (rpo, newest) = (draft.Spec.Rpo, NewestGood(draft));
        if ((rpo ?? (timetable.Schedule is null ? null : 2 * timetable.LongestGap(draft.Now, newest))) is not { } allowed)
        {
            draft.RemoveCondition(ConditionTypes.RpoMet);
            return;
        }

        var requirement = rpo is null
            ? $"the schedule requires one at least every {Text(allowed)}, twice its longest interval"
            : $"spec.rpo requires one every {Text(allowed)}";
        var created = draft.Meta.CreationTimestamp ?? draft.Now;
        var begun = rpo is null && ScheduleDecisions.ChangedAt(draft) is { } changed && changed > created ? changed : created;
        if (ContinuousDecisions.StoredThrough(draft) is { } through && !(through <= newest))
        {
            newest = through;
            if (draft.Now - through <= allowed)
            {
                // Without the time, which always changes.
                draft.SetCondition(
                    ConditionTypes.RpoMet, true, Reasons.WithinPromise, $"Changes are stored as they are made; {requirement}");
                draft.WakeAt(through + allowed + Second);
                GapDecisions.Close(draft, allowed);
                return;
            }
        }

        if (newest is { } ahead && ahead - draft.Now > Waits.BelievableSkew)
        {
            draft.SetCondition(
                ConditionTypes.RpoMet,
                null,
                Reasons.ClockSkewed,
                $"The newest good backup is from {ahead:u}, which is in the future; check the clocks");
            draft.WakeAt(ahead - Waits.BelievableSkew);
        }
        else if (newest is { } recent && draft.Now - recent <= allowed)
        {
            draft.SetCondition(
                ConditionTypes.RpoMet, true, Reasons.WithinPromise, $"The newest good backup is from {recent:u}; {requirement}");
            draft.WakeAt(recent + allowed + Second);
            GapDecisions.Close(draft, allowed);
        }
        else if (draft.Now - begun <= allowed)
        {
            draft.SetCondition(
                ConditionTypes.RpoMet,
                null,
                Reasons.AwaitingFirstRun,
                newest is null ? "There is no good backup yet" : "There is no good backup since the schedule changed");
            draft.WakeAt(begun + allowed + Second);
        }
        else if (newest is null)
        {
            draft.SetCondition(ConditionTypes.RpoMet, false, Reasons.NoBackup, $"There is no good backup; {requirement}");
            GapDecisions.Open(draft, begun + allowed, allowed);
        }
        else
        {
            draft.SetCondition(
                ConditionTypes.RpoMet, false, Reasons.BackupTooOld, $"The newest good backup is from {newest:u}; {requirement}");
            GapDecisions.Open(draft, newest.Value + allowed, allowed);
        }
    }

    /// <summary>Whether a copy counts: one of this object that was verified or, with verification None, stored.</summary>
    public static bool IsGood(Draft draft, StoredSnapshot copy) =>
        copy.IsOwn
        && (copy.Health == SnapshotHealth.Verified
            || (draft.Spec.Verification == BackupVerification.None && copy.Health == SnapshotHealth.Unknown));

    /// <summary>
    /// When the backup of the newest good copy started. Copies from the future, which only a wrong
    /// clock makes, count while there is no other.
    /// </summary>
    private static DateTimeOffset? NewestGood(Draft draft)
    {
        var unverifiedCounts = draft.Spec.Verification == BackupVerification.None;
        var store = draft.Seen.Store;
        var good = (store.Content?.Snapshots ?? []).Where(c => IsGood(draft, c)).Select(c => (DateTimeOffset?)c.CreatedAt).ToList();
        var listed = store.Content?.Snapshots.Any(c => c.Id == draft.Status.LastSuccess?.Snapshot) ?? false;
        if (!listed
            && (store.Content is null || store.Stale)
            && draft.Status.LastSuccess is { StartedAt: { } last } success
            && (unverifiedCounts || success.VerifiedAt is not null))
        {
            good.Add(last);
        }

        return good.Where(t => t - draft.Now <= Waits.BelievableSkew).Max() ?? good.Min();
    }

    private static string Text(TimeSpan span) =>
        span.TotalHours >= 1 && span.Ticks % TimeSpan.TicksPerHour == 0 ? $"{span.TotalHours:0} h"
        : span.TotalMinutes >= 1 ? $"{span.TotalMinutes:0.#} min"
        : $"{span.TotalSeconds:0} s";
}
