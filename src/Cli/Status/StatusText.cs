using System.Globalization;
using Daytwo.Cli.Output;
using Daytwo.Display;
using Daytwo.Operator.NodeUpgrades.Trials;
using Daytwo.Status;

namespace Daytwo.Cli.Status;

/// <summary>Writes a report for people: what is wrong first, then how the cluster is.</summary>
internal sealed class StatusText(TextWriter output, Ink ink, StatusReport report, DateTimeOffset now)
{
    /// <summary>Of one cause. JSON has all.</summary>
    private const int MostConsequences = 12;

    private readonly LineWriter _text = new(output);

    public void Write()
    {
        Verdict();
        if (report.Concerns.All(concern => concern.Reason != ConcernReasons.ApiDown))
        {
            Backups();
        }

        var parts = new TextTable("PART", "STATE");
        Machines(parts);
        Work(parts);
        _text.Write(parts);
        Notes();
    }

    private void Verdict()
    {
        if (report.Good)
        {
            _text.WriteLine(report.Reservation is { } reservation ? reservation + "." : ink.Good("All is well."));
            _text.WriteLine();
        }

        foreach (var (cause, consequences) in report.Incidents())
        {
            _text.WriteRemedy(Subject(cause, ink.Bad) + cause.Problem, cause.Command);
            if (cause.Since is { } since && since <= now)
            {
                _text.WriteLine($"  - began {Human.Duration(now - since)} ago");
            }

            foreach (var consequence in consequences.Take(MostConsequences))
            {
                _text.WriteLine($"  - follows from it: {Subject(consequence, plain => plain)}{consequence.Problem}");
            }

            if (consequences.Count > MostConsequences)
            {
                _text.WriteLine($"  - and {consequences.Count - MostConsequences} more");
            }

            _text.WriteLine();
        }
    }

    private static string Subject(Concern concern, Func<string, string> paint) =>
        concern.Kind == Concern.Cluster ? "" : paint(concern.Subject) + ": ";

    private void Backups()
    {
        if (!report.KnowsBackups)
        {
            _text.WriteLine("The CRD EtcdBackup is not installed: Daytwo takes no backups of this cluster.");
            return;
        }

        if (report.EtcdBackups.Count == 0)
        {
            return;
        }

        var table = new TextTable("BACKUP", "SCHEDULE", "READY", "RPO MET", "LAST SUCCESS", "REVISION", "NEXT RUN", "SNAPSHOTS");
        foreach (var state in report.EtcdBackups)
        {
            table.Add(
                state.Name,
                state.Suspended ? "suspended" : state.Schedule ?? "once",
                Condition(state.Ready),
                Condition(state.PromiseMet),
                state.LastSuccess is { } last ? Human.Duration(now - last) + " ago" : "never",
                state.Revision?.ToString(CultureInfo.InvariantCulture) ?? "-",
                NextRun(state.NextRun),
                state.Snapshots?.ToString(CultureInfo.InvariantCulture) ?? "-");
        }

        _text.Write(table);
        _text.WriteLine();
    }

    private string NextRun(DateTimeOffset? time) => time switch
    {
        null => "-",
        { } next when next < now => "due",
        { } next => "in " + Human.Duration(next - now),
    };

    private string Condition(string status) => status switch
    {
        "True" => ink.Good(status),
        "False" => ink.Bad(status),
        _ => status,
    };

    private void Machines(TextTable parts)
    {
        if (report.Hosts.Count > 0)
        {
            var ready = report.Hosts.Count(host => host.IsReady);
            parts.Add("Machines", $"{ready} of {report.Hosts.Count} {(ready == report.Hosts.Count ? ink.Good("ready") : "ready")}");
        }

        if (report.Hosts.Where(host => host.IsAway).Select(host => host.Name).ToArray() is [_, ..] away)
        {
            parts.Add("Not heard", $"{string.Join(", ", away)} (rebooting, joining or leaving)");
        }

        AddOverview(parts, report);
        if (report.NextCertificate is { } next)
        {
            var left = next.ExpiresAt - now;
            var span = left.Days >= 2 ? Human.Count(left.Days, "day") : Human.Duration(left);
            parts.Add("Certificates", $"the first {(left > TimeSpan.Zero ? $"expires in {span}" : "has expired")}: {next.Path} on {next.Host}");
        }
    }

