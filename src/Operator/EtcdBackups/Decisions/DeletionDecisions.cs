using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Storage;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>
/// Ends an object that is being deleted: cancels its run, then, with deletionPolicy Delete, deletes its copies except those that the store
/// has locked, and removes the finalizer.
/// </summary>
internal static class DeletionDecisions
{
    /// <summary>A listing older than this may miss copies.</summary>
    private static readonly TimeSpan Fresh = TimeSpan.FromMinutes(1);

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
        else if (StoreDecisions.CanWork(draft, remedy: " To delete the object and keep its snapshots, set spec.deletionPolicy to Retain."))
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

        var own = content.Snapshots.Where(s => s.OwnerName == draft.Meta.Name).ToArray();
        var deletable = own.Where(s => s.LockedUntil is not { } until || until <= draft.Now).ToArray();
        if (deletable.Length > 0)
        {
            draft.Do(new Effect.DeleteStored(deletable));
            return;
        }

        if (content.Lines.Count > 0)
        {
            draft.Do(new Effect.DeleteChanges());
            return;
        }

        if (own.Length > 0)
        {
            draft.Warn(
                Actions.Delete,
                Reasons.CopiesLeft,
                $"{own.Length} {(own.Length == 1 ? "snapshot stays" : "snapshots stay")} in {content.Address}, {LockText.Of(own.Max(s => s.LockedUntil)!.Value)}");
        }

        draft.Do(new Effect.RemoveFinalizer());
    }
}
