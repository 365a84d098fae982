using Daytwo.Crds;
using Daytwo.Display;
using Daytwo.Status;

namespace Daytwo.Cli.Upgrades;

/// <summary>Whether there is a backup to go back to, as the operator last saw its stores.</summary>
/// <param name="Exists">Null when it could not be checked.</param>
/// <param name="TakenAt">Of the newest one.</param>
internal sealed record BackupCheck(bool? Exists, DateTimeOffset? TakenAt, string Message)
{
    public static BackupCheck Of(Listed<EtcdBackup> backups, DateTimeOffset now)
    {
        if (backups.Missing is { } refusal)
        {
            return new BackupCheck(null, null, $"backups were not checked: {refusal}");
        }

        // The last success stays in the status when somebody empties the store.
        var newest = backups.Items
            .Where(backup => backup.Status is { LastSuccess: not null, Snapshots: not { Count: 0 } })
            .MaxBy(backup => backup.Status.LastSuccess!.StartedAt);
        if (newest?.Status.LastSuccess is not { StartedAt: { } taken } success)
        {
            return new BackupCheck(false, null, "no EtcdBackup has a backup of this cluster");
        }

        var state = success.VerifiedAt is null ? "not verified" : "verified";
        var message = $"the newest backup is {Human.Duration(now - taken)} old and {state} (EtcdBackup {newest.Metadata.Name})";
        if (BackupState.Of(newest, now).Problem is { } problem)
        {
            message += $", but it needs attention: {problem}";
        }

        return new BackupCheck(true, taken, message);
    }
}
