using Daytwo.Operator.EtcdBackups.Observation;

namespace Daytwo.Operator.EtcdBackups.Decisions;

/// <summary>What may be wrong although a backup was stored.</summary>
internal static class RunConcerns
{
    /// <summary>What is to be said of a good run, the worst first. Any reason but that of success makes the EtcdBackup Degraded.</summary>
    public static IEnumerable<(string Reason, string Message)> Of(RunOutcome.Succeeded good)
    {
        if (good.Concern is { } ofSource)
        {
            yield return (Reasons.EtcdNoSpace, ofSource);
        }

        if (good.Lock == SnapshotLock.Ignored)
        {
            yield return (
                Reasons.StoreHasNoLocks,
                "the bucket has no Object Lock, so the snapshot can be deleted. Use a bucket that has it, or remove spec.store.s3.objectLock");
        }
        else if (good.Lock == SnapshotLock.Unknown)
        {
            yield return (
                Reasons.BackupSucceeded,
                "it is unknown whether the bucket locks it. If that stays so, allow s3:GetBucketObjectLockConfiguration");
        }
    }
}
