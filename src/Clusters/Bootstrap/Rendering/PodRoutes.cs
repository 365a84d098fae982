using Daytwo.Agent.Machines.Routes;
using Daytwo.AgentApi.Facts;
using Daytwo.AgentApi.Routes;
using Daytwo.AgentApi.State;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Rendering;

/// <summary>
/// Routes to the pods of every worker. Controllers need them too: apiservers call webhooks by the addresses of their pods. Pods see each
/// other's addresses; only what leaves the cluster gets the address of its node. Agents add routes to workers that join later.
/// </summary>
internal static class PodRoutes
{
    private const string Unit = Paths.Units + RouteFile.Service;
    private const string KernelSettings = "/etc/sysctl.d/90-kubernetes.conf";

    /// <param name="ranges">The addresses of each worker's pods, by name.</param>
    public static IEnumerable<WantedFile> Files(ClusterSpec spec, MachineSpec host, IReadOnlyDictionary<string, string> ranges)
    {
        var isWorker = spec.Workers.Contains(host);
        if (isWorker)
        {
            // Removing the table first makes loading the file again harmless.
            yield return new WantedFile(
                RouteFile.Translation,
                $$"""
                table ip {{RouteFile.Table}} {}
                delete table ip {{RouteFile.Table}}
                table ip {{RouteFile.Table}} {
                  chain leaving {
                    type nat hook postrouting priority srcnat
                    ip saddr {{spec.Network.Pods}} ip daddr != {{spec.Network.Pods}} masquerade
                  }
                }

                """);
        }

        // Whatever crosses a bridge passes the kernel's address translation only with this module and setting. Without them a pod gets no
        // answer from a Service whose pod is on the same machine.
        yield return new WantedFile(
            KernelSettings,
            "# Written by daytwo.\nnet.ipv4.ip_forward = 1\n" + (isWorker ? "net.bridge.bridge-nf-call-iptables = 1\n" : ""));
        yield return new WantedFile(Unit, SystemdUnit.RenderOnce(
            "Routes between pods and other machines",
            // Loading the rules of a host's firewall may remove all others.
            after: ["network-online.target", "nftables.service"],
            before: isWorker ? ["containerd.service"] : [],
            [
                .. isWorker ? [["/usr/sbin/nft", "--file", RouteFile.Translation]] : Array.Empty<string[]>(),
                // A route that cannot be set leaves the others alone.
                ["/sbin/ip", "-force", "-batch", RouteFile.Path],
                // Containers cannot load it, but their host may have. Where it is missing, the setting fails: so it comes last.
                .. isWorker ? [["-/sbin/modprobe", "--quiet", "br_netfilter"]] : Array.Empty<string[]>(),
                ["/sbin/sysctl", "--quiet", "--load=" + KernelSettings],
            ]));
        var others = spec.Workers.Where(worker => worker != host).Select(worker => Line(worker, ranges[worker.Name]));
        yield return new WantedFile(RouteFile.Path, string.Concat(others.Order(StringComparer.Ordinal))) { Once = true };
    }

    public static WantedService WantedService { get; } = new(RouteFile.Service, [Unit, RouteFile.Translation, KernelSettings]);

    /// <param name="range">As the worker itself remembers it.</param>
    private static string Line(MachineSpec worker, string range) =>
        Ipv4Text.Range(range) is { } pods && Ipv4Text.Address(worker.Address) is { } address
            ? RouteFile.Line(pods, address)
            : throw new BootstrapException(
                $"{worker.Name}: no route can lead to its pods: 'pods' in its {HostProfile.Path} is not a range like 10.200.0.0/24, "
                + $"or its address '{worker.Address}' is not one of IPv4");
}
