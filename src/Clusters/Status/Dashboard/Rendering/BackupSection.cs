using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;
using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>Backups: whether there was always a recent enough one, what can be restored, and whether a restore test passed.</summary>
internal static class BackupSection
{
    public static Html Of(ClusterView view, int most)
    {
        var backups = view.Objects.EtcdBackups;
        var html = Parts.Lack(backups, "backups", "Create an EtcdBackup to back up this cluster:", "kubectl explain etcdbackup.spec")
            ?? new Html().Append(Parts.Unread(view.Input.Snapshots, "snapshots"));
        foreach (var backup in backups.Items
            .OrderByDescending(backup => view.NeedsAttention(nameof(EtcdBackup), backup.Metadata.Name))
            .ThenBy(backup => backup.Metadata.Name, StringComparer.Ordinal)
            .Take(most))
        {
            html.Card(view, nameof(EtcdBackup), backup.Metadata.Name, State(view, backup), Summary(view, backup));
        }

        return html.More(backups.Items.Count - most, "kubectl get etcdbackups");
    }

    public static Html State(ClusterView view, EtcdBackup backup) =>
        ObjectParts.State(view, nameof(EtcdBackup), backup, backup.Status.Conditions, backup.Spec.Suspend);

    public static Html Summary(ClusterView view, EtcdBackup backup)
    {
        var status = backup.Status;
        var kept = view.Input.Snapshots.Items.Where(snapshot => snapshot.Spec.BackupName == backup.Metadata.Name);
        return Strip(backup, [.. kept.Select(snapshot => snapshot.Status.CreatedAt).OfType<DateTimeOffset>()], view.Now).Append(Parts.Facts(
            ("Last backup", Show.Relative(status.LastSuccess?.CompletedAt) ?? "never"),
            ("Next backup", Next(status, view.Now)),
            ("RPO", Show.Duration(backup.Spec.Rpo ?? status.History?.Promised)),
            ("Snapshots", status.Snapshots is { Count: { } count } all ? $"{Human.Count(count)} kept, {Human.Count(all.Verified ?? 0)} verified" : null),
            ("Restore test", RestoreTest(backup))));
    }

    public static Html? RestoreTest(EtcdBackup backup) => backup.Status.LastDrill switch
    {
        null => backup.Spec.Drill is null ? "not set up" : "none yet",
        { Result: RunResult.Succeeded } drill => Html.From($"passed {Show.Relative(drill.CompletedAt)}"),
        { Result: RunResult.Failed } drill => Html.From($"failed {Show.Relative(drill.CompletedAt)}"),
        var drill => Html.From($"began {Show.Relative(drill.StartedAt)}"),
    };

    private static Html? Next(EtcdBackupStatus status, DateTimeOffset now) => status switch
    {
        { CurrentRun.RetryAt: { } retry } => Html.From($"a retry {new Distance(retry)}, after {status.CurrentRun.LastFailureReason}"),
        { CurrentRun: not null } => "running now",
        { NextRunTime: { } next } when next < now => Html.From($"was due {new Distance(next)}"),
        _ => Show.Relative(status.NextRunTime),
    };

    /// <summary>Time from the left to now: with a recent enough backup, without one, and the snapshots that are kept.</summary>
    private static Html Strip(EtcdBackup backup, IReadOnlyCollection<DateTimeOffset> snapshots, DateTimeOffset now)
    {
        var history = backup.Status.History;
        if (backup.Spec.Schedule is null || (history?.Since is null && snapshots.Count == 0))
        {
            return new Html();
        }

        var scale = TimeScale.Until(now, history?.Since ?? snapshots.Min());
        var gaps = BackupPromise.Gaps(backup, now).Where(gap => !(gap.Until < scale.From)).ToArray();
        var html = new Html().Add($"<svg class=\"strip\" viewBox=\"0 0 1000 20\" preserveAspectRatio=\"none\" role=\"img\" aria-label=\"{Spoken(gaps.Length)}\">");
        html.Add($"<rect class=\"unknown\" width=\"1000\" height=\"20\"/>");
        if (history?.Since is { } since)
        {
            html.Add($"<rect class=\"covered\" x=\"{scale.At(since)}\" width=\"{1000 - scale.At(since)}\" height=\"20\"/>");
        }

        foreach (var gap in gaps)
        {
            var (from, until) = (scale.At(gap.From), gap.Until is { } end ? scale.At(end) : 1000);
            html.Add($"<rect class=\"gap\" x=\"{from}\" width=\"{Math.Max(4, until - from)}\" height=\"20\"/>");
        }

        html.Add($"<path class=\"kept\" d=\"");
        var recent = snapshots.Where(taken => taken >= scale.From);
        foreach (var place in recent.Select(taken => (int)(scale.At(taken) / 4) * 4).Distinct().Order())
        {
            html.Add($"M{place} 13V20");
        }

        return html.Add($"\"/></svg><p class=\"scale\"><span>{scale.From}</span> <span>Each mark is a snapshot. {Spoken(gaps.Length)}</span> <span>now</span></p>");
    }

    private static string Spoken(int gaps) => gaps switch
    {
        0 => "No missed RPO is recorded.",
        1 => "The RPO was missed once.",
        var count => $"The RPO was missed {count} times.",
    };
}
