using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Display;

namespace Daytwo.Status.Dashboard.Rendering;

/// <summary>The machines as a drawing: who talks to whom, and which connection fails.</summary>
internal static class ClusterSection
{
    private const int MostStores = 6;

    /// <summary>What stands in place of anything that agents report; null when there are machines.</summary>
    public static Html? Lack(ClusterView view, string what) =>
        Parts.Lack(view.Objects.Hosts, "machines", $"Install agents to see {what}:", "daytwo install --spec cluster.yaml");

    public static Html Of(ClusterView view)
    {
        if (Lack(view, "your machines") is { } lack)
        {
            return lack;
        }

        var html = new Html();
        if (view.Report.UncheckedRoles is { } note)
        {
            html.Add($"<p class=\"missing\">{note}</p>");
        }

        var (balancers, controllers) = (With(HostRole.Balancer), With(HostRole.Controller));
        var (etcd, workers) = (With(HostRole.Etcd), With(HostRole.Worker));
        html.Add($"<div class=\"map\"><div class=\"row\">");
        if (balancers.Length > 0)
        {
            Box(html, view, "Load balancer", balancers);
            Line(html, "API requests", Failing([.. balancers, .. controllers]));
        }

        Box(html, view, "Control plane", controllers);
        if (etcd.Length > 0)
        {
            Line(html, "reads and writes", Failing(etcd));
            Box(html, view, "etcd", etcd);
        }

        Stores(html, view);
        html.Add($"</div>");
        if (workers.Length > 0)
        {
            Line(html, "kubelets and agents call the API", Failing(workers), "up");
            Box(html, view, "Workers", workers);
        }

        return html.Add($"</div>");

        HostState[] With(HostRole role) => [.. view.Report.Hosts.Where(host => (host.Role ?? HostRole.Worker) == role)];
    }

    /// <summary>The drawing for a cluster without agents: what its backups go through.</summary>
    public static Html? WithoutMachines(ClusterView view)
    {
        if (view.Objects.Hosts.Items.Count > 0 || view.Objects.EtcdBackups.Items.Count == 0)
        {
            return null;
        }

        var html = Html.From($"<div class=\"map\"><div class=\"row\"><div class=\"box\"><h3>etcd</h3>");
        var endpoints = view.Objects.EtcdBackups.Items.SelectMany(backup => backup.Spec.Source.Endpoints?.Urls ?? []);
        foreach (var endpoint in endpoints.Distinct().Order(StringComparer.Ordinal).Take(MostStores))
        {
            html.Add($"<p><code>{endpoint}</code></p>");
        }

        Stores(html.Add($"</div>"), view);
        return html.Add($"</div></div>");
    }

    private static string? Failing(HostState[] hosts) => Failing([.. hosts.Where(host => !host.Works).Select(host => host.Name)], "machine");

    private static string? Failing(string[] names, string noun) => names switch
    {
        [] => null,
        [var only] => $"{only} has a fault",
        _ => $"{Human.Count(names.Length, noun)} have faults",
    };

    private static void Line(Html html, string what, string? fault, string direction = "across") =>
        html.Add($"<div class=\"line {direction}{(fault is null ? "" : " broken")}\">{what} <b>{fault}</b></div>");

    private static void Stores(Html html, ClusterView view)
    {
        var backups = view.Report.EtcdBackups;
        if (backups.Count == 0)
        {
            return;
        }

        Line(html, "snapshots", Failing([.. backups.Where(backup => backup.Problem is not null).Select(backup => backup.Name)], "backup"));
        html.Add($"<div class=\"box\"><h3>Backup store</h3>");
        foreach (var backup in backups.DistinctBy(backup => backup.Store).Take(MostStores))
        {
            html.Add($"<p><code>{view.Link(nameof(EtcdBackup), backup.Name, backup.Store)}</code></p>");
        }

        html.Add($"</div>");
    }

    /// <summary>What most machines have in common stands once, so that the others catch the eye; so do those with problems.</summary>
    private static void Box(Html html, ClusterView view, string title, HostState[] hosts)
    {
        var version = hosts.GroupBy(host => host.KubernetesVersion).MaxBy(same => same.Count())?.Key;
        var isShort = hosts.DistinctBy(ShortName, StringComparer.Ordinal).Count() == hosts.Length;
        html.Add($"<div class=\"box\"><h3>{title} <small>{version}</small></h3><div class=\"machines\">");
        foreach (var host in hosts.OrderBy(host => host.IsReady))
        {
            html.Add($"<a id=\"h-{host.Name}\" href=\"#/machines/{host.Name}\" {Parts.Item(view.NeedsAttention(nameof(Host), host.Name))}")
                .Add($"{(host.IsAway ? " data-unheard" : "")}>{(isShort ? ShortName(host) : host.Name)}");
            if (host.KubernetesVersion != version)
            {
                html.Add($" <small>{host.KubernetesVersion}</small>");
            }

            html.Add($"</a>");
        }

        html.Add($"</div></div>");
    }

    /// <summary>A name that is an IP address has no short form.</summary>
    private static string ShortName(HostState host) => char.IsAsciiDigit(host.Name[0]) ? host.Name : host.Name.Split('.')[0];
}
