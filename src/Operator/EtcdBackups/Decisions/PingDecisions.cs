using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>
/// Calls the URL of spec.ping after each verified backup. status.lastSuccess says that a call is owed, and status.lastPing how it went,
/// so another process continues where this one stops.
/// </summary>
internal static class PingDecisions
{
    public static void Apply(Draft draft)
    {
        if (draft.Spec.Ping is null)
        {
            draft.Status = draft.Status with { LastPing = null };
            return;
        }

        if (draft.Seen.Ping is { HasEnded: false })
        {
            return;
        }

        if (draft.Seen.Ping is { } ended && !IsRecorded(ended, draft.Status.LastPing))
        {
            Record(draft, ended);
        }

        CallWhenDue(draft);
    }

    /// <summary>For the condition Degraded; null unless the last call failed.</summary>
    public static string? Problem(EtcdBackupStatus status)
    {
        if (status.LastPing is not { Result: RunResult.Failed } failed)
        {
            return null;
        }

        var next = failed.RetryAt is null ? "It is too late to repeat it for this backup" : "The call will be repeated";
        return $"The backup was verified, but the call of spec.ping failed. {failed.Message}. {next}";
    }

    private static bool IsRecorded(PingCall call, LastPing? last) => last?.Id == call.Id && last.Attempts >= call.Attempt;

    private static void Record(Draft draft, PingCall call)
    {
        var ping = new LastPing { Id = call.Id, Attempts = call.Attempt, CompletedAt = draft.Now, Result = RunResult.Succeeded };
        if (call.Failure is { } failure)
        {
            ping = ping with
            {
                Result = RunResult.Failed,
                Reason = failure.Reason,
                Message = failure.Message,
                RetryAt = draft.Now + Waits.Backoff(call.Attempt),
            };
            if (call.Attempt == 1)
            {
                draft.Warn(Actions.Ping, Reasons.PingFailed, $"The call of spec.ping for {call.Id} failed. {failure.Message}");
            }
        }

        draft.Status = draft.Status with { LastPing = ping };
    }

    private static void CallWhenDue(Draft draft)
    {
        var last = draft.Status.LastPing;
        if (Reportable(draft) is not { } id)
        {
            draft.Status = draft.Status with { LastPing = last is null ? null : last with { RetryAt = null } };
        }
        else if (last?.Id != id)
        {
            draft.Do(new Effect.Ping(id, 1));
        }
        else if (last.RetryAt > draft.Now)
        {
            draft.WakeAt(last.RetryAt.Value);
        }
        else if (last.RetryAt is not null)
        {
            draft.Do(new Effect.Ping(id, (last.Attempts ?? 0) + 1));
        }
    }

    /// <summary>
    /// The receiver takes a call to mean that backups work now. So none is made for a backup that is old, or that a failed run follows.
    /// </summary>
    private static string? Reportable(Draft draft)
    {
        if (draft.Status.LastSuccess is not { VerifiedAt: not null, CompletedAt: { } completed } success)
        {
            return null;
        }

        return draft.Status.LastRun?.Id == success.Id && draft.Now - completed <= Waits.Ping ? success.Id : null;
    }
}
