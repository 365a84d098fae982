using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>Sums a decision up in conditions, as kstatus reads them: Reconciling and Stalled exist only while they are true.</summary>
internal static class ConditionDecisions
{
    public static void Apply(Draft draft, Timetable timetable)
    {
        var isOneOff = draft.Spec.Schedule is null;
        var hasFailed = isOneOff && draft.Status.LastRun?.Result == RunResult.Failed;
        var (ready, reason, message) = Ready(draft, timetable);
        draft.SetCondition(ConditionTypes.Ready, ready, reason, message);
        var lacksSecret = reason == draft.Seen.Prerequisites.Reason;
        var isStalled = timetable.Problem is not null || hasFailed || lacksSecret;
        Toggle(ConditionTypes.Stalled, isStalled);
        Toggle(ConditionTypes.Reconciling, isOneOff && !isStalled && draft.Status.LastRun?.Result is null);
        SetDegraded(draft);
        if (isOneOff)
        {
            Toggle(ConditionTypes.Complete, draft.Status.LastRun?.Result == RunResult.Succeeded);
            Toggle(ConditionTypes.Failed, hasFailed);
        }

        PromiseDecisions.Apply(draft, timetable);
        draft.Status = draft.Status with { ObservedGeneration = draft.Meta.Generation };

        void Toggle(string type, bool holds)
        {
            if (holds)
            {
                draft.SetCondition(type, true, reason, message);
            }
            else
            {
                draft.RemoveCondition(type);
            }
        }
    }

    /// <summary>
    /// Reports an attempt that was cancelled but is still running: a call into the system that never returns, such as to a network file
    /// system that is gone. No other attempt may start beside it, so only ending the process helps, and a person must decide that.
    /// </summary>
    /// <returns>Whether there is one.</returns>
    public static bool SetStuck(Draft draft)
    {
        if (draft.Seen.Run is not { IsRunning: true, CancellingFor: { } since } attempt)
        {
            return false;
        }

        if (since < Waits.Cancellation)
        {
            draft.WakeIn(Waits.Cancellation - since);
            return false;
        }

        var message = $"Attempt {attempt.Number} of {attempt.Id} was cancelled but is still running, so no other can start. "
            + "Restart the operator, and check the file systems and connections that it uses.";
        if (draft.Condition(ConditionTypes.Degraded) is not { Status: "True", Reason: Reasons.AttemptStuck })
        {
            draft.Warn(Actions.Backup, Reasons.AttemptStuck, message);
        }

        draft.SetCondition(ConditionTypes.Degraded, true, Reasons.AttemptStuck, message);
        return true;
    }

    private static (bool? Ready, string Reason, string Message) Ready(Draft draft, Timetable timetable)
    {
        var (status, isOneOff, prerequisites) = (draft.Status, draft.Spec.Schedule is null, draft.Seen.Prerequisites);
        var isOver = isOneOff && status.LastRun?.Result is not null;
        return timetable.Problem is { } problem ? (false, problem, timetable.Message)
            : status.CurrentRun is { LastFailureReason: { } failing } ? (false, failing, MessageOf(draft, failing))
            : status.CurrentRun is null && !isOver && !prerequisites.AreMet ? (false, prerequisites.Reason!, prerequisites.Message)
            : status.LastRun is { Result: RunResult.Failed } failed ? (false, failed.Reason ?? Reasons.BackupFailed, failed.Message ?? "")
            : isOneOff ? OneOff(status)
            : ReachDecisions.Objection(draft) ?? Scheduled(draft, timetable);
    }

    /// <summary>The status holds only the reason of a failure; its message is kept from the condition.</summary>
    private static string MessageOf(Draft draft, string reason) =>
        draft.Condition(ConditionTypes.Ready) is { } ready && ready.Reason == reason ? ready.Message : "The run will be repeated";

    private static (bool?, string, string) OneOff(EtcdBackupStatus status) =>
        status.LastRun is { } last
            ? (true, Reasons.BackupSucceeded, last.Message ?? "")
            : (false, Reasons.BackupRunning, "The backup is running");

    private static (bool?, string, string) Scheduled(Draft draft, Timetable timetable)
    {
        var (reason, message) = draft.Spec.Suspend ? (Reasons.Suspended, "No run starts while spec.suspend is true")
            : draft.Status.LastSuccess is null ? (Reasons.AwaitingFirstRun, "Waiting for the first scheduled run")
            : (Reasons.BackupSucceeded, "The last run succeeded");
        return (true, reason, timetable.Message.Length == 0 ? message : $"{message}. {timetable.Message}");
    }

    private static void SetDegraded(Draft draft)
    {
        if (SetStuck(draft))
        {
            return;
        }

        var ready = draft.Condition(ConditionTypes.Ready)!;
        if (ready.Status == "False" && ready.Reason != Reasons.BackupRunning)
        {
            draft.SetCondition(ConditionTypes.Degraded, true, ready.Reason, ready.Message);
        }
        else if (draft.Conditioned.Contains(ConditionTypes.Degraded))
        {
            // The decisions about the store have set it.
        }
        else if (draft.Seen.Store.Fault is { } fault)
        {
            draft.SetCondition(ConditionTypes.Degraded, true, fault.Reason, fault.Message);
        }
        else if (draft.Status.Snapshots?.Damaged is > 0 and var damaged)
        {
            draft.SetCondition(ConditionTypes.Degraded, true, Reasons.SnapshotsUnreadable, StoreDecisions.DescribeDamage(draft, damaged));
        }
        else if (draft.Status.LastRun is { Result: RunResult.Succeeded, Reason: { } concern and not Reasons.BackupSucceeded } last)
        {
            draft.SetCondition(ConditionTypes.Degraded, true, concern, last.Message ?? "");
        }
        else if (PingDecisions.Problem(draft.Status) is { } unheard)
        {
            draft.SetCondition(ConditionTypes.Degraded, true, Reasons.PingFailed, unheard);
        }
        else if ((OwnershipDecisions.Concern(draft) ?? EncryptionDecisions.Concern(draft)) is var (reason, message))
        {
            draft.SetCondition(ConditionTypes.Degraded, true, reason, message);
        }
        else
        {
            draft.SetCondition(ConditionTypes.Degraded, false, Reasons.AsExpected, "No problem was found");
        }
    }
}
