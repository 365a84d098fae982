using Daytwo.Crds.Hosts;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Health;

namespace Daytwo.Operator.Hosts;

/// <summary>Without the load balancer all workers look dead, while their pods run on and the operator still reaches the API.</summary>
internal static class BalancerOutage
{
    /// <returns>Why workers may be unable to reach the API; null when nothing suggests that.</returns>
    public static string? Of(FilteredHosts machines, IReadOnlyList<Node> nodes, DateTimeOffset wall)
    {
        var withAgent = machines.All.Where(host => host.Status.ReportedAt is not null || host.Metadata.Unreadable is not null).ToArray();
        foreach (var balancer in withAgent.Where(host => machines.Balancers.Contains(host.Metadata.Name)))
        {
            var hasFault = balancer.Status.Health?.Faults?.Any(fault => fault is { Program: "haproxy", Reason: not HostFaultReasons.DamagedFile }) == true;
            if (hasFault || balancer.Health(wall).IsSilent)
            {
                return $"the load balancer {balancer.Metadata.Name} {(hasFault ? "reports a fault" : "does not report")}";
            }
        }

        if (withAgent.Any(host => host.Status.Role == HostRole.Balancer))
        {
            return null;
        }

        // A cloud's load balancer has no agent. Only its clients show whether it works.
        var workers = WorkersAmong(nodes, machines);
        var areAllSilent = withAgent.Length > 1 && withAgent.All(host => host.Health(wall).IsSilent);
        var isAnyReady = workers.Any(node => node.Status?.Ready == true);
        return !isAnyReady && (workers.Length > 1 || areAllSilent) ? "no worker is Ready, so the load balancer may be down" : null;
    }

    /// <summary>Whether a common cause, such as a firewall, is likelier than one on each machine.</summary>
    public static bool AffectsMost(Node[] workers, Func<Node, bool> isAffected) =>
        workers.Count(isAffected) > Math.Max(1, workers.Length / 2);

    /// <summary>The kubelet of a control plane machine may reach its apiserver directly.</summary>
    public static Node[] WorkersAmong(IReadOnlyList<Node> nodes, FilteredHosts machines)
    {
        var controllers = machines.All.Where(host => host.Status.Role == HostRole.Controller).Select(host => host.Metadata.Name);
        return [.. nodes.ExceptBy(controllers, node => node.Metadata.Name)];
    }
}
