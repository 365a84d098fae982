using Daytwo.Cloud.Placement.Pods;
using Daytwo.Cloud.Placement.Topology;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Cloud.Placement.Packing;

/// <summary>Places pods on machines that there are: nodes, and machines that are coming.</summary>
internal sealed class Machines(Inventory inventory, IReadOnlyList<ComingMachine> coming)
{
    private readonly List<(PlacedPod Pod, string Place)> _fitting = [];

    /// <summary>The sites of coming machines, by the UIDs of the pods that they were bought for.</summary>
    private readonly ILookup<string, int> _bought = (
        from site in Enumerable.Range(inventory.Sites.Nodes, inventory.Sites.Machines - inventory.Sites.Nodes)
        join machine in coming on inventory.Sites[site].Name equals machine.Name
        from pod in machine.Pods
        select (Pod: pod, Site: site)).ToLookup(one => one.Pod, one => one.Site, StringComparer.Ordinal);

    public IReadOnlyList<(PlacedPod Pod, string Place)> Fitting => _fitting;

    /// <summary>Places a pod on a node as the scheduler can at once, which knows nothing of other machines yet.</summary>
    public bool PlaceNow(PlacedPod pod, PodKind kind) => Place(pod, kind, 0, inventory.Sites.Nodes, nodesOnly: true);

    /// <summary>Places a pod on the machine that was bought for it. Packed in another way, the same pods may need more machines.</summary>
    public bool PlaceAsBought(PlacedPod pod, PodKind kind) =>
        _bought.Count > 0 && _bought[pod.Metadata.Uid].Any(site => Place(pod, kind, site, site + 1, nodesOnly: false));

    /// <summary>Places a pod where it can run once all machines are there.</summary>
    public bool PlaceLater(PlacedPod pod, PodKind kind) => Place(pod, kind, 0, inventory.Sites.Machines, nodesOnly: false);

    private bool Place(PlacedPod pod, PodKind kind, int from, int to, bool nodesOnly)
    {
        for (var site = kind.Sites.Next(from, to); site < to; site = kind.Sites.Next(site + 1, to))
        {
            if (!inventory.Room.Fits(site, kind.Requests) || !inventory.Ports.Free(site, kind.Ports))
            {
                kind.Sites.Remove(site);
            }
            else if (Allow(kind.Rules, site, nodesOnly))
            {
                inventory.Occupy(site, kind);
                _fitting.Add((pod, inventory.Sites[site].Name!));
                return true;
            }
        }

        return false;
    }

    private static bool Allow(List<TopologyRule> rules, int site, bool nodesOnly)
    {
        foreach (var rule in rules)
        {
            if (!rule.AllowsMachine(site, nodesOnly))
            {
                return false;
            }
        }

        return true;
    }
}
