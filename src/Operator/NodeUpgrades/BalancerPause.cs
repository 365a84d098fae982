using Daytwo.Crds;
using Daytwo.Crds.Serialization;
using Daytwo.Crds.Upgrades;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>How long an upgrade waits between two apiservers, so that the load balancer notices that the first is back.</summary>
internal static class BalancerPause
{
    public static readonly TimeSpan Full = TimeSpan.FromSeconds(15);

    /// <summary>HAProxy needs four seconds by default, and the times in a status are whole seconds.</summary>
    private static readonly TimeSpan Short = TimeSpan.FromSeconds(5);

    /// <summary>
    /// An apiserver with a shutdown delay serves on after it was told to stop, so that time counts toward the pause. The load balancer may
    /// avoid it meanwhile, so there must be a third one. An etcd member gets the full time to catch up.
    /// </summary>
    public static TimeSpan Before(string? program, Host next, IReadOnlyList<Host> hosts)
    {
        if (program == "kube-apiserver" && hosts.Count(HasShutdownDelay) >= 3 && HasShutdownDelay(next))
        {
            return Short;
        }

        return program is "kube-apiserver" or "etcd" ? Full : TimeSpan.Zero;
    }

    public static TimeSpan Before(Outdated next, IReadOnlyList<Host> hosts) => Before(next.Program, next.Host, hosts);

    /// <summary>The last etcd member needs its time too, although an apiserver comes next.</summary>
    public static TimeSpan Between(UpgradingHost finished, Outdated next, IReadOnlyList<Host> hosts)
    {
        var machine = hosts.FirstOrDefault(host => host.Metadata.Name == finished.Name);
        var wasEtcd = machine?.Program("etcd")?.Unit is { } unit && finished.Done?.Contains(unit) == true;
        return wasEtcd ? Full : Before(next, hosts);
    }

    private static bool HasShutdownDelay(Host host)
    {
        var flags = host.Program("kube-apiserver")?.Flags;
        return GoDuration.TryParse(flags?.GetValueOrDefault("shutdown-delay-duration"), out var delay) && Short + delay >= Full;
    }
}
