using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>
/// Follows the run that the status names until it succeeds or fails for good, then starts the next one that is due. A failed attempt is
/// repeated after a pause, until the next scheduled run takes over; a one-off gives up after some attempts.
/// </summary>
internal static class RunDecisions
{
    /// <summary>Attempts of a one-off, which take about a quarter of an hour.</summary>
    private const int OneOffAttempts = 8;

    /// <summary>
    /// An attempt that ended with the operator restarts at once, but only this often: it may be what crashes the operator.
    /// </summary>
    private const int RestartsWithoutPause = 3;

    /// <summary>A request from a clock that is further ahead would be repeated whenever its snapshot has been pruned.</summary>
    private static readonly TimeSpan FurthestRequest = TimeSpan.FromHours(1);

    public static void Apply(Draft draft, Timetable timetable)
    {
        if (draft.Status.CurrentRun is { RetryAt: { } retryAt } failing)
        {
            AwaitRetry(draft, timetable, failing, retryAt);
        }
        else if (draft.Status.CurrentRun is { } run)
        {
            Follow(draft, timetable, run);
        }

        if (draft.Status.CurrentRun is null)
        {
            StartDueRun(draft, timetable);
        }

        var next = draft.Spec.Suspend ? null : timetable.Schedule?.NextStartAfter(draft.Now);
        draft.Status = draft.Status with { NextRunTime = next?.StartsAt };
        if (next is { } start)
        {
            draft.WakeAt(start.StartsAt);
        }
    }

    private static void StartDueRun(Draft draft, Timetable timetable)
    {
        if (draft.Spec.Schedule is null)
        {
            if (draft.Status.LastRun?.Result is null)
            {
                TryStart(draft, scheduledTime: null);
            }
        }
        else if (!draft.Spec.Suspend && timetable.Schedule is { } schedule && ScheduleDecisions.Due(draft, schedule) is { } due)
        {
            Start(draft, due);
        }
        else if (Requested(draft) is { } id)
        {
            TryStart(draft, id, scheduledTime: null);
        }
        else if (ContinuousDecisions.NeedsSnapshot(draft) || (!draft.Spec.Suspend && StoreDecisions.NeedsSnapshot(draft)))
        {
            StartBetween(draft);
        }
    }

    /// <summary>The id of the run that <see cref="Kinds.RunAnnotation"/> asks for; null when there is none, or it was taken up.</summary>
    private static string? Requested(Draft draft)
    {
        if (draft.Spec.Schedule is null || RunRequest.TimeOf(draft.Meta) is not { } at || at - draft.Now > FurthestRequest)
        {
            return null;
        }

        var status = draft.Status;
        // A request may be dated after the start of its own run, and a new generation gives the next run another name.
        var isTakenUp = (status.CurrentRun?.StartedAt ?? status.LastRun?.StartedAt) >= at
            || RunId.AnyIsOfRequest(DoneRuns(draft).Prepend(status.CurrentRun?.Id), draft.Meta, at);
        return isTakenUp ? null : RunId.OfRequest(draft.Meta, draft.Generation, at);
    }

    /// <summary>Starts a run that the schedule does not know. It is named by the present minute, as if that had been scheduled.</summary>
    private static void StartBetween(Draft draft)
    {
        var minute = new DateTimeOffset(draft.Now.Ticks - (draft.Now.Ticks % TimeSpan.TicksPerMinute), TimeSpan.Zero);
        if (IsDone(draft, RunId.Of(draft.Meta, draft.Generation, minute)))
        {
            draft.WakeAt(minute.AddMinutes(1));
        }
        else
        {
            TryStart(draft, minute);
        }
    }

