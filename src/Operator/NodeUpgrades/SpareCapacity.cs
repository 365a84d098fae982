using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Whether the pods of a node find a place on the others, by what they request, their node selectors, and taints.</summary>
internal sealed class SpareCapacity
{
    private readonly Dictionary<string, Place> _places;

    /// <param name="pods">All pods.</param>
    public SpareCapacity(IReadOnlyList<Node> nodes, IReadOnlyList<PlacedPod> pods)
    {
        _places = nodes
            .Where(node => node.Status?.Ready == true && node.Spec?.Unschedulable != true)
            .ToDictionary(node => node.Metadata.Name, node => new Place(node, Amounts(node.Status!.Allocatable)));
        foreach (var pod in pods.Where(pod => pod.Status?.Phase is not ("Succeeded" or "Failed")))
        {
            if (_places.GetValueOrDefault(pod.Spec?.NodeName ?? "") is { } place)
            {
                place.Take(PodRequests.Of(pod.Spec));
            }
        }
    }

    /// <param name="leaving">The pods that leave the node.</param>
    /// <returns>Those that would wait until the node is back.</returns>
    public IReadOnlyList<PlacedPod> Missing(string node, IReadOnlyList<PlacedPod> leaving)
    {
        var taken = new List<(Place Place, Dictionary<string, double> Before)>();
        var missing = new List<PlacedPod>();
        // The largest first, which are the hardest to place.
        foreach (var (pod, requests) in leaving
            .Select(pod => (pod, Requests: PodRequests.Of(pod.Spec)))
            .OrderByDescending(pod => pod.Requests.GetValueOrDefault("memory")))
        {
            if (_places.Values.FirstOrDefault(other => other.Node.Metadata.Name != node && other.Takes(pod, requests)) is { } place)
            {
                taken.Add((place, place.Free));
                place.Free = new Dictionary<string, double>(place.Free, StringComparer.Ordinal);
                place.Take(requests);
            }
            else
            {
                missing.Add(pod);
            }
        }

        // The next node finds the same room.
        foreach (var (place, before) in taken.AsEnumerable().Reverse())
        {
            place.Free = before;
        }

        return missing;
    }

    private static Dictionary<string, double> Amounts(IReadOnlyDictionary<string, string>? quantities) =>
        (quantities ?? new Dictionary<string, string>()).ToDictionary(
            quantity => quantity.Key,
            quantity => ResourceQuantity.ToDouble(quantity.Value),
            StringComparer.Ordinal);

    /// <summary>A node; one that does not say what it has takes everything.</summary>
    private sealed class Place(Node node, Dictionary<string, double> free)
    {
        public Node Node => node;

        public Dictionary<string, double> Free { get; set; } = free;

        public void Take(Dictionary<string, double> requests)
        {
            foreach (var (name, amount) in requests)
            {
                Free[name] = Free.GetValueOrDefault(name) - amount;
            }
        }

        public bool Takes(PlacedPod pod, Dictionary<string, double> requests) =>
            (Node.Status?.Allocatable is null
                || requests.All(request => request.Value == 0 || Free.GetValueOrDefault(request.Key) >= request.Value))
            && pod.Spec?.NodeSelector?.All(wanted => Node.Metadata.Labels?.GetValueOrDefault(wanted.Key) == wanted.Value) != false
            && (Node.Spec?.Taints ?? [])
                .Where(taint => taint.Effect != "PreferNoSchedule")
                .All(taint => pod.Spec?.Tolerations?.Any(toleration => toleration.Covers(taint)) == true);
    }
}
