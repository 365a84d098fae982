using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Operator.Health;

namespace Daytwo.Status;

/// <summary>Finds apiservers that work and get no clients. Neither their machines nor the load balancer can tell that alone.</summary>
internal static class UnreachedApiServers
{
    /// <summary>The load balancer needs this long to notice and report that an apiserver is back.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(20);

    public static IEnumerable<Concern> Of(IReadOnlyList<MachineHealth> machines, DateTimeOffset now)
    {
        if (machines.FirstOrDefault(machine => machine.Checkup?.UnreachedApiServers is not null) is not { } balancer)
        {
            return [];
        }

        var reportedAt = balancer.Hearing == Hearing.Heard ? balancer.HeardAt : now;
        var controllers = machines.Where(machine => machine.Role == HostRole.Controller).ToArray();
        var unreached = controllers
            .IntersectBy(balancer.Checkup!.UnreachedApiServers!.Select(server => server.Name), machine => machine.Name)
            .Where(machine => HasWorkedLately(machine, reportedAt, now))
            .ToArray();
        if (unreached.Length > 1 && unreached.Length == controllers.Length)
        {
            return [About(balancer, "haproxy", "haproxy reaches no apiserver, although all of them work")];
        }

        return unreached.Select(machine =>
            About(machine, "kube-apiserver", $"kube-apiserver works, but the load balancer {balancer.Name} does not reach it"));

        Concern About(MachineHealth machine, string part, string finding) =>
            new(Kinds.Hosts.Type.Kind, machine.Name, finding, Remedies.ShowBalancerLog(balancer))
            {
                Reason = ConcernReasons.NoClients,
                Part = part,
                Advice = "; check the network between them, port 6443",
            };
    }

    /// <param name="reportedAt">When the load balancer last vouched for its findings.</param>
    private static bool HasWorkedLately(MachineHealth machine, DateTimeOffset? reportedAt, DateTimeOffset now)
    {
        if (machine is not { Checkup: { } health, Work: null } || health.Faults?.Any(IsOfApi) == true)
        {
            return false;
        }

        // An answer over ssh is of this moment, and has no history.
        return machine.Hearing != Hearing.Heard || (health.ChangedAt + Delay < reportedAt && machine.HeardAt + Delay > now);

        static bool IsOfApi(HostFault fault) => fault is { Program: "kube-apiserver" or "etcd", Folder: null };
    }
}
