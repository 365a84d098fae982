using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Crds.Backups.Status;
using Daytwo.Operator.Health;
using Daytwo.Operator.Scheduling;
using Daytwo.Runtime.Conditions;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Whether there is a verified snapshot that an upgrade can begin with, and how it gets one.</summary>
public abstract record FreshSnapshot
{
    private static readonly TimeSpan UsualAge = TimeSpan.FromHours(1);

    private FreshSnapshot()
    {
    }

    public static FreshSnapshot For(NodeUpgrade upgrade, IReadOnlyList<EtcdBackup> backups, DateTimeOffset wall)
    {
        var (name, age) = (upgrade.Metadata.Name, upgrade.Spec.MaxBackupAge ?? UsualAge);
        var ofCluster = backups.Where(backup => backup.Status.Ownership?.OtherEtcd != true).ToArray();
        if (ofCluster.Any(backup => HasRecentSnapshot(backup, age, wall)))
        {
            return new Stored();
        }

        var model = ofCluster.Where(backup => backup.Metadata.DeletionTimestamp is null)
            .OrderBy(backup => (backup.Spec.Schedule is null, Trouble(backup) is not null, backup.Spec.Suspend))
            .ThenBy(backup => backup.Metadata.Name, StringComparer.Ordinal)
            .FirstOrDefault();
        if (model is null)
        {
            return new Lacking("the operator manages no EtcdBackup that could take one: create one, as 'daytwo backup setup' does");
        }

        if (CanBeAsked(model, wall))
        {
            var asked = RunRequest.TimeOf(model.Metadata);
            return IsRecent(asked, age, wall)
                ? OfRequest(model, asked!.Value)
                : new ToTake(model, new UpgradeEffect.RequestRun(model, wall));
        }

        // One that has finished and is too old, or has failed, makes way for another when a person deletes it or its time is over.
        var own = backups.Where(backup => backup.Metadata.Labels?.GetValueOrDefault(Crds.Kinds.UpgradeAnnotation) == name)
            .MaxBy(backup => backup.Metadata.CreationTimestamp);
        var isAtWork = own is not null && OfOneOff(own) is UnderWay && Trouble(own) is null;
        return isAtWork || own?.Metadata.CreationTimestamp + age > wall
            ? OfOneOff(own!)
            : new ToTake(model, new UpgradeEffect.BackUp($"{name}-{wall:yyyyMMddHHmm}", BackupGate.Once(model.Spec)));
    }

    /// <summary>How far a one-off is that has no snapshot to show.</summary>
    public static FreshSnapshot OfOneOff(EtcdBackup backup)
    {
        var name = backup.Metadata.Name;
        if (backup.Status.LastSuccess is not null)
        {
            return new Lacking($"the snapshot of EtcdBackup {name} is gone or damaged. Delete the EtcdBackup to take another");
        }

        var failed = backup.Status.Conditions?.FirstOrDefault(one => one is { Type: ConditionTypes.Failed, Status: ConditionStatus.True });
        return failed is null
            ? new UnderWay(backup, backup.Metadata.CreationTimestamp)
            : new Lacking($"EtcdBackup {name} has failed: {failed.Message.TrimEnd('.')}. Delete it to try again");
    }

    private static FreshSnapshot OfRequest(EtcdBackup backup, DateTimeOffset asked)
    {
        var (name, status) = (backup.Metadata.Name, backup.Status);
        var remedy = $"'daytwo backup now --backup {name}' tries again";
        if (status.CurrentRun is { RetryAt: null })
        {
            return new UnderWay(backup, asked);
        }

        if ((status.CurrentRun?.StartedAt ?? status.LastRun?.StartedAt) >= asked)
        {
            var failure = status.LastRun is { Result: RunResult.Failed } failed ? failed.Message : null;
            var cause = Trouble(backup) ?? failure ?? "its snapshot is gone, or too old for spec.maxBackupAge";
            return new Lacking($"EtcdBackup {name} has not taken one: {cause.TrimEnd('.')}. {remedy}");
        }

        return new UnderWay(backup, asked);
    }

    /// <summary>
    /// Whether a requested run would count. The listing does not say which snapshot is damaged, and a request from before the last run is
    /// taken as done. Otherwise a one-off copy takes the snapshot.
    /// </summary>
    private static bool CanBeAsked(EtcdBackup backup, DateTimeOffset wall) =>
        backup.Spec is { Schedule: not null, Verification: not BackupVerification.None }
        && !(backup.Status.Snapshots?.Damaged > 0)
        && !(backup.Status.LastRun?.StartedAt > wall + AgentSilence.ClockTolerance);

    private static string? Trouble(EtcdBackup backup) =>
        backup.Status.Conditions?.FirstOrDefault(one => one is { Type: ConditionTypes.Ready, Status: ConditionStatus.False })?.Message;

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

    public sealed record Stored : FreshSnapshot;

    /// <param name="Model">With whose settings.</param>
    public sealed record ToTake(EtcdBackup Model, UpgradeEffect Effect) : FreshSnapshot;

    public sealed record UnderWay(EtcdBackup Backup, DateTimeOffset? Since) : FreshSnapshot
    {
        public string Message => $"waiting for EtcdBackup {Backup.Metadata.Name}" + (Trouble(Backup) is { } trouble ? $": {trouble}" : "");
    }

    /// <param name="Cause">With what a person can do.</param>
    public sealed record Lacking(string Cause) : FreshSnapshot;
}
