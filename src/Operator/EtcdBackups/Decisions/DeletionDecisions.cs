using Daytwo.Backup.Pruning;
using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>
/// Ends an object that is being deleted: cancels its run, then, with deletionPolicy Delete, deletes what <see cref="Deletions"/> allows,
/// and removes the finalizer.
/// </summary>
internal static class DeletionDecisions
{
    /// <summary>A listing older than this may miss copies.</summary>
    private static readonly TimeSpan Fresh = TimeSpan.FromMinutes(1);

    /// <summary>An etcd that is gone for good must not keep the object for ever.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private const string ToKeep = " To delete the object and keep its snapshots, set spec.deletionPolicy to Retain.";

    /// <summary>The object has the finalizer exactly while deletionPolicy is Delete, and before anything is stored.</summary>
    public static void KeepFinalizer(Draft draft)
    {
        var wanted = draft.Spec.DeletionPolicy == BackupDeletionPolicy.Delete;
        if (wanted != HasFinalizer(draft))
        {
            draft.Do(wanted ? new Effect.AddFinalizer() : new Effect.RemoveFinalizer());
        }
    }

    public static void Apply(Draft draft)
    {
        if (!HasFinalizer(draft))
        {
            Withdraw(draft);
            return;
        }

        draft.SetCondition(ConditionTypes.Reconciling, true, Reasons.Deleting, "Deleting the stored snapshots");
        draft.RemoveCondition(ConditionTypes.RpoMet);
        if (draft.Seen.Recording.Target is not null)
        {
            draft.Do(new Effect.StopRecording());
        }
        else if (draft.Seen.Run is { IsRunning: true } attempt)
        {
            if (!attempt.Cancelling)
            {
                draft.Do(new Effect.CancelRun(attempt.Id, Reasons.ObjectDeleted, "Cancelled because the EtcdBackup is being deleted."));
            }

            ConditionDecisions.SetStuck(draft);
        }
        else if (draft.Spec.DeletionPolicy == BackupDeletionPolicy.Retain)
        {
            draft.Do(new Effect.RemoveFinalizer());
        }
        else if (draft.Seen.Hold is { } hold)
        {
            draft.SetCondition(ConditionTypes.Degraded, true, Reasons.ClusterRestored, $"Deleting is paused: {hold}.{ToKeep}");
            draft.WakeIn(RestoreHold.PollInterval);
        }
        else if (StoreDecisions.CanWork(draft, ToKeep))
        {
            DeleteCopies(draft);
        }
    }

    /// <summary>Somebody else's finalizer can keep the object for ever. It must not look as if backups were still taken.</summary>
    private static void Withdraw(Draft draft)
    {
        const string Message = "The EtcdBackup was deleted and takes no backups. The object stays until its finalizers are removed";
        draft.SetCondition(ConditionTypes.Ready, false, Reasons.Deleting, Message);
        draft.RemoveCondition(ConditionTypes.RpoMet);
        draft.Status = draft.Status with { NextRunTime = null };
        if (draft.Seen.Recording.Target is not null)
        {
            draft.Do(new Effect.StopRecording());
        }
    }

    private static bool HasFinalizer(Draft draft) => draft.Meta.Finalizers?.Contains(Kinds.Finalizer) ?? false;

    private static void DeleteCopies(Draft draft)
    {
        if (draft.Seen.Store is not { Content: { } content, Stale: false, Age: var age } || age > Fresh)
        {
            draft.Do(new Effect.RefreshInventory());
            return;
        }

        var plan = PruneDecisions.Plan(draft.Seen, draft.Now);
        if (plan is null && draft.Now - draft.Meta.DeletionTimestamp < Patience)
        {
            draft.WakeIn(Fresh - age + TimeSpan.FromSeconds(1));
        }
        else if (PruneDecisions.Obsolete(plan, content) is [_, ..] obsolete)
        {
            draft.Do(new Effect.DeleteStored(obsolete));
        }
        else if (plan?.Changes.Count > 0)
        {
            draft.Do(new Effect.DeleteChanges());
        }
        else
        {
            WarnOfCopiesLeft(draft, content, plan);
            draft.Do(new Effect.RemoveFinalizer());
        }
    }

    private static void WarnOfCopiesLeft(Draft draft, StoreContent content, DeletionPlan? plan)
    {
        var left = content.Snapshots.Where(copy => copy.IsOwn).Select(copy => copy.Id).ToHashSet(StringComparer.Ordinal);
        if (left.Count == 0)
        {
            return;
        }

        var reasons = plan?.Snapshots.Where(kept => left.Contains(kept.Snapshot.Id.Value)).SelectMany(kept => kept.Reasons);
        var why = content.Ownership.Obstacle?.Message ?? plan?.Doubt?.Finding ?? string.Join("; ", (reasons ?? []).Distinct().Take(3));
        draft.Warn(
            Actions.Delete,
            Reasons.CopiesLeft,
            $"{left.Count} {(left.Count == 1 ? "snapshot stays" : "snapshots stay")} in {content.Address}: {why}");
    }
}
