using Daytwo.Backup.Ownership;
using Daytwo.Backup.Pruning;
using Daytwo.Crds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.EtcdBackups.Observation;
using Daytwo.Operator.EtcdBackups.Operations;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>Reports whose the snapshots in the store are, and when a person has to say so.</summary>
internal static class OwnershipDecisions
{
    private static readonly string[] OwnReasons = [Reasons.OwnerUnknown, Reasons.StoreShared, .. Enum.GetNames<DoubtReason>()];

    public static TakeOver? RequestOf(ObjectMeta backup) =>
        backup.Annotations?.GetValueOrDefault(Kinds.TakeOverAnnotation) is { } text ? new TakeOver(text) : null;

    public static bool MayHaveChanged(Draft draft, StoreContent listed) =>
        listed.Ownership.Request != RequestOf(draft.Meta) || listed.WasHeld != draft.Seen.Hold is not null;

    /// <summary>Comes before all else, because runs are named after the generation, and their snapshots name it.</summary>
    public static void Remember(Draft draft)
    {
        var found = draft.Seen.Store.Content?.Ownership;
        if (found is { IsOfOtherEtcd: true })
        {
            draft.Status = draft.Status with { Ownership = (draft.Status.Ownership ?? new()) with { OtherEtcd = true } };
        }

        if (found?.Settled is not { } settled)
        {
            return;
        }

        if (settled.Generation != draft.Generation && !Generation.IsFirst(settled.Generation!))
        {
            draft.Report(
                Actions.List,
                Reasons.GenerationChanged,
                $"The snapshots in the store belong to generation {settled.Generation}: the cluster was restored, or has taken them over");
        }

        draft.Status = draft.Status with { Ownership = settled };
    }

    /// <returns>Null when no person is needed.</returns>
    public static (string Reason, string Message)? Concern(Draft draft)
    {
        if (draft.Seen.Store.Content is not { Ownership: var ownership } content)
        {
            // A process that has just begun knows less than the one before.
            var before = draft.Condition(ConditionTypes.Degraded);
            return before is { Status: "True" } && OwnReasons.Contains(before.Reason) ? (before.Reason, before.Message) : null;
        }

        // After a restore that was undone, only 'daytwo resume' shows which cluster counts.
        if (draft.Spec.Schedule is null || content.WasHeld)
        {
            return null;
        }

        if (Deletions.DoubtAbout(content.State, ownership.Claim, PruneDecisions.Goal(draft.Spec)) is { } doubt)
        {
            return (doubt.Reason.ToString(), $"Pruning is paused: {doubt.Finding}. {Remedy(doubt, draft.Meta.Name)}");
        }

        // The condition Ready reports an etcd or an API that stays unreachable.
        if (ownership.Obstacle is var (reason, message) && !FailureReasons.IsOfControlPlane(reason))
        {
            return (Reasons.OwnerUnknown, $"Pruning is paused, because the owner of the snapshots is unknown: {message}");
        }

        if (draft.Status.Ownership?.Others is [_, ..] others)
        {
            return (
                Reasons.StoreShared,
                $"The store also has snapshots of another cluster ({string.Join(", ", others)}), and they are left alone. If this cluster "
                + $"replaces that one, restore it from them, or run 'daytwo backup take-over {draft.Meta.Name} --owner {string.Join(',', others)}'. "
                + "Otherwise give one of the two an EtcdBackup with another prefix");
        }

        return null;
    }

    private static string Remedy(Doubt doubt, string name) => doubt.Reason switch
    {
        DoubtReason.RetentionTooShort =>
            "Set spec.retention.maxAge and spec.continuous.keep to 2h or more; m means minutes, and six months are 180d",
        DoubtReason.GenerationUnreadable => Doubt.ToMendGeneration,
        _ => $"Stop the backups of the cluster that is not to own them, then run 'daytwo backup take-over {name}' in the other",
    };
}
