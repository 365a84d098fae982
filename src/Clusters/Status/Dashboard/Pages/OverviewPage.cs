using Daytwo.Display;
using Daytwo.Status.Dashboard.Rendering;

namespace Daytwo.Status.Dashboard.Pages;

/// <summary>The first page: what needs a person, the main figures, and a section for each topic.</summary>
internal static class OverviewPage
{
    private const int MostCards = 20, MostRules = 50;

    public static Html Of(ClusterView view)
    {
        var objects = view.Objects;
        var filled = SummarySection.Of(view).Append(Tiles(view)).Section("flow", "Cluster", ClusterSection.WithoutMachines(view));
        var empty = new Html();
        Add("cluster", "machines", objects.Hosts.Items.Count, ClusterSection.Of(view));
        Add("backups", "backups", objects.EtcdBackups.Items.Count, BackupSection.Of(view, MostCards));
        Add("certificates", "certificates", view.Certificates.Count, CertificateSection.Of(view));
        Add("rotations", "rotations", objects.CertRotations.Items.Count, RotationSection.Of(view, MostCards));
        Add("upgrades", "upgrades", objects.NodeUpgrades.Items.Count, UpgradeSection.Of(view, MostCards));
        Add("pools", "pools", objects.NodePools.Items.Count, PoolSection.Of(view, MostCards));
        Add("rules", "rules", objects.AdmissionRules.Items.Count, RuleSection.Of(view, MostRules));
        return filled.Append(empty);

        void Add(string id, string path, int count, Html body)
        {
            var title = Html.From($"<a href=\"#/{path}\">{Topic.All.First(topic => topic.Path == path).Title}</a>");
            if (count == 0)
            {
                empty.Section(id, title, body);
            }
            else
            {
                filled.Section(id, title.Add($" <small>{Human.Count(count)}</small>"), body);
            }
        }
    }

    private static Html Tiles(ClusterView view)
    {
        var (report, html) = (view.Report, Html.From($"<div id=\"tiles\">"));
        if (report.Hosts.Count > 0)
        {
            Tile("machines", "Machines", $"{report.Hosts.Count(host => host.IsReady)} of {report.Hosts.Count} ready", Show.List(report.Versions.Keys));
            var size = report.Etcd?.DatabaseBytes is { } bytes ? $"{Human.Bytes(bytes)} database" : "no current report";
            Tile("etcd", "etcd members", EtcdPage.Working(report.Etcd), size);
        }

        if (report.EtcdBackups.Count > 0)
        {
            var kept = Human.Count(report.EtcdBackups.Sum(backup => backup.Snapshots ?? 0), "snapshot");
            Tile("backups", "Last backup", Show.Relative(report.EtcdBackups.Max(backup => backup.LastSuccess)) ?? "Never", $"{kept} kept");
        }

        if (report.NextCertificate is { } next)
        {
            Tile("certificates", "First certificate expiry", Show.Relative(next.ExpiresAt), $"on {next.Host}");
        }

        Tile("operator", "Operator", OperatorPage.State(report.Operator), OperatorPage.Replicas(view));
        return html.Add($"</div>");

        void Tile(string path, string label, Html? value, Html? note)
        {
            var isBad = report.Concerns.Any(Topic.All.First(topic => topic.Path == path).IsConcerned);
            html.Add($"<a href=\"#/{path}\" {Parts.Item(isBad)}>{label} <b>{value}</b> {note}</a>");
        }
    }
}
