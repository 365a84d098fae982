using Daytwo.Backup.Changes.History;
using Daytwo.Backup.Changes.Recording;
using Daytwo.Backup.Pruning;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>
/// Lets changes be followed while spec.continuous asks for it, sees to it that they continue a full snapshot, and reports what is stored.
/// The status changes about once a minute, since each write of it is itself a change.
/// </summary>
internal static class ContinuousDecisions
{
    public static readonly TimeSpan DefaultKeep = TimeSpan.FromDays(7);

    private static readonly TimeSpan StatusInterval = TimeSpan.FromMinutes(1);

    /// <summary>A new leader of etcd, or another member, is found in less.</summary>
    private static readonly TimeSpan FaultGrace = TimeSpan.FromSeconds(20);

    /// <summary>Starts and ends the recorder.</summary>
    public static void Follow(Draft draft)
    {
        var target = draft.Seen.Recording.Target;
        if (draft.Spec is not { Continuous: not null, Suspend: false })
        {
            if (target is not null)
            {
                draft.Do(new Effect.StopRecording());
            }
        }
        else if (target != RecordTarget.Of(draft.Spec) && draft.Seen.Prerequisites.AreMet)
        {
            draft.Do(new Effect.Record());
        }
    }

    /// <summary>Whether changes are stored that no snapshot in the store can be continued with.</summary>
    public static bool NeedsSnapshot(Draft draft)
    {
        var (view, store, last) = (draft.Seen.Recording.View, draft.Seen.Store, draft.Status.LastRun);
        if (draft.Spec is not { Continuous: not null, Suspend: false }
            || view.Line is null
            || store is not { Content: not null, Stale: false, Running: null }
            || Joined(draft, view, long.MaxValue).Any())
        {
            return false;
        }

        var retryAt = last is { Result: RunResult.Failed, CompletedAt: { } failed }
            ? failed + Waits.Backoff(draft.Status.ConsecutiveFailures ?? 1)
            : draft.Now;
        if (retryAt <= draft.Now)
        {
            return true;
        }

        draft.WakeAt(retryAt);
        return false;
    }

    /// <summary>Up to when everything can be restored by means of changes; null when none continue a good snapshot.</summary>
    public static DateTimeOffset? StoredThrough(Draft draft)
    {
        var view = draft.Seen.Recording.View;
        return draft.Spec.Continuous is null ? null
            // A process that has just begun knows less than the one before.
            : view.Last == 0 ? draft.Status.Continuous is { Since: not null, Through: { } through } ? through : null
            : Joined(draft, view, view.Last).Any(copy => PromiseDecisions.IsGood(draft, copy)) ? view.Through
            : null;
    }

    public static void Report(Draft draft)
    {
        if (draft.Spec.Continuous is not { } continuous)
        {
            draft.Status = draft.Status with { Continuous = null };
            return;
        }

        var ((_, view, _), before) = (draft.Seen.Recording, draft.Status.Continuous ?? new ContinuousStatus());
        var fault = Fault(draft);
        var since = view.Line is null || draft.Seen.Store.Content is null
            ? before.Since
            : Joined(draft, view, view.Last).Min(copy => copy.CompletedAt);
        var now = new ContinuousStatus
        {
            Since = since,
            Through = before.Through,
            Revision = before.Revision,
            LastGap = LastGap(draft, before, since, continuous.Keep ?? DefaultKeep),
            Message = fault?.Message ?? Explain(draft, view, since),
        };
        if (StoredSnapshot.Seconds(view.Through) is { } through && (now != before || !(through - before.Through < StatusInterval)))
        {
            now = now with { Through = through, Revision = view.Last };
        }

        draft.Status = draft.Status with { Continuous = now };
        if (draft.Seen.Recording.Target is not null)
        {
            draft.WakeIn(StatusInterval);
        }
    }

    /// <summary>Warns of a new gap. It lasts until the snapshot that the new changes continue.</summary>
    private static ContinuousGap? LastGap(Draft draft, ContinuousStatus before, DateTimeOffset? since, TimeSpan keep)
    {
        var seen = Gap(draft.Seen.Recording.View.Gap);
        var isNew = seen is not null && (before.LastGap is not { } known || seen.After != known.After || seen.Until > known.Until);
        var gap = isNew ? seen : before.LastGap;
        if (gap is null || gap.Until < draft.Now - keep)
        {
            return null;
        }

        if (isNew)
        {
            draft.Warn(
                Actions.Record,
                Reasons.ChangesMissing,
                $"No moment from {gap.After:u} to the next full snapshot can be restored: {gap.Reason}. That snapshot follows now.");
        }

        // Later, retention moves the first restorable moment on. That is no part of the gap.
        var isFirstSnapshot = isNew || before.Since is null || before.Since < gap.Until;
        return isFirstSnapshot && since > gap.Until ? gap with { Until = since } : gap;
    }

    private static string? Explain(Draft draft, RecorderView view, DateTimeOffset? since) =>
        draft.Spec.Suspend ? "Changes are not stored while spec.suspend is true"
        : since is not null ? null
        : view.Line is null ? "Changes will be stored as soon as etcd and the store can be reached"
        : "Changes are stored, and can be restored once there is a full snapshot that they continue";

    private static RecordingFault? Fault(Draft draft)
    {
        if (draft.Seen.Recording.Fault is not { } fault)
        {
            return null;
        }

        if (fault.Since < FaultGrace)
        {
            draft.WakeIn(FaultGrace - fault.Since);
            return null;
        }

        if (!draft.Conditioned.Contains(ConditionTypes.Degraded))
        {
            draft.SetCondition(ConditionTypes.Degraded, true, fault.Reason, $"Changes are not stored: {fault.Message}");
        }

        return fault;
    }

    private static ContinuousGap? Gap(HistoryGap? gap) => gap is null ? null : new ContinuousGap
    {
        After = StoredSnapshot.Seconds(gap.After),
        Until = StoredSnapshot.Seconds(gap.Until),
        Reason = gap.Cause,
    };

    /// <summary>The copies that the line being written continues, up to a revision.</summary>
    private static IEnumerable<StoredSnapshot> Joined(Draft draft, RecorderView view, long last)
    {
        if (view.Line is not { } line)
        {
            return [];
        }

        // Old files may have been deleted since the recorder began.
        var listed = draft.Seen.Store.Content?.Lines.FirstOrDefault(stored => stored.Id == line);
        var stretch = new Stretch(Math.Max(view.First, listed?.Stretches[^1].First ?? 0), 0, last, draft.Now, 0);
        var present = new HistoryLine(line, [stretch]);
        var copies = draft.Seen.Store.Content?.Snapshots ?? draft.Seen.Snapshots.Select(SnapshotStatus.Read);
        return copies.Where(copy => copy is { Archive: null, Health: SnapshotHealth.Verified or SnapshotHealth.Unknown }
            && copy.Point is { } point && present.Continuing(point) is not null);
    }
}
