using System.Net;
using Daytwo.Agent.Machines.Files;
using Daytwo.AgentApi.Description;
using Daytwo.Bootstrap.Spec;

namespace Daytwo.Bootstrap.Adopting;

/// <summary>Where the machines of a cluster that someone else built find its API, by the kubeconfigs of their programs.</summary>
internal static class ApiEndpoints
{
    /// <summary>The address that most machines use, apart from what is on each machine itself; null when there is none.</summary>
    public static string? Shared(IEnumerable<AdoptedMachine> machines) => machines
        .SelectMany(machine => Servers(machine).Where(server => !IsLoopback(server) && !IsOwnApiServer(server, machine)).Take(1))
        .CountBy(server => server)
        .OrderByDescending(counted => counted.Value)
        .Select(counted => counted.Key)
        .FirstOrDefault();

    /// <summary>The address of the machine's own proxy for all apiservers; null when its programs use none.</summary>
    public static string? NodeProxy(AdoptedMachine machine) =>
        Servers(machine).FirstOrDefault(server => IsLoopback(server) && !IsOwnApiServer(server, machine));

    /// <summary>The address of a control plane machine's kube-apiserver, for other machines.</summary>
    public static string OfApiServer(AdoptedMachine machine) => $"https://{machine.Spec.Address}:{Port(machine["kube-apiserver"])}";

    /// <summary>
    /// An agent goes where the kubelet of its machine goes, so that both are heard for equally long. It avoids the machine's own apiserver
    /// where there is another way, because it is most needed while that one is down.
    /// </summary>
    public static string OfAgent(ClusterSpec spec, AdoptedMachine machine, IEnumerable<AdoptedMachine> all)
    {
        if (NodeProxy(machine) is { } proxy)
        {
            return proxy;
        }

        if (spec.NodeProxy && machine.Runs("kube-apiserver"))
        {
            return Servers(machine).FirstOrDefault(OfApiServer(machine));
        }

        if (spec.Api is { } chosen)
        {
            return chosen;
        }

        if (Shared([machine]) is { } own)
        {
            return own;
        }

        return Shared(all) ?? spec.Server;
    }

    /// <summary>Where nodes have proxies, a machine without one has no address for all apiservers. Null for other machines.</summary>
    public static string[]? OthersOfAgent(ClusterSpec spec, AdoptedMachine machine, IReadOnlyCollection<AdoptedMachine> all)
    {
        if (!spec.NodeProxy || NodeProxy(machine) is not null)
        {
            return null;
        }

        return [.. all.Where(other => other.Runs("kube-apiserver")).Select(OfApiServer).Except([OfAgent(spec, machine, all)])];
    }

    /// <summary>Kubelet's first. The agent's says nothing about the cluster.</summary>
    private static IEnumerable<string> Servers(AdoptedMachine machine) => machine.Description.Kubeconfigs
        .Where(kubeconfig => !kubeconfig.Path.StartsWith(MachineFiles.Own, StringComparison.Ordinal))
        .OrderByDescending(kubeconfig => kubeconfig.Path == machine["kubelet"]?.Flags.GetValueOrDefault("kubeconfig"))
        .Select(kubeconfig => kubeconfig.Server.TrimEnd('/'))
        .Where(server => Uri.TryCreate(server, UriKind.Absolute, out var address) && address.Scheme == Uri.UriSchemeHttps);

    private static bool IsLoopback(string server) => new Uri(server).IsLoopback;

    private static bool IsOwnApiServer(string server, AdoptedMachine machine)
    {
        var address = new Uri(server);
        if (machine["kube-apiserver"] is not { } api || $"{address.Port}" != Port(api))
        {
            return false;
        }

        if (!address.IsLoopback)
        {
            return address.Host == machine.Spec.Address;
        }

        return !IPAddress.TryParse(api.Flags.GetValueOrDefault("bind-address"), out var bound)
            || bound.Equals(IPAddress.Any)
            || bound.Equals(IPAddress.IPv6Any)
            || bound.Equals(IPAddress.Loopback);
    }

    private static string Port(FoundProgram? api) => api?.Flags.GetValueOrDefault("secure-port") ?? "6443";
}
