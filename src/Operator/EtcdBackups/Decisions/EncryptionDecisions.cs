using Daytwo.Crds;
using Daytwo.Crds.Backups;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>The API refuses a new EtcdBackup for S3 without a key. One that it has accepted earlier goes on, with a concern.</summary>
internal static class EncryptionDecisions
{
    /// <summary>Whether a snapshot without a key may join encrypted ones. Only a new EtcdBackup for a directory is refused.</summary>
    public static bool MayBePlain(EtcdBackup backup) =>
        backup.Spec.InsecureUnencrypted == true || backup.Spec.Store.S3 is not null || backup.Status.LastSuccess is not null;

    /// <returns>Null when nothing is plain text without consent, in S3 or beside encrypted snapshots.</returns>
    public static (string Reason, string Message)? Concern(Draft draft)
    {
        if (draft.Spec is not { Encryption: null, InsecureUnencrypted: not true })
        {
            return null;
        }

        if (draft.Spec.Store.S3 is null)
        {
            var joinsEncrypted = draft.Spec.Schedule is not null && draft.Status.LastSuccess is not null
                && draft.Seen.Store.Content?.State.Snapshots.Any(snapshot => snapshot.KeyId is not null) == true;
            return joinsEncrypted
                ? (Reasons.Unencrypted, $"The directory has encrypted snapshots, and gets plain ones beside them: {EncryptionSpec.Advice}")
                : null;
        }

        if (draft.Spec.Schedule is not null)
        {
            return (Reasons.Unencrypted, $"Snapshots put all Secrets into the bucket as plain text: {EncryptionSpec.Advice}");
        }

        var isStored = draft.Status.LastSuccess is { Id: var id } && draft.Seen.Snapshots.Any(snapshot => snapshot.Metadata.Name == id);
        return isStored
            ? (Reasons.Unencrypted,
                $"The snapshot has all Secrets as plain text. Remove it with 'daytwo backup delete {draft.Status.LastSuccess!.Id} --backup "
                + $"{draft.Meta.Name}'. To keep it, delete only this EtcdBackup, unless its deletionPolicy is Delete")
            : null;
    }
}
