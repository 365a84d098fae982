using Daytwo.Crds;

namespace Daytwo.Status;

/// <summary>Says when nothing will back the cluster up again. That an EtcdBackup exists, or has once worked, is not enough.</summary>
internal static class ScheduleConcerns
{
    /// <returns>Null when a schedule runs, or might: an EtcdBackup that cannot be read is a concern of its own.</returns>
    public static Concern? Of(Listed<EtcdBackup> backups)
    {
        if (backups is not { Refusal: null, IsRead: true } || backups.Items.Any(backup => backup.Metadata.Unreadable is not null))
        {
            return null;
        }

        if (backups.Items.Count == 0)
        {
            return BackupState.NoBackup;
        }

        var scheduled = backups.Items.Where(backup => backup is { Spec.Schedule: not null, Metadata.DeletionTimestamp: null }).ToArray();
        var ofCluster = Array.FindAll(scheduled, backup => backup.Status.Ownership?.OtherEtcd != true);
        if (ofCluster.Any(backup => !backup.Spec.Suspend))
        {
            return null;
        }

        if (FirstName(ofCluster) is { } suspended)
        {
            return About("Every EtcdBackup with a schedule is suspended", Remedies.SwitchOff(nameof(EtcdBackup), suspended, "suspend"));
        }

        if (FirstName(scheduled) is { } other)
        {
            return About($"spec.source of the EtcdBackup {other} names another etcd than the API's", $"kubectl edit etcdbackup {other}");
        }

        return About("No EtcdBackup has a schedule", "kubectl explain etcdbackup.spec.schedule");
    }

    private static string? FirstName(EtcdBackup[] backups) => backups.Select(backup => backup.Metadata.Name).Min(StringComparer.Ordinal);

    private static Concern About(string cause, string command) =>
        new(Concern.Cluster, "backups", $"{cause}: this cluster is not backed up any more", command) { Reason = ConcernReasons.NoSchedule };
}