    private static void Start(Draft draft, DueRun due)
    {
        var scheduled = due.Start.ScheduledFor;
        if (IsDone(draft, RunId.Of(draft.Meta, draft.Generation, scheduled)))
        {
            draft.Status = draft.Status with { LastScheduleTime = scheduled };
        }
        else if (due.Expired)
        {
            draft.Status = draft.Status with { LastScheduleTime = scheduled, MissedRuns = (draft.Status.MissedRuns ?? 0) + due.Missed + 1 };
            draft.Warn(
                Actions.Schedule, Reasons.MissedSchedule, $"Skipped the run of {scheduled:u}: spec.startingDeadlineSeconds has passed");
        }
        else if (TryStart(draft, scheduled))
        {
            draft.Status = draft.Status with { LastScheduleTime = scheduled, MissedRuns = (draft.Status.MissedRuns ?? 0) + due.Missed };
            WarnOfMissed(draft, due.Missed);
        }
    }

    private static bool IsDone(Draft draft, string id) => DoneRuns(draft).Contains(id);

    private static IEnumerable<string?> DoneRuns(Draft draft) =>
        [draft.Status.LastRun?.Id, draft.Status.LastSuccess?.Id, .. draft.Seen.Store.Content?.Snapshots.Select(copy => copy.Id) ?? []];

    private static void WarnOfMissed(Draft draft, int missed)
    {
        if (missed >= DueRun.CountLimit)
        {
            draft.Warn(
                Actions.Schedule,
                Reasons.TooManyMissedTimes,
                "More than 100 scheduled runs were missed; only the latest will run. Check the clocks, or set spec.startingDeadlineSeconds");
        }
        else if (missed > 0)
        {
            draft.Warn(
                Actions.Schedule,
                Reasons.MissedSchedule,
                $"{missed} scheduled {(missed == 1 ? "run was" : "runs were")} missed; only the latest will run");
        }
    }

    private static bool TryStart(Draft draft, DateTimeOffset? scheduledTime) =>
        TryStart(draft, RunId.Of(draft.Meta, draft.Generation, scheduledTime), scheduledTime);

    private static bool TryStart(Draft draft, string id, DateTimeOffset? scheduledTime)
    {
        if (!CanStartAttempt(draft))
        {
            return false;
        }

        var run = new CurrentRun { Id = id, ScheduledTime = scheduledTime, StartedAt = draft.Now };
        StartAttempt(draft, Requested(draft) is null ? run : run with { Requested = true }, number: 1);
        draft.Report(Actions.Backup, Reasons.BackupStarted, $"Started {id}");
        return true;
    }

    /// <summary>
    /// Whether everything that an attempt needs is there and no other attempt of this object runs; one that does is cancelled.
    /// </summary>
    private static bool CanStartAttempt(Draft draft)
    {
        if (draft.Seen.Run is { IsRunning: true } other)
        {
            if (!other.Cancelling)
            {
                draft.Do(new Effect.CancelRun(other.Id, Reasons.Interrupted, "Cancelled because the status names another run."));
            }

            return false;
        }

        if (!draft.Seen.Prerequisites.AreMet)
        {
            draft.WakeIn(Waits.Prerequisites);
            return false;
        }

        return true;
    }

    /// <summary>The status that names the attempt is written before the attempt starts.</summary>
    private static void StartAttempt(Draft draft, CurrentRun run, int number)
    {
        draft.Status = draft.Status with { CurrentRun = run with { Attempt = number, RetryAt = null, Progress = null } };
        var start = new Effect.StartRun(run.Id!, number, run.ScheduledTime);
        draft.Do(start with { IsRequested = run.Requested == true, Generation = draft.Generation });
    }

    private static void Follow(Draft draft, Timetable timetable, CurrentRun run)
    {
        var attempt = draft.Seen.Run is { } seen && seen.Id == run.Id && seen.Number == run.Attempt ? seen : null;
        switch (attempt)
        {
            case null:
                Restart(draft, run);
                break;
            case { Outcome: RunOutcome.Succeeded good }:
                Succeed(draft, run, good);
                break;
            case { Outcome: RunOutcome.Failed bad }:
                Fail(draft, timetable, run, bad);
                break;
            default:
                Watch(draft, run, attempt);
                break;
        }
    }