    private void Work(TextTable parts)
    {
        foreach (var pool in report.NodePools.Where(pool => pool.Problem is null))
        {
            var price = pool.PricePerHour is null ? "" : $", ${pool.PricePerHour} per hour";
            parts.Add("Node pool", $"{pool.Name}: {pool.Ready} of {pool.Workers} workers ready{price}");
        }

        if (report.AdmissionRules.Count > 0)
        {
            parts.Add("Rules", $"{report.AdmissionRules.Count(rule => rule.InForce)} of {report.AdmissionRules.Count} in force");
        }

        foreach (var alike in report.AdmissionRules.Where(rule => rule.WithoutWebhook is not null).GroupBy(rule => rule.WithoutWebhook))
        {
            parts.Add("Webhook rules", $"{string.Join(", ", alike.Select(rule => rule.Name))}: when no webhook answers, {alike.Key}");
        }

        foreach (var upgrade in report.NodeUpgrades.Where(upgrade => !upgrade.Complete))
        {
            var progress = upgrade.Trial is { } trial && TrialCourse.ShowsProgress(trial)
                ? TrialText.Of(trial)
                : $"{upgrade.Upgraded} of {Human.Count(upgrade.Hosts, "machine")} {upgrade.Goal}";
            parts.Add("Upgrade", $"{upgrade.Name}: {progress}");
        }

        foreach (var upgrade in report.NodeUpgrades.Where(upgrade => upgrade.NextRunAt is not null))
        {
            parts.Add("Upgrade", $"{upgrade.Name}: the last run has succeeded, and the next begins at {upgrade.NextRunAt:u}");
        }

        foreach (var work in report.UnderWay)
        {
            parts.Add(work.Running ? "Under way" : "Waiting", $"{work.Name}: {work.Detail}");
        }
    }

    private void Notes()
    {
        foreach (var notice in report.Notices ?? [])
        {
            _text.WriteLine();
            _text.WriteRemedy(Subject(notice, ink.Bad) + notice.Problem, notice.Command);
        }

        if (report.UnknownNodes is { } unknown)
        {
            _text.WriteLine();
            _text.WriteLine(
                $"Nodes with neither a Host nor a NodeClaim: {string.Join(", ", unknown)}. Add your own machines to cluster.yaml. "
                + "If a machine that was removed has come back, only a new CA locks it out");
        }

        if (report.UncheckedRoles is { } roles)
        {
            _text.WriteLine();
            _text.WriteLine(roles);
        }

        foreach (var (plural, answer) in report.Missing ?? new Dictionary<string, string>())
        {
            _text.WriteLine();
            _text.WriteLine($"Not looked at: {plural}: {answer}");
        }
    }

    /// <summary>Releases, etcd and the operator, a row each. They do not depend on the time.</summary>
    private static void AddOverview(TextTable table, StatusReport report)
    {
        if (report.Versions.Count > 0)
        {
            var releases = report.Versions.Select(same => $"{same.Key} on {Human.Count(same.Value, "machine")}");
            table.Add("Kubernetes", string.Join(", ", releases));
        }

        if (report.Etcd is { } etcd)
        {
            table.Add("etcd", string.Join(", ", Facts(etcd).OfType<string>()));
        }
        else if (report.Hosts.Count > 0)
        {
            table.Add("etcd", "unknown, because no member that works was heard");
        }

        table.Add("Operator", report.Operator switch
        {
            { State: OperatorPresence.Running, Leader: { } leader } => $"runs as {leader}",
            { State: OperatorPresence.Running } => "another replica is taking over",
            { State: OperatorPresence.Absent } => "none runs",
            _ => "unknown, because no current Lease of it was found",
        });
    }

    private static string?[] Facts(EtcdState etcd) =>
    [
        $"{Math.Min(etcd.Working, etcd.Members)} of {Human.Count(etcd.Members, "member")} known to work",
        etcd.Version,
        etcd.Leader is null ? null : $"led by {etcd.Leader}",
        etcd.DatabaseBytes is { } bytes ? Human.Bytes(bytes) : null,
        etcd.QuotaBytes is { } quota ? $"quota {Human.Bytes(quota)}" : null,
    ];
}
