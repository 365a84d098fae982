using Daytwo.Cloud.Placement.Pods;
using Daytwo.Cloud.Placement.Sites;
using Daytwo.Cloud.Placement.Topology;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Cloud.Placement.Packing;

/// <summary>What there is before anything is placed: sites, what is free there, and waiting pods by kind.</summary>
internal sealed class Inventory
{
    public Inventory(PlacementRequest request)
    {
        var kinds = new PodKinds();
        Sites = new SiteTable(request);
        Pools = [.. request.Pools.Select(pool => PoolShare.Of(pool, Sites))];
        Waiting = [.. request.Waiting.Where(pod => DaemonSetOf(pod) is null).Select(pod => (pod, kinds.Of(pod)))];
        PodKind[] waiting = [.. kinds.All];
        Room = new Room(Sites, waiting.Select(kind => kind.Amounts));
        for (var site = 0; site < Sites.Count; site++)
        {
            Room.Offer(site, Sites[site].Offering?.Allocatable ?? Allocatable(request.Nodes[site]));
        }

        var running = Running(request, kinds);
        var daemons = request.DaemonSets.Select(Daemon).ToArray();
        Suitability = new Suitability(Sites, request, daemons.Select(daemon => (daemon.Kind, daemon.Sites)));
        Topology = new TopologyRules(Sites, request.Namespaces);
        Topology.Lay(waiting, kinds.All);
        foreach (var kind in kinds.All)
        {
            kind.Requests = Room.Requested(kind.Amounts);
        }

        foreach (var kind in waiting)
        {
            kind.Sites = Suitability.Of(kind);
        }

        running.ForEach(pod => Occupy(pod.Node, pod.Kind));
        Keep(daemons, running);
    }

    public SiteTable Sites { get; }

    public IReadOnlyList<PoolShare> Pools { get; }

    public Room Room { get; }

    public HostPorts Ports { get; } = new();

    public Suitability Suitability { get; }

    public TopologyRules Topology { get; }

    public IReadOnlyList<(PlacedPod Pod, PodKind Kind)> Waiting { get; }

    /// <summary>Puts a pod on a machine that there is.</summary>
    public void Occupy(int machine, PodKind kind)
    {
        Room.Take(machine, kind.Requests);
        Ports.Take(machine, kind.Ports);
        foreach (var tally in kind.Counted)
        {
            tally.Add(tally.Domains.Of(machine));
        }
    }

    /// <returns>Null for a node that does not say.</returns>
    private static Dictionary<string, double>? Allocatable(Node node) => node.Status?.Allocatable?.ToDictionary(
        amount => amount.Key, amount => ResourceQuantity.ToDouble(amount.Value), StringComparer.Ordinal);

    /// <returns>The name of the DaemonSet that the pod is of, in its namespace.</returns>
    private static string? DaemonSetOf(PlacedPod pod) =>
        pod.Metadata.OwnerReferences?.FirstOrDefault(owner => owner.Kind == "DaemonSet") is { } owner
            ? $"{pod.Metadata.Namespace}/{owner.Name}"
            : null;

    private List<(int Node, PodKind Kind, string? DaemonSet)> Running(PlacementRequest request, PodKinds kinds)
    {
        var nodes = Enumerable.Range(0, Sites.Nodes).ToDictionary(node => Sites[node].Name!, StringComparer.Ordinal);
        var running = new List<(int Node, PodKind Kind, string? DaemonSet)>(request.Running.Count);
        foreach (var pod in request.Running)
        {
            if (pod.Status?.Phase is not ("Succeeded" or "Failed") && nodes.TryGetValue(pod.Spec?.NodeName ?? "", out var node))
            {
                running.Add((node, kinds.Of(pod), DaemonSetOf(pod)));
            }
        }

        return running;
    }

    private (string Name, PodKind Kind, SiteSet Sites) Daemon(DaemonSet daemon)
    {
        var kind = new PodKind(new PlacedPod { Metadata = daemon.Metadata, Spec = daemon.Spec?.Template?.Spec });
        var sites = Sites.Selected(kind.Example.Spec).Keep(Sites.Tolerated(kind.Example.Spec?.Tolerations));
        return ($"{daemon.Metadata.Namespace}/{daemon.Metadata.Name}", kind, sites);
    }

    /// <summary>Keeps room for the pods of DaemonSets that are still to come.</summary>
    private void Keep((string Name, PodKind Kind, SiteSet Sites)[] daemons, List<(int Node, PodKind Kind, string? DaemonSet)> running)
    {
        var there = running.Where(pod => pod.DaemonSet is not null).Select(pod => (pod.DaemonSet!, pod.Node)).ToHashSet();
        foreach (var (name, kind, sites) in daemons)
        {
            var requests = Room.Requested(kind.Amounts);
            for (var site = sites.Next(0, Sites.Count); site < Sites.Count; site = sites.Next(site + 1, Sites.Count))
            {
                if (!there.Contains((name, site)))
                {
                    Room.Take(site, requests);
                }
            }
        }
    }
}
