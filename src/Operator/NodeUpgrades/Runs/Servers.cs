using Daytwo.Blockers;
using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodeUpgrades.Runs;

/// <summary>The machines that the API depends on. They are updated and rebooted one at a time.</summary>
public static class Servers
{
    private const string Prefix = "Downtime/";

    public static HashSet<string> Among(IReadOnlyList<Host> hosts) =>
        [.. hosts.Where(HostOrders.NeedsTurn).Append(OnlyBalancer(hosts)).OfType<Host>().Select(host => host.Metadata.Name)];

    /// <summary>The Nodes of the control plane. Their kubelets never go together with workers, or with each other.</summary>
    public static HashSet<string> WithKubelets(IReadOnlyList<Host> hosts) =>
    [
        .. from host in hosts
           where host.Status.Role is HostRole.Controller or HostRole.Etcd && host.Program("kubelet") is not null
           select host.Metadata.Name,
    ];

    /// <returns>Why the API is down while this machine is; null when others take over.</returns>
    public static Blocker? Downtime(Host host, IReadOnlyList<Host> hosts)
    {
        var name = host.Metadata.Name;
        if (host.Status.Role == HostRole.Controller && hosts.Count(other => other.Status.Role == HostRole.Controller) == 1)
        {
            return Blocker.That(name, "has the only kube-apiserver");
        }

        if (OnlyBalancer(hosts)?.Metadata.Name == name)
        {
            return Blocker.That(name, "is the only load balancer");
        }

        return HasMember(host) && hosts.Count(HasMember) < 3 ? new Blocker($"etcd has no quorum without {name}") : null;
    }

    /// <returns>Those that the owner has not acknowledged.</returns>
    public static IEnumerable<Blocker> Blockers(NodeUpgradeSpec spec, IReadOnlyList<Host> hosts)
    {
        if (spec is { System: null, Reboot: UpgradeReboot.Never })
        {
            return [];
        }

        return from host in RunScope.Covered(spec, hosts).IntersectBy(Among(hosts), host => host.Metadata.Name)
               let cause = Downtime(host, hosts)
               where cause is not null && !MayBeDown(spec, host.Metadata.Name)
               orderby host.Metadata.Name
               select cause with
               {
                   Reason = Prefix + host.Metadata.Name,
                   Problem = $"{cause.Problem}, so the API is down while it reboots, or while an update restarts its services; "
                       + "pods keep running",
               };
    }

    /// <summary>Whether the owner accepts that requests fail during this machine's turn.</summary>
    public static bool MayBeDown(NodeUpgradeSpec spec, string host) => AcceptedDowntimes(spec).Contains(host);

    public static IEnumerable<string> AcceptedDowntimes(NodeUpgradeSpec spec) =>
        (spec.Acknowledge ?? []).Where(name => name.StartsWith(Prefix, StringComparison.Ordinal)).Select(name => name[Prefix.Length..]);

    /// <summary>One that is stopped counts, too. Its absence is a fault to wait for, and no downtime to accept.</summary>
    private static bool HasMember(Host host) => host.Status.Etcd is not null
        || host.Program("etcd") is not null
        || host.Status.Health?.Faults?.Any(fault => fault.Program == "etcd") == true;

    /// <summary>In a small cluster HAProxy often shares a machine that has another role.</summary>
    private static Host? OnlyBalancer(IReadOnlyList<Host> hosts)
    {
        Host[] own = [.. hosts.Where(host => host.Status.Role == HostRole.Balancer)];
        var all = own.Length > 0 ? own : [.. hosts.Where(host => host.Program("haproxy") is not null)];
        return all is [var only] ? only : null;
    }
}