    /// <summary>
    /// The process that ran the attempt is gone. The run starts again; if its snapshot was finished, that is found in the store.
    /// </summary>
    private static void Restart(Draft draft, CurrentRun run)
    {
        var attempt = run.Attempt ?? 0;
        if (attempt < RestartsWithoutPause && CanStartAttempt(draft))
        {
            StartAttempt(draft, run, attempt + 1);
            draft.Report(
                Actions.Backup,
                Reasons.BackupRestarted,
                $"The end of attempt {attempt} of {run.Id} is not recorded, as after a restart of the operator or a restore; starting attempt {attempt + 1}");
        }
        else if (draft.Seen.Run is not { IsRunning: true })
        {
            var wait = Waits.Backoff(Math.Max(attempt - RestartsWithoutPause + 1, 1));
            draft.Status = draft.Status with
            {
                CurrentRun = run with { RetryAt = draft.Now + wait, LastFailureReason = Reasons.Interrupted, Progress = null },
            };
            draft.WakeIn(wait);
        }
    }

    private static void Watch(Draft draft, CurrentRun run, RunAttempt attempt)
    {
        var left = TimeSpan.FromSeconds(draft.Spec.ActiveDeadlineSeconds) - attempt.Elapsed;
        if (left > TimeSpan.Zero)
        {
            draft.WakeIn(left);
        }
        else if (!attempt.Cancelling)
        {
            draft.Do(
                new Effect.CancelRun(
                    run.Id!,
                    Reasons.DeadlineExceeded,
                    $"The attempt was cancelled after {draft.Spec.ActiveDeadlineSeconds} s, as spec.activeDeadlineSeconds says. Increase it, or find out what is slow."));
        }

        if (attempt.Progress is not { } seen)
        {
            return;
        }

        var progress = new RunProgress
        {
            Step = seen.Stage.ToString(),
            Bytes = seen.PlainBytes,
            TotalBytes = seen.PlainBytes + seen.RemainingBytes,
            ObservedAt = draft.Now,
        };
        if (IsWorthWriting(run.Progress, progress))
        {
            draft.Status = draft.Status with { CurrentRun = run with { Progress = progress } };
        }
    }

    private static bool IsWorthWriting(RunProgress? written, RunProgress seen) =>
        written is null || written.Step != seen.Step
        || (written.Bytes != seen.Bytes && (seen.ObservedAt - (written.ObservedAt ?? seen.ObservedAt))?.Duration() >= Waits.Progress);

    private static void Succeed(Draft draft, CurrentRun run, RunOutcome.Succeeded good)
    {
        var (copy, facts) = (good.Snapshot, good.Snapshot.Facts);
        var concerns = RunConcerns.Of(good).ToArray();
        var worst = concerns is [var first, ..] ? first.Reason : Reasons.BackupSucceeded;
        var stored = copy.VerifiedAt is null ? "The backup was stored" : "The backup was stored and verified";
        var but = concerns.Length == 0 ? "" : ", but " + string.Join("; and ", concerns.Select(concern => concern.Message));
        draft.Status = draft.Status with
        {
            CurrentRun = null,
            ConsecutiveFailures = 0,
            LastRun = Ended(draft, run, RunResult.Succeeded, worst, stored + but),
            LastSuccess = new LastSuccess
            {
                Id = run.Id,
                Snapshot = copy.Id,
                ScheduledTime = run.ScheduledTime,
                StartedAt = facts.CreatedAt,
                CompletedAt = copy.CompletedAt,
                VerifiedAt = facts.VerifiedAt,
                Duration = good.Duration,
                Revision = facts.Revision,
                TotalKeys = facts.TotalKeys,
                DatabaseBytes = facts.DatabaseBytes,
                Sha256 = good.Sha256,
                StoredBytes = facts.StoredBytes,
                Member = facts.Member,
            },
        };
        draft.Report(
            Actions.Backup,
            Reasons.BackupSucceeded,
            $"Stored {run.Id} in {good.Duration.TotalSeconds:0.0} s: revision {facts.Revision}, {facts.DatabaseBytes} bytes, {facts.StoredBytes} in the store");
        foreach (var (reason, message) in concerns.Where(concern => concern.Reason != Reasons.BackupSucceeded))
        {
            draft.Warn(Actions.Backup, reason, message);
        }
    }

