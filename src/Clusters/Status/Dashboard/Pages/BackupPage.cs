using Daytwo.Crds;
using Daytwo.Crds.Backups;
using Daytwo.Display;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>One EtcdBackup: to which times it can restore, its snapshots, and its settings.</summary>
internal static class BackupPage
{
    private const int MostSnapshots = 200;

    public static Html Of(ClusterView view, EtcdBackup backup)
    {
        var name = backup.Metadata.Name;
        return ObjectParts.Top(view, nameof(EtcdBackup), backup, BackupSection.State(view, backup), BackupSection.Summary(view, backup))
            .Section("window", "Recovery window", Window(backup))
            .Section("gaps", "Times when the RPO was missed", Gaps(backup, view.Now))
            .Section("drill", "Last restore test", RestoreTest(view, backup))
            .Section("snapshots", "Snapshots", Parts.Unread(view.Input.Snapshots, "snapshots") ?? Snapshots(view, name))
            .Section("settings", "Settings", Settings(backup))
            .ConditionsAndEvents(view, nameof(EtcdBackup), name, backup.Status.Conditions)
            .Commands(
                ("List what the store has", $"daytwo backup list {name}"),
                ("Verify the newest snapshot", $"daytwo backup verify --backup {name}"),
                ("Print the steps of a restore", $"daytwo backup runbook --backup {name}"));
    }

    private static Html? Window(EtcdBackup backup)
    {
        var (snapshots, changes) = (backup.Status.Snapshots, backup.Status.Continuous);
        return Parts.Facts(
            ("Oldest snapshot", Show.Time(snapshots?.Oldest)),
            ("Newest snapshot", Show.Time(snapshots?.Newest)),
            ("Any point in time", changes is { Since: { } since, Through: { } through } ? Html.From($"from {since} to {through}") : null),
            ("Last gap in the changes", changes?.LastGap is { After: { } after, Until: { } until } ? Html.From($"from {after} to {until}") : null),
            ("Continuous backup", backup.Spec.Continuous is null ? "Set spec.continuous to restore to any moment." : changes?.Message));
    }

    private static Html? Gaps(EtcdBackup backup, DateTimeOffset now)
    {
        var table = new Table("gaps", "From", "Until", "Duration", "Reason");
        foreach (var gap in BackupPromise.Gaps(backup, now).Reverse())
        {
            table.Row(gap.Until is null, Show.Time(gap.From), Show.Time(gap.Until) ?? "now", Show.Duration(gap.Until - gap.From), gap.Reason);
        }

        return table.ToHtml();
    }

    private static Html? RestoreTest(ClusterView view, EtcdBackup backup)
    {
        if (backup.Status.LastDrill is not { } drill)
        {
            return backup.Spec.Drill is null
                ? Parts.Empty("Set spec.drill to test restores on a schedule:", "kubectl explain etcdbackup.spec.drill")
                : Parts.Empty("None has run yet.");
        }

        return Parts.Facts(
            ("Result", BackupSection.RestoreTest(backup)),
            ("Machine", drill.Host is null ? null : view.MachineLink(drill.Host)),
            ("Duration", Show.Duration(drill.Duration)),
            ("Snapshot", Show.Code(drill.Snapshot)),
            ("Message", drill.Message));
    }

    private static Html Snapshots(ClusterView view, string backup)
    {
        var all = view.Input.Snapshots.Items.Where(snapshot => snapshot.Spec.BackupName == backup).ToArray();
        var table = new Table("snapshots", "Snapshot", "State", "Taken", "Revision", "Keys", "Database", "Stored", "Locked until");
        foreach (var snapshot in all.OrderByDescending(snapshot => snapshot.Status.CreatedAt).Take(MostSnapshots))
        {
            var status = snapshot.Status;
            var fault = status.Conditions?.FirstOrDefault(condition => condition is { Type: ConditionTypes.Ready, Status: "False" });
            var verified = status.VerifiedAt is null ? Show.Neutral("Not verified") : Show.Good("Verified");
            table.Row(
                fault is not null,
                Show.Code(snapshot.Spec.Id),
                fault is null ? verified : Show.Bad(fault.Reason ?? "Not ready"),
                Show.Time(status.CreatedAt),
                Show.Number(status.Revision),
                Show.Number(status.TotalKeys),
                Show.Bytes(status.DatabaseBytes),
                Show.Bytes(status.StoredBytes),
                Show.Time(status.LockedUntil));
        }

        return table.ToHtml()?.More(all.Length - MostSnapshots, $"daytwo backup list {backup}")
            ?? Parts.Empty("There is none yet. Take one now:", $"daytwo backup now {backup}");
    }

    private static Html? Settings(EtcdBackup backup) => Parts.Facts(
        ("Schedule", backup.Spec.Schedule is { } schedule ? Html.From($"<code>{schedule}</code> {backup.Spec.TimeZone}") : "once"),
        ("Store", Show.Code(backup.Status.Store)),
        ("Encrypted by Daytwo", backup.Spec.Encryption is null ? "no" : "yes"),
        ("Verification", backup.Spec.Verification.ToString()),
        ("Retention", backup.Spec.Retention is { } retention ? Retention(retention) : null),
        ("Keys sealed", Show.Relative(backup.Status.Keys?.SealedAt)));

    private static Html? Retention(RetentionSpec keep)
    {
        return Show.List(
        [
            Kept(keep.KeepLast, "newest"), Kept(keep.KeepHourly, "hourly"), Kept(keep.KeepDaily, "daily"), Kept(keep.KeepWeekly, "weekly"),
            Kept(keep.KeepMonthly, "monthly"), keep.MaxAge is { } age ? $"for at most {Human.Duration(age)}" : null,
        ]);

        static string? Kept(int? count, string which) => count is null ? null : $"{count} {which}";
    }
}
