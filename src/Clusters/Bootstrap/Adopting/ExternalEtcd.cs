using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>etcd on machines of its own, as clusters that others built often have it.</summary>
internal static class ExternalEtcd
{
    /// <summary>The machines without an apiserver whose etcd the apiservers use; null when there are none.</summary>
    public static IReadOnlyList<MachineSpec>? Find(IReadOnlyList<AdoptedMachine> machines) =>
        Members(machines).Select(machine => machine.Spec).ToArray() is { Length: > 0 } found ? found : null;

    public static IEnumerable<Gap> Gaps(IReadOnlyList<AdoptedMachine> machines)
    {
        var members = Members(machines).ToArray();
        foreach (var member in members)
        {
            yield return new Gap(
                GapSeverity.Notice, member.Spec.Name,
                "runs etcd on a machine of its own: Daytwo renews its certificates and upgrades it, and cannot restore it. Keep snapshots that 'etcdutl snapshot restore' takes");
        }

        if (!machines.Any(machine => machine.Runs("etcd")) && Servers(machines).FirstOrDefault(IsElsewhere) is { } server)
        {
            yield return new Gap(
                GapSeverity.Warning, "",
                $"kube-apiserver keeps its data in etcd on {server}, which is none of these machines: name all machines with etcd, so that their certificates are renewed, too");
        }
    }

    /// <summary>Why a spec must not have such machines; none when it may.</summary>
    public static IEnumerable<string> Faults(ClusterSpec spec)
    {
        if (spec is { Adopted: false, Etcd.Count: > 0 })
        {
            yield return "etcd: only adopted clusters have etcd on machines of its own; here it runs on the control plane machines";
        }
    }

    /// <exception cref="BootstrapException">The cluster has such machines, which a restore does not reach.</exception>
    public static void RefuseRestore(ClusterSpec spec)
    {
        if (spec.Etcd is { Count: > 0 } members)
        {
            throw new BootstrapException(
                $"etcd of '{spec.Name}' runs on machines of its own ({string.Join(", ", members.Select(member => member.Name))}), and Daytwo restores only "
                + "members that run next to kube-apiserver: stop kube-apiserver everywhere, then use 'etcdutl snapshot restore' on each of these machines");
        }
    }

    /// <summary>
    /// Where controllers have members of their own, another machine's etcd may be anyone's: then it counts when an apiserver names it.
    /// </summary>
    private static IEnumerable<AdoptedMachine> Members(IReadOnlyList<AdoptedMachine> machines)
    {
        var servers = Servers(machines).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var isAlwaysExternal = !machines.Any(machine => machine.Runs("etcd") && machine.Runs("kube-apiserver"));
        return machines.Where(machine => machine.Runs("etcd") && !machine.Runs("kube-apiserver") && (isAlwaysExternal || Names(machine).Any(servers.Contains)));
    }

    private static IEnumerable<string> Names(AdoptedMachine machine) =>
        [machine.Spec.Address, machine.Spec.Name, machine.Facts.HostName, .. machine.Facts.Addresses];

    /// <summary>The names or addresses in <c>--etcd-servers</c>.</summary>
    private static IEnumerable<string> Servers(IReadOnlyList<AdoptedMachine> machines) => machines
        .SelectMany(machine => (machine["kube-apiserver"]?.Flags.GetValueOrDefault("etcd-servers") ?? "").Split(','))
        .Select(server => Uri.TryCreate(server, UriKind.Absolute, out var address) ? address.Host : "")
        .Where(host => host.Length > 0)
        .Distinct();

    private static bool IsElsewhere(string server) => !new UriBuilder("https", server).Uri.IsLoopback;
}
