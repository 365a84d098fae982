using System.Globalization;
using Daytwo.Cloud.Placement;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Whether the pods of a node find a place on the others, by all that they require of the scheduler.</summary>
/// <remarks>
/// Each node's drain needs a plan of its own. So the many pods that only take room are subtracted from their nodes once, and a plan gets
/// only those that affinity, spread or ports may be about.
/// </remarks>
internal sealed class SpareCapacity
{
    private readonly ClusterLoad _load;
    private readonly PlacementRequest _cluster;

    public SpareCapacity(ClusterLoad load)
    {
        PlacedPod[] pods = [.. load.Pods.Where(pod => !HasEnded(pod)).Select(load.Storage.Counted)];
        LabelSelector[] selectors = [.. pods.SelectMany(Selectors).DistinctBy(selector => selector.ToQuery())];
        var byRelevance = pods.Where(IsScheduled).ToLookup(pod => ConcernsOthers(pod, selectors));
        var plain = byRelevance[false].ToLookup(pod => pod.Spec!.NodeName, StringComparer.Ordinal);
        _load = load;
        _cluster = new PlacementRequest
        {
            Nodes = [.. load.Nodes.Select(node => Remaining(load.Storage.Counted(node), plain[node.Metadata.Name]))],
            Running = [.. byRelevance[true]],
            Volumes = load.Storage.Nodes,
            Namespaces = load.Namespaces,
        };
    }

    /// <summary>The names of the pods that have no node now, and would find none.</summary>
    public HashSet<string> Unschedulable => field ??= FindUnschedulable();

    public static bool HasEnded(PlacedPod pod) => pod.Status?.Phase is "Succeeded" or "Failed";

    /// <param name="leaving">The pods that get successors. Of equal ones, the first gets the last place.</param>
    /// <returns>By the names of those whose successors would wait until the node is back: why, as the rest of a sentence.</returns>
    public Dictionary<string, string> Stranded(string node, IReadOnlyList<PlacedPod> leaving)
    {
        var names = leaving.Select(DrainedPods.Name).ToHashSet(StringComparer.Ordinal);
        return Homeless(_cluster with
        {
            Waiting = [.. leaving.Select(_load.Storage.Counted)],
            Running = [.. _cluster.Running.Where(pod => pod.Spec!.NodeName != node || !names.Contains(DrainedPods.Name(pod)))],
            Nodes = [.. _cluster.Nodes.Select(other => other.Metadata.Name == node ? Cordoned(other) : other)],
        });
    }

    private static Dictionary<string, string> Homeless(PlacementRequest request) => request.Waiting.Count == 0
        ? []
        : Placer.Plan(request).Homeless.ToDictionary(one => DrainedPods.Name(one.Pod), one => one.Reasons[^1], StringComparer.Ordinal);

    private static bool IsScheduled(PlacedPod pod) => !string.IsNullOrEmpty(pod.Spec?.NodeName);

    private static Node Cordoned(Node node) => node with { Spec = (node.Spec ?? new NodeSpec()) with { Unschedulable = true } };

    private static IEnumerable<LabelSelector> Selectors(PlacedPod pod)
    {
        var affinity = pod.Spec?.Affinity;
        PodAffinityTerm[] terms = [.. affinity?.PodAffinity?.Required ?? [], .. affinity?.PodAntiAffinity?.Required ?? []];
        var spreads = (pod.Spec?.TopologySpreadConstraints ?? []).Where(spread => spread.WhenUnsatisfiable != "ScheduleAnyway");
        return terms.Select(term => term.LabelSelector).Concat(spreads.Select(spread => spread.LabelSelector)).OfType<LabelSelector>();
    }

    private static bool ConcernsOthers(PlacedPod pod, LabelSelector[] selectors)
    {
        var spec = pod.Spec!;
        var ports = (spec.Containers ?? []).Concat(spec.InitContainers ?? []).SelectMany(container => container.Ports ?? []);
        return spec.Affinity?.PodAntiAffinity?.Required is { Count: > 0 }
            || ports.Any(port => port.HostPort > 0 || spec.HostNetwork == true)
            || selectors.Any(selector => selector.Matches(pod.Metadata.Labels));
    }

    /// <summary>A node that offers only what these pods leave. One that does not say what it has takes everything.</summary>
    private static Node Remaining(Node node, IEnumerable<PlacedPod> pods)
    {
        if (node.Status?.Allocatable is not { } offered)
        {
            return node;
        }

        var taken = pods.SelectMany(pod => PodRequests.Of(pod.Spec)).ToLookup(request => request.Key, request => request.Value);
        var left = offered.ToDictionary(
            amount => amount.Key,
            amount => (ResourceQuantity.ToDouble(amount.Value) - taken[amount.Key].Sum()).ToString("F6", CultureInfo.InvariantCulture),
            StringComparer.Ordinal);
        return node with { Status = node.Status with { Allocatable = left } };
    }

    private HashSet<string> FindUnschedulable()
    {
        var waiting = _load.Pods.Where(pod => !IsScheduled(pod) && !HasEnded(pod)).Select(_load.Storage.Counted);
        return [.. Homeless(_cluster with { Waiting = [.. waiting] }).Keys];
    }
}
