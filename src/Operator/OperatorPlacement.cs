using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator;

/// <summary>Where the operator's pods run. Root on their node can take their token, and then controls the cluster.</summary>
/// <param name="NodeSelector">Null for any node.</param>
/// <param name="IsOnOneNode">Whether only one Node may take them. The budget of a second pod would let no drain of that Node end.</param>
public sealed record OperatorPlacement(IReadOnlyDictionary<string, string>? NodeSelector, bool IsOnOneNode = false)
{
    public const string ControlPlaneLabel = "node-role.kubernetes.io/control-plane";
    public const string OwnLabel = "node-restriction.kubernetes.io/daytwo";

    /// <summary>The better one first. Under NodeRestriction, no kubelet can give its own Node one of them.</summary>
    private static readonly string[] Labels = [OwnLabel, ControlPlaneLabel];

    /// <summary>What an installation writes. A choice of the owner stays.</summary>
    /// <param name="present">Null before the first installation.</param>
    public static OperatorPlacement Decide(OperatorPod? present, IReadOnlyList<Node> nodes)
    {
        var selector = present?.NodeSelector;
        if (HasAffinity(present) || selector?.Keys.Except(Labels).Any() == true)
        {
            return new OperatorPlacement(selector);
        }

        // That its Nodes are down or cordoned just now is no reason to move to workers.
        var isKept = selector is { Count: > 0 } && nodes.Any(node => Matches(node, selector));
        if (!isKept || !selector!.ContainsKey(OwnLabel))
        {
            selector = Best(nodes) ?? (isKept ? selector : null);
        }

        return new OperatorPlacement(selector, selector is not null && nodes.Count(node => Matches(node, selector)) == 1);
    }

    /// <returns>The selector of the trusted Nodes that would take the pods now; null when there are none.</returns>
    public static IReadOnlyDictionary<string, string>? Best(IReadOnlyList<Node> nodes)
    {
        var found = from label in Labels
                    from node in nodes
                    where node.Metadata.Labels?.ContainsKey(label) == true && TakesOperator(node)
                    select new Dictionary<string, string> { [label] = node.Metadata.Labels![label] };
        return found.FirstOrDefault();
    }

    /// <summary>Whether the pods may run on every Node, and one of those is an ordinary worker.</summary>
    public static bool IsOpenToWorkers(OperatorPod pod, IReadOnlyList<Node> nodes) =>
        !HasAffinity(pod)
        && nodes.All(node => pod.NodeSelector is null || Matches(node, pod.NodeSelector))
        && nodes.Any(node => node.Metadata.Labels?.Keys.Intersect(Labels).Any() != true);

    private static bool HasAffinity(OperatorPod? pod) => pod?.Affinity?.NodeAffinity?.Required is not null;

    private static bool Matches(Node node, IReadOnlyDictionary<string, string> selector) =>
        selector.All(wanted => node.Metadata.Labels?.GetValueOrDefault(wanted.Key) == wanted.Value);

    /// <summary>The Deployment tolerates one taint, which has the name of the label.</summary>
    private static bool TakesOperator(Node node) =>
        node is { Status.Ready: true, Spec: null or { Unschedulable: not true } }
        && (node.Spec?.Taints ?? [])
            .All(taint => taint is { Effect: "PreferNoSchedule" } or { Key: ControlPlaneLabel, Effect: "NoSchedule" });
}
