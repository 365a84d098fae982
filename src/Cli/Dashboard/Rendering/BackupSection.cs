using Daytwo.Cli.Output;
using Daytwo.Cli.Status;
using Daytwo.Crds;
using Daytwo.Crds.Backups.Status;

namespace Daytwo.Cli.Dashboard.Rendering;

/// <summary>Backups: whether there was always a recent enough one, what can be restored, and whether a trial worked.</summary>
internal static class BackupSection
{
    private const int Most = 40;
    private const int MostGaps = 3;

    public static Section Of(PageInput input, StatusReport report)
    {
        var backups = input.Objects.EtcdBackups;
        var html = new Html().Missing(backups, "backups").Missing(input.Snapshots, "snapshots");
        if (!backups.IsInstalled)
        {
            html.Add($"<p class=\"calm\">Daytwo takes no backups of this cluster.</p>");
        }

        var snapshots = input.Snapshots.Items.ToLookup(snapshot => snapshot.Spec.BackupName, StringComparer.Ordinal);
        var states = report.EtcdBackups.ToDictionary(state => state.Name, StringComparer.Ordinal);
        foreach (var backup in backups.Items
            .OrderBy(backup => states[backup.Metadata.Name].Good)
            .ThenBy(backup => backup.Metadata.Name, StringComparer.Ordinal)
            .Take(Most))
        {
            var state = states[backup.Metadata.Name];
            html.Add($"<article id=\"b-{state.Name}\" {Common.Item(!state.Good)}><h3>{state.Name} <small>{Schedule(state)}</small></h3>");
            var kept = snapshots[state.Name].Select(snapshot => snapshot.Status.CreatedAt).OfType<DateTimeOffset>();
            html.Add($"{Strip(backup, [.. kept], input.Now)}");
            Facts(html, backup, input.Now);
            if (state.Concern is { } concern)
            {
                html.Problem(concern);
            }

            html.Add($"</article>");
        }

        return Section.Of("backups", "Backups", null, html.More(backups.Items.Count - Most, "kubectl get etcdbackups"));
    }

    private static string Schedule(BackupState state) =>
        (state.Schedule is { } schedule ? $"schedule {schedule}" : "once") + (state.Suspended ? ", suspended" : "");

    /// <summary>Time from the left to now: with a recent enough backup, without one, and the snapshots that are kept.</summary>
    private static Html Strip(EtcdBackup backup, IReadOnlyCollection<DateTimeOffset> snapshots, DateTimeOffset now)
    {
        var history = backup.Status.History;
        if (backup.Spec.Schedule is null || (history?.Since is null && snapshots.Count == 0))
        {
            return new Html();
        }

        var gaps = BackupPromise.Gaps(backup, now);
        var scale = TimeScale.Until(now, history?.Since ?? snapshots.Min());
        var html = new Html().Add($"<svg class=\"strip\" viewBox=\"0 0 1000 20\" preserveAspectRatio=\"none\" role=\"img\" aria-label=\"{Spoken(gaps.Count)}\">");
        html.Add($"<rect class=\"unknown\" width=\"1000\" height=\"20\"/>");
        if (history?.Since is { } since)
        {
            html.Add($"<rect class=\"covered\" x=\"{scale.At(since)}\" width=\"{1000 - scale.At(since)}\" height=\"20\"/>");
        }

        foreach (var gap in gaps.Where(gap => !(gap.Until < scale.From)))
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

        return html.Add($"\"/></svg><p class=\"scale\"><span>{scale.From}</span><span>now</span></p>");
    }

    private static string Spoken(int gaps) => gaps switch
    {
        0 => "There was always a recent enough backup",
        1 => "Once there was no recent enough backup",
        var count => $"{count} times there was no recent enough backup",
    };

    private static void Facts(Html html, EtcdBackup backup, DateTimeOffset now)
    {
        var status = backup.Status;
        html.Add($"<ul class=\"facts\">");
        if (status.LastSuccess is { CompletedAt: { } done } last)
        {
            html.Add($"<li>Last backup {new Distance(done)}{(last.VerifiedAt is null ? "" : ", verified")}")
                .Add($", {Human.Bytes(last.DatabaseBytes ?? 0)} stored as {Human.Bytes(last.StoredBytes ?? 0)}</li>");
        }

        if (status.CurrentRun is { } run)
        {
            html.Add($"<li>{(run.RetryAt is null ? "A backup runs" : $"A run failed ({run.LastFailureReason}) and is tried again")}</li>");
        }
        else if (status.NextRunTime is { } next)
        {
            html.Add($"<li>{(next < now ? "The next one was due" : "Next one")} {new Distance(next)}</li>");
        }

        if (status.History?.Promised is { } promised)
        {
            html.Add($"<li>Promised: never older than {Human.Duration(promised)}</li>");
        }

        if (status.Snapshots is { Count: { } count })
        {
            html.Add($"<li>{Human.Count(count, "snapshot")} kept, {status.Snapshots.Verified ?? 0} verified</li>");
        }

        if (status.LastDrill is { StartedAt: { } began } drill)
        {
            html.Add($"<li>{Drill(drill)} {new Distance(drill.CompletedAt ?? began)}</li>");
        }
        else if (backup.Spec.Schedule is not null)
        {
            html.Add($"<li>Never restored as a trial: set <code>spec.drill</code></li>");
        }

        html.Add($"</ul>");
        Gaps(html, BackupPromise.Gaps(backup, now));
    }

    private static string Drill(LastDrill drill) => drill.Result switch
    {
        RunResult.Succeeded => $"Restored as a trial on {drill.Host}{(drill.Duration is { } took ? $" within {Human.Duration(took)}" : "")}",
        RunResult.Failed => "The trial restore failed",
        _ => $"A trial restore runs on {drill.Host}, since",
    };

    private static void Gaps(Html html, IReadOnlyList<BackupGap> gaps)
    {
        foreach (var gap in gaps.Reverse().Take(MostGaps))
        {
            html.Add($"<p class=\"gap\">No recent enough backup from {gap.From} ");
            _ = gap.Until is { } until ? html.Add($"to {until}") : html.Add($"until now");
            html.Add($"{(gap.Reason is null ? "" : $": {gap.Reason}")}</p>");
        }
    }
}
