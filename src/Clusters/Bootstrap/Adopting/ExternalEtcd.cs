using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Protocol;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>etcd on machines of its own, as clusters that others built often have it.</summary>
public static class ExternalEtcd
{
    /// <summary>The machines without an apiserver whose etcd the apiservers use; null when there are none.</summary>
    public static IReadOnlyList<MachineSpec>? Find(IReadOnlyList<AdoptedMachine> machines) =>
        Members(machines).Select(machine => machine.Spec).ToArray() is { Length: > 0 } found ? found : null;

    public static IEnumerable<Gap> Gaps(IReadOnlyList<AdoptedMachine> machines)
    {
        foreach (var member in Members(machines))
        {
            yield return new Gap(
                GapSeverity.Notice, member.Spec.Name,
                "runs etcd on a machine of its own: restore tests run on a control plane machine, so only 'daytwo cluster check' and "
                + "'daytwo restore plan' show whether this one is ready for a restore");
        }

        if (!machines.Any(machine => machine.Runs("etcd")) && Servers(machines).FirstOrDefault(IsElsewhere) is { } server)
        {
            yield return new Gap(
                GapSeverity.Warning, "",
                $"kube-apiserver keeps its data in etcd on {server}, which is none of these machines: "
                + "name all machines with etcd, so that Daytwo can restore it and renews its certificates");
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

    /// <summary>The machines with an apiserver or a member of etcd.</summary>
    public static MachineSpec[] ControlPlane(ClusterSpec spec) => [.. spec.Controllers.UnionBy(spec.Etcd ?? [], machine => machine.Name)];

    /// <summary>The machines of which the spec says that they have a member.</summary>
    public static MachineSpec[] Listed(ClusterSpec spec) => [.. ControlPlane(spec).Where(machine => IsListed(spec, machine.Name))];

    /// <summary>Whether the spec says that one of these has a member. If not, it may have one next to those on other machines.</summary>
    public static bool IsListed(ClusterSpec spec, string machine) =>
        spec.Etcd is not { Count: > 0 } own || own.Any(member => member.Name == machine);

    /// <summary>Asks a machine that is not listed. What it has noted counts, too: a restore may have stopped its member.</summary>
    public static async Task<bool> HasMember(HostSession machine, HostProfile? profile, CancellationToken ct) =>
        profile?.Etcd is not null || await machine.Ask(RestoreVerbs.MemberStarts, Nothing.Value, ct);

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