    private static void Fail(Draft draft, Timetable timetable, CurrentRun run, RunOutcome.Failed bad)
    {
        var retryAt = draft.Now + Waits.Backoff(run.Attempt ?? 1);
        if (bad.Final || (draft.Spec.Schedule is null ? run.Attempt >= OneOffAttempts : IsNextRunDueBy(draft, timetable, retryAt)))
        {
            GiveUp(draft, run, bad.Reason, bad.Message);
            return;
        }

        draft.Status = draft.Status with { CurrentRun = run with { RetryAt = retryAt, LastFailureReason = bad.Reason, Progress = null } };
        draft.SetCondition(ConditionTypes.Ready, false, bad.Reason, bad.Message);
        draft.Warn(
            Actions.Backup,
            Reasons.BackupAttemptFailed,
            $"Attempt {run.Attempt} of {run.Id} failed and will be repeated at {retryAt:u}: {bad.Reason}: {bad.Message}");
        draft.WakeAt(retryAt);
    }

    private static bool IsNextRunDueBy(Draft draft, Timetable timetable, DateTimeOffset time) =>
        !draft.Spec.Suspend && timetable.Schedule?.NextStartAfter(draft.Now) is { } next && next.StartsAt <= time;

    private static void GiveUp(Draft draft, CurrentRun run, string reason, string message)
    {
        draft.Status = draft.Status with
        {
            CurrentRun = null,
            ConsecutiveFailures = (draft.Status.ConsecutiveFailures ?? 0) + 1,
            LastRun = Ended(draft, run, RunResult.Failed, reason, message),
        };
        draft.Warn(
            Actions.Backup,
            Reasons.BackupFailed,
            $"{run.Id} failed after {run.Attempt} {(run.Attempt == 1 ? "attempt" : "attempts")}: {reason}: {message}");
    }

    private static LastRun Ended(Draft draft, CurrentRun run, RunResult result, string reason, string message) => new()
    {
        Id = run.Id,
        ScheduledTime = run.ScheduledTime,
        StartedAt = run.StartedAt,
        CompletedAt = draft.Now,
        Attempts = run.Attempt,
        Result = result,
        Reason = reason,
        Message = message,
    };

    private static void AwaitRetry(Draft draft, Timetable timetable, CurrentRun run, DateTimeOffset retryAt)
    {
        if (IsReplaced(draft, timetable, run) || Requested(draft) is not null)
        {
            var reason = run.LastFailureReason ?? Reasons.Interrupted;
            var ready = draft.Condition(ConditionTypes.Ready);
            GiveUp(draft, run, reason, ready?.Reason == reason ? ready.Message : "The next run is due");
        }
        else if (retryAt <= draft.Now)
        {
            if (CanStartAttempt(draft))
            {
                StartAttempt(draft, run, (run.Attempt ?? 0) + 1);
            }
        }
        else if (retryAt - draft.Now > Waits.LongestBackoff)
        {
            // Set by a clock that was ahead.
            draft.Status = draft.Status with { CurrentRun = run with { RetryAt = draft.Now + Waits.LongestBackoff } };
            draft.WakeIn(Waits.LongestBackoff);
        }
        else
        {
            draft.WakeAt(retryAt);
        }
    }

    private static bool IsReplaced(Draft draft, Timetable timetable, CurrentRun run) =>
        !draft.Spec.Suspend && timetable.Schedule is { } schedule
        && ScheduleDecisions.Due(draft, schedule) is { Expired: false } due && due.Start.ScheduledFor != run.ScheduledTime;
}
