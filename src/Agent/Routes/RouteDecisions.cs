using System.Net;
using Daytwo.Agent.Machines.Routes;
using Daytwo.AgentApi.Joining;
using Daytwo.AgentApi.Routes;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Agent.Routes;

/// <summary>
/// Decides where the pods of another machine are. Its kubelet writes its Node, so a Node is asked for the range of its pods only, and
/// believed only while the range can be its own.
/// </summary>
internal static class RouteDecisions
{
    public static RouteDecision Decide(RouteSeen seen)
    {
        var machine = seen.Cluster.Machine(seen.Name);
        var claim = machine is null ? seen.Claims.FirstOrDefault(claim => claim.Metadata.Name == seen.Name) : null;
        var range = claim?.Spec.PodRange ?? seen.Nodes.FirstOrDefault(node => node.Metadata.Name == seen.Name)?.Spec?.PodCidr;
        if (string.IsNullOrEmpty(range) || claim is { Status.Address: null })
        {
            return new RouteDecision.None();
        }

        if (machine is null && claim is null)
        {
            return Refuse(
                $"the description of the cluster has no {seen.Name}: 'daytwo install --spec cluster.yaml' adds the machines of the file");
        }

        if (Ipv4Text.Range(seen.Cluster.Network.Pods) is not { } all)
        {
            return Refuse("network.pods in the description of the cluster is not a range of IPv4");
        }

        // The text itself is not repeated: it may be anything.
        if (Ipv4Text.Range(range) is not { } pods || !pods.IsPartOf(all))
        {
            return Refuse($"the range of the pods of {seen.Name} is not a part of {all}");
        }

        if (Ipv4Text.Address(machine?.Address ?? claim!.Status.Address) is not { } address)
        {
            return Refuse($"the address of {seen.Name} is not one of IPv4");
        }

        return (OtherOwner(seen, pods) ?? (claim?.Spec.PodRange is null ? OwnerOfRoute(seen, pods) : null)) is { } owner
            ? Refuse($"{seen.Name} has {pods}, which belongs to {owner}")
            : new RouteDecision.Add(pods, address);
    }

    private static RouteDecision.Refuse Refuse(string reason) => new(reason);

    private static string? OtherOwner(RouteSeen seen, IPNetwork pods) =>
        Overlaps(seen.OwnRange, pods) ? "this machine"
        : seen.Nodes.FirstOrDefault(node => node.Metadata.Name != seen.Name && Overlaps(node.Spec?.PodCidr, pods)) is { } node
            ? $"the Node {node.Metadata.Name}"
        : seen.Claims.FirstOrDefault(claim => claim.Metadata.Name != seen.Name && Overlaps(claim.Spec.PodRange, pods)) is { } claim
            ? $"the NodeClaim {claim.Metadata.Name}"
        : null;

    /// <summary>
    /// The machine that has the range by the routes of now, while it has no Node that could say so. Its Node may only be registering anew.
    /// </summary>
    private static string? OwnerOfRoute(RouteSeen seen, IPNetwork pods)
    {
        var addresses = seen.Routes.Where(route => route.Range.Overlaps(pods)).Select(route => route.Address.ToString()).ToArray();
        return seen.Cluster.Machines
            .Where(machine => machine.Name != seen.Name && addresses.Contains(machine.Address))
            .FirstOrDefault(machine => !seen.Nodes.Any(node => node.Metadata.Name == machine.Name && node.Spec?.PodCidr is { Length: > 0 }))
            ?.Name;
    }

    private static bool Overlaps(string? range, IPNetwork pods) => Ipv4Text.Range(range) is { } other && other.Overlaps(pods);
}

/// <summary>Everything that a decision about the route to a machine's pods depends on.</summary>
/// <param name="Name">The machine with the pods.</param>
/// <param name="Cluster">As its administrator described it.</param>
internal sealed record RouteSeen(
    string Name, RecordedCluster Cluster, IReadOnlyCollection<Node> Nodes, IReadOnlyCollection<NodeClaim> Claims)
{
    /// <summary>The addresses of the pods on this machine; null when it has none.</summary>
    public string? OwnRange { get; init; }

    /// <summary>The routes that there are.</summary>
    public IReadOnlyCollection<PodRoute> Routes { get; init; } = [];
}

/// <summary>What to do with the route to a machine's pods.</summary>
internal abstract record RouteDecision
{
    private RouteDecision()
    {
    }

    /// <summary>Nobody knows yet where its pods are. What comes next changes a Node or NodeClaim.</summary>
    public sealed record None : RouteDecision;

    public sealed record Add(IPNetwork Range, IPAddress Address) : RouteDecision;

    /// <summary>The routes stay as they are, until the reason is gone. It names the machine, unless it concerns all.</summary>
    public sealed record Refuse(string Reason) : RouteDecision;
}
