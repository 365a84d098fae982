using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Display;

namespace Daytwo.Status;

/// <summary>Judges spec.rpo by the last stored snapshot or change and the clock, whatever its condition says.</summary>
internal static class BackupPromise
{
    /// <summary>The status learns of stored changes about once a minute.</summary>
    private static readonly TimeSpan ReportDelay = TimeSpan.FromSeconds(75);

    /// <param name="written">The condition RPOMet: True, False or Unknown.</param>
    /// <param name="hasOperator">False when no operator keeps the condition up.</param>
    /// <returns>What it is now; with a problem, when only the clock shows that the promise is broken.</returns>
    public static (string Met, string? Problem) Of(EtcdBackup backup, string written, bool hasOperator, DateTimeOffset now)
    {
        if (written != "True")
        {
            return (written, null);
        }

        if (backup.Spec.Rpo is not { } rpo || Newest(backup) is not { } newest)
        {
            return (hasOperator ? written : "Unknown", null);
        }

        if (now - newest > rpo + ReportDelay)
        {
            return ("False", $"Nothing is stored since {newest:u}; spec.rpo requires a backup every {Human.Duration(rpo)}");
        }

        return (hasOperator || now - newest <= rpo ? written : "Unknown", null);
    }

    /// <summary>The times without a recent enough backup, with the present one if no operator has noted it.</summary>
    public static IReadOnlyList<BackupGap> Gaps(EtcdBackup backup, DateTimeOffset now)
    {
        var noted = backup.Status.History?.Gaps ?? [];
        var promised = backup.Spec.Rpo ?? backup.Status.History?.Promised;
        var isOpen = noted.Any(gap => gap.Until is null);
        if (!isOpen && !backup.Spec.Suspend && Newest(backup) + promised is { } from && from + ReportDelay < now)
        {
            return [.. noted, new BackupGap { From = from }];
        }

        return noted;
    }

    private static DateTimeOffset? Newest(EtcdBackup backup)
    {
        var status = backup.Status;
        var changes = status.Continuous is { Since: not null } continuous ? continuous.Through : null;
        return new[] { status.LastSuccess?.StartedAt, status.Snapshots?.Newest, changes }.Max();
    }
}
