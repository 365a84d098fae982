using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Operator.Health;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.NodeUpgrades.Stages;
using Daytwo.Runtime.Conditions;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Lets an upgrade begin only with a recent backup, and takes one when there is none.</summary>
internal static class BackupGate
{
    public static StageStep Next(StageView view)
    {
        var (seen, wall, age) = (view.Seen, view.Wall, view.Spec.MaxBackupAge!.Value);
        if (view.Status.StartedAt is not null || seen.Backups.Any(backup => HasRecentSnapshot(backup, age, wall)))
        {
            return new StageStep.Done();
        }

        // One that has finished and is too old, or has failed, makes way for another when a person deletes it or its time is over.
        var own = seen.Backups.Where(IsOwn).MaxBy(backup => backup.Metadata.CreationTimestamp);
        if (own?.Metadata.CreationTimestamp + age > wall)
        {
            return StageStep.WaitFor(WaitingFor(own!));
        }

        var model = seen.Backups
            .Where(backup => backup.Spec.Schedule is not null)
            .OrderBy(backup => backup.Metadata.Name, StringComparer.Ordinal)
            .FirstOrDefault();
        return model is null
            ? StageStep.WaitFor("spec.maxBackupAge requires a verified backup, but the operator manages no scheduled EtcdBackup to copy: create one")
            : StageStep.Do(new UpgradeEffect.BackUp($"{seen.Upgrade.Metadata.Name}-{wall:yyyyMMddHHmm}", Once(model.Spec)));

        bool IsOwn(EtcdBackup backup) =>
            backup.Metadata.Labels?.GetValueOrDefault(Crds.Kinds.UpgradeAnnotation) == seen.Upgrade.Metadata.Name;
    }

    /// <summary>With <c>spec.via</c>, an older snapshot lacks what the migration and the release before have written.</summary>
    /// <returns>The backup to take, or what the rehearsal waits for; null when it may begin.</returns>
    public static StageStep? BeforeRehearsal(UpgradeSeen seen, EtcdBackup model)
    {
        if (RunScope.Parse(seen.Upgrade.Status.Target) is not { } target)
        {
            return null;
        }

        var name = $"{seen.Upgrade.Metadata.Name}-{seen.Upgrade.Metadata.CreationTimestamp:MMddHHmm}-{target.Minor}";
        if (seen.Backups.FirstOrDefault(backup => backup.Metadata.Name == name) is not { } own)
        {
            return StageStep.Do(new UpgradeEffect.BackUp(name, Once(model.Spec)));
        }

        return own.Status.LastSuccess is null ? StageStep.WaitFor(WaitingFor(own)) : null;
    }

    /// <summary>The one-off that backs up as this scheduled backup does.</summary>
    public static EtcdBackupSpec Once(EtcdBackupSpec spec) => spec with
    {
        Schedule = null,
        TimeZone = null,
        Jitter = null,
        Suspend = false,
        StartingDeadlineSeconds = null,
        Retention = null,
        Rpo = null,
        Drill = null,
        Continuous = null,
        // Its ping would hide that the scheduled backups have stopped.
        Ping = null,
        Verification = spec.Verification == BackupVerification.None ? BackupVerification.Stored : spec.Verification,
    };

    /// <summary>The last success stays in the status when a later listing finds its snapshot gone or damaged.</summary>
    private static bool HasRecentSnapshot(EtcdBackup backup, TimeSpan age, DateTimeOffset wall)
    {
        if (backup.Status.LastSuccess is not { VerifiedAt: { } verified } success || !IsRecent(success.StartedAt, age, wall))
        {
            return false;
        }

        if (backup.Status.Snapshots is not { } listed || !(listed.ObservedAt > verified))
        {
            return true;
        }

        // The listing does not say which of a schedule's snapshots is damaged.
        var mayBeDamaged = backup.Spec.Schedule is not null && listed.Damaged > 0;
        return listed.Verified > 0 && listed.Newest + age > wall && !mayBeDamaged;
    }

    /// <summary>A time in the future is from a wrong clock, and says nothing about the age.</summary>
    private static bool IsRecent(DateTimeOffset? taken, TimeSpan age, DateTimeOffset wall) =>
        taken + age > wall && taken <= wall + AgentSilence.ClockTolerance;

    private static string WaitingFor(EtcdBackup backup)
    {
        if (backup.Status.LastSuccess is not null)
        {
            return $"the snapshot of EtcdBackup {backup.Metadata.Name} is gone or damaged. Delete the EtcdBackup to take another";
        }

        var failed = backup.Status.Conditions?.FirstOrDefault(one => one is { Type: ConditionTypes.Failed, Status: ConditionStatus.True });
        return $"waiting for EtcdBackup {backup.Metadata.Name}" + (failed is null ? "" : $", which has failed: {failed.Message}. Delete it to try again");
    }
}
