using Daytwo.Backup.Pruning;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.EtcdBackups.Effects;
using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>Lists the store when that is due, then keeps EtcdSnapshots and retention in step with what it holds.</summary>
internal static class StoreDecisions
{
    public static void Apply(Draft draft)
    {
        if (!CanWork(draft))
        {
            return;
        }

        if (draft.Seen.Store is not { Content: { } content, Stale: false, Age: var age })
        {
            draft.Do(new Effect.RefreshInventory());
            return;
        }

        var summary = Summary(content);
        var isTroubled = summary.Damaged > 0 || content.Ownership.Obstacle is not null || content.State.Generations.Unreadable.Count > 0;
        var life = isTroubled ? Waits.TroubledInventory : Waits.Inventory;
        // The Secrets are not read while a run lasts.
        var hasOtherKey = draft.Seen.Run is not { IsRunning: true } && content.KeyId != draft.Seen.Prerequisites.KeyId;
        if (age >= life || hasOtherKey || OwnershipDecisions.MayHaveChanged(draft, content))
        {
            draft.Do(new Effect.RefreshInventory());
            return;
        }

        draft.WakeIn(life - age);
        draft.Status = draft.Status with { Store = content.Address, Snapshots = summary };
        WarnOfDamage(draft);
        WarnOfLoss(draft);
        SnapshotDecisions.Mirror(draft, content.Snapshots, content.Address);
        PruneDecisions.Apply(draft, content);
    }

    /// <summary>Whether work with the store may start now. If not, conditions say why, and the next decision is planned.</summary>
    public static bool CanWork(Draft draft, string remedy = "")
    {
        var store = draft.Seen.Store;
        if (store.Running is not null)
        {
            return false;
        }

        if (!draft.Seen.Prerequisites.AreMet)
        {
            draft.SetCondition(ConditionTypes.Degraded, true, draft.Seen.Prerequisites.Reason!, draft.Seen.Prerequisites.Message + remedy);
            draft.WakeIn(Waits.Prerequisites);
            return false;
        }

        if (store.Fault is { } fault && fault.Since < Waits.Backoff(fault.Count))
        {
            draft.SetCondition(ConditionTypes.Degraded, true, fault.Reason, fault.Message + remedy);
            draft.WakeIn(Waits.Backoff(fault.Count) - fault.Since);
            return false;
        }

        return true;
    }

    public static string DescribeDamage(Draft draft, int damaged) =>
        $"{damaged} {(damaged == 1 ? "snapshot" : "snapshots")} in the store cannot be restored: {FirstDamaged(draft)} "
        + "Check the store and delete what is damaged; the next run makes a new snapshot.";

    private static string FirstDamaged(Draft draft)
    {
        var content = draft.Seen.Store.Content;
        return content is { Unreadable: [var unreadable, ..] } ? $"{unreadable.Key}: {unreadable.Message}"
            : content?.Snapshots.FirstOrDefault(s => s.Health == SnapshotHealth.Damaged) is { } copy
                ? $"{copy.Id}: {copy.Damage ?? "it differs from what was stored."}"
            : "see the EtcdSnapshots.";
    }

    /// <summary>
    /// The newest known snapshot, if a current listing lacks it. An object that was created anew knows it only from a listing. One that
    /// is damaged or archived is not lost.
    /// </summary>
    public static string? LostSnapshot(Draft draft)
    {
        if (ComparableListing(draft) is not { } content
            || (draft.Seen.Store.Vanished ?? draft.Seen.Object.Status.LastSuccess?.Snapshot) is not { } id)
        {
            return null;
        }

        var isKnown = content.State.Find(id) is not null || content.Archived.ContainsKey(id)
            || content.Unreadable.Any(problem => problem.Key.Split('/').Contains(id));
        return isKnown ? null : id;
    }

    /// <summary>Whether the newest snapshot is lost, or the key has changed since, so that the present one opens nothing.</summary>
    public static bool NeedsSnapshot(Draft draft) => LostSnapshot(draft) is not null || HasNewestAnotherKey(draft);

    private static bool HasNewestAnotherKey(Draft draft)
    {
        var content = ComparableListing(draft);
        // An object that was created anew has no success yet, and relies on what its namesake has stored.
        var id = draft.Status.LastSuccess?.Snapshot ?? content?.Snapshots.Where(copy => copy.IsOwn).MaxBy(copy => copy.Facts.CreatedAt)?.Id;
        return id is not null && content?.State.Find(id) is { FitsKey: false };
    }

    /// <summary>After a restore the status is as old as the backup, and names a snapshot that may have been pruned since.</summary>
    private static StoreContent? ComparableListing(Draft draft) =>
        draft.Seen is { Hold: null, Store: { Stale: false, Running: null } } ? draft.Seen.Store.Content : null;

    private static void WarnOfLoss(Draft draft)
    {
        if (LostSnapshot(draft) is { } id && draft.Seen.Object.Status.Snapshots?.Newest != draft.Status.Snapshots?.Newest)
        {
            draft.Warn(
                Actions.List,
                Reasons.SnapshotLost,
                $"The newest snapshot, {id}, is no longer in {draft.Status.Store}. Check who may delete there, and its lifecycle rules");
        }
    }

    /// <summary>One event for each listing that finds more damage than the one before.</summary>
    private static void WarnOfDamage(Draft draft)
    {
        var damaged = draft.Status.Snapshots?.Damaged ?? 0;
        if (damaged > (draft.Seen.Object.Status.Snapshots?.Damaged ?? 0))
        {
            draft.Warn(Actions.List, Reasons.SnapshotsUnreadable, DescribeDamage(draft, damaged));
        }
    }

    private static SnapshotSummary Summary(StoreContent content) => new()
    {
        Count = content.Snapshots.Count,
        Verified = content.Snapshots.Count(s => s.Health == SnapshotHealth.Verified),
        Damaged = content.Snapshots.Count(s => s.Health == SnapshotHealth.Damaged) + content.Unreadable.Count,
        StoredBytes = content.Snapshots.Sum(s => s.Facts.StoredBytes ?? 0),
        Oldest = content.Snapshots.Min(s => s.Facts.CreatedAt),
        Newest = content.Snapshots.Max(s => s.Facts.CreatedAt),
        ObservedAt = content.ObservedAt,
    };
}
