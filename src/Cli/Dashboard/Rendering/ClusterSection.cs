using Daytwo.Cli.Output;
using Daytwo.Cli.Status;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;

namespace Daytwo.Cli.Dashboard.Rendering;

/// <summary>The machines as a drawing: who talks to whom, and which connection fails.</summary>
internal static class ClusterSection
{
    /// <summary>Failures that are shown beside a line.</summary>
    private const int MostFaults = 3;

    public static Section Of(PageInput input, StatusReport report)
    {
        var hosts = input.Objects.Hosts;
        var html = new Html().Missing(hosts, "machines");
        if (hosts.Items.Count == 0)
        {
            if (hosts.Refusal is null || !hosts.IsInstalled)
            {
                html.Add($"<p class=\"calm\">No machine reports here. Agents come with <code>daytwo install --spec cluster.yaml</code></p>");
            }

            return Section.Of("cluster", "Machines", null, html);
        }

        if (report.UncheckedRoles is { } note)
        {
            html.Add($"<p class=\"missing\">{note}</p>");
        }

        var broken = report.Hosts.Where(state => !state.Works).Select(state => state.Name).ToHashSet(StringComparer.Ordinal);
        // A machine may have several concerns. The summary lists them; here it has the first, which is its own failure if it has one.
        var concerns = report.Concerns.Where(concern => concern.Kind is "Host" or "Node")
            .DistinctBy(concern => concern.Name, StringComparer.Ordinal)
            .ToDictionary(concern => concern.Name, StringComparer.Ordinal);
        var roles = hosts.Items
            .OrderBy(host => host.Metadata.Name, StringComparer.Ordinal)
            .ToLookup(host => host.Status.Role ?? HostRole.Worker);
        var (balancers, controllers, etcd, workers) =
            (roles[HostRole.Balancer], roles[HostRole.Controller], roles[HostRole.Etcd], roles[HostRole.Worker]);
        html.Add($"<div class=\"map\"><div class=\"row\">");
        if (balancers.Any())
        {
            Box(html, "Balancer", balancers, concerns);
            Line(html, "API requests", Faults([.. balancers, .. controllers]));
        }

        Box(html, "Control plane", controllers, concerns);
        if (etcd.Any())
        {
            Line(html, "reads and writes", Faults(etcd));
            Box(html, "etcd", etcd, concerns);
        }

        if (input.Objects.EtcdBackups.Items.Count > 0)
        {
            Line(html, "snapshots", [.. report.Concerns.Where(concern => concern.Kind == Kinds.EtcdBackups.Type.Kind)]);
            Stores(html, input.Objects.EtcdBackups.Items);
        }

        html.Add($"</div>");
        if (workers.Any())
        {
            Line(html, "requests of kubelets and agents", Faults(workers), "up");
            Box(html, "Workers", workers, concerns);
        }

        return Section.Of("cluster", "Machines", Human.Count(hosts.Items.Count), html.Add($"</div>"));

        Concern[] Faults(IEnumerable<Host> ends) =>
            [.. ends.Where(host => broken.Contains(host.Metadata.Name)).Select(host => concerns[host.Metadata.Name])];
    }

    private static void Line(Html html, string what, Concern[] faults, string direction = "across")
    {
        if (faults.Length == 0)
        {
            html.Add($"<div class=\"line {direction}\"><span>{what}</span></div>");
            return;
        }

        html.Add($"<div class=\"line {direction} broken\"><span>{what}: {(faults.Length == 1 ? "1 fails" : $"{faults.Length} fail")}</span><ul>");
        foreach (var fault in faults.Take(MostFaults))
        {
            html.Add($"<li><b>{fault.Name}</b>").Problem(fault).Add($"</li>");
        }

        html.Add($"</ul></div>");
    }

    private static void Stores(Html html, IEnumerable<EtcdBackup> backups)
    {
        html.Add($"<div class=\"box\"><h3>Backup store</h3><ul class=\"machines\">");
        foreach (var store in backups.Select(backup => backup.Status.Store).OfType<string>().Distinct(StringComparer.Ordinal).Take(6))
        {
            html.Add($"<li class=\"store\">{store}</li>");
        }

        html.Add($"</ul></div>");
    }

    /// <summary>What most machines have in common stands once, so that the others catch the eye; so do those with problems.</summary>
    private static void Box(Html html, string title, IEnumerable<Host> hosts, Dictionary<string, Concern> concerns)
    {
        var all = hosts.OrderBy(host => !concerns.ContainsKey(host.Metadata.Name)).ToArray();
        var version = all.Select(host => host.Status.KubernetesVersion).GroupBy(version => version).MaxBy(same => same.Count())?.Key;
        var isShort = all.DistinctBy(host => ShortName(host), StringComparer.Ordinal).Count() == all.Length;
        html.Add($"<div class=\"box\"><h3>{title}<small>{version}</small></h3><div class=\"machines\">");
        foreach (var host in all)
        {
            var (name, status, concern) = (host.Metadata.Name, host.Status, concerns.GetValueOrDefault(host.Metadata.Name));
            html.Add($"<details id=\"h-{name}\" {Common.Item(concern is not null)}><summary>{(isShort ? ShortName(host) : name)}");
            if (status.KubernetesVersion != version)
            {
                html.Add($"<small>{status.KubernetesVersion}</small>");
            }

            html.Add($"</summary><p>{Facts(host)}");
            if (status.CertificatesExpireAt is { } end)
            {
                html.Add($" · first certificate expires {end}");
            }

            html.Add($"</p>").Problem(concern).Add($"</details>");
        }

        html.Add($"</div></div>");
    }

    private static string ShortName(Host host) => host.Metadata.Name.Split('.')[0];

    private static string Facts(Host host) => string.Join(" · ", new[]
    {
        host.Metadata.Name,
        host.Status.KubernetesVersion,
        host.Status.OperatingSystem,
        host.Status.KernelVersion is { } kernel ? $"Linux {kernel}" : null,
        host.Status.FreeDiskBytes is { } free ? $"{Human.Bytes(free)} free" : null,
        host.Status.Etcd is { } member ? $"etcd {member.Role?.ToLowerInvariant()}, {Human.Bytes(member.DatabaseBytes ?? 0)}" : null,
        host.Status.RebootRequired == true ? "wants a restart" : null,
    }.OfType<string>());
}
