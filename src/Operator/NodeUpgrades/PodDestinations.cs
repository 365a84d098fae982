using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Hosts;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Which Nodes are there for pods at all. Installers often make control plane machines Nodes, and cordon or taint them.</summary>
public static class PodDestinations
{
    private static readonly string[] ControlPlaneTaints =
    [
        "node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/controlplane", "node-role.kubernetes.io/master",
        "node-role.kubernetes.io/etcd", "CriticalAddonsOnly",
    ];

    /// <summary>Whether ordinary pods may be scheduled there, once it is Ready and has room.</summary>
    public static bool IsOpen(Node node) => Admits(node, []);

    /// <summary>
    /// The Node whose cordon by Daytwo leaves a worker's pods nowhere to go; null if another Node is open, or none will open by itself.
    /// Such a cordon passes, so it does not make a cluster of one worker, whose pods would stay.
    /// </summary>
    public static Node? Awaited(string worker, IReadOnlyList<Node> nodes)
    {
        var others = nodes.Where(node => node.Metadata.Name != worker).ToArray();
        return others.Any(IsOpen) ? null : others.FirstOrDefault(node => IsCordonedByDaytwo(node) && Tolerates(node, []));
    }

    /// <summary>The pods of a worker that another Node admits. The rest stay: evicted, they would only wait, the operator's too.</summary>
    public static IReadOnlyList<PlacedPod> Movable(string worker, IEnumerable<PlacedPod> pods, IReadOnlyList<Node> nodes) =>
        [.. pods.Where(pod => nodes.Any(node => node.Metadata.Name != worker
            && HasRoleFor(node, pod) && WillAdmit(node, pod.Spec?.Tolerations ?? [])))];

    /// <summary>A pod may select the Nodes of the control plane, or those of the operator, and there may be only one.</summary>
    private static bool HasRoleFor(Node node, PlacedPod pod) => new[] { OperatorPlacement.ControlPlaneLabel, OperatorPlacement.OwnLabel }
        .All(label => pod.Spec?.NodeSelector?.ContainsKey(label) != true || node.Metadata.Labels?.ContainsKey(label) == true);

    private static bool IsCordonedByDaytwo(Node node) =>
        RebootMark.IsCordoned(node)
        || (node.Spec?.Unschedulable == true && node.Metadata.Annotations?.ContainsKey(Kinds.UpgradeAnnotation) == true);

    private static bool Admits(Node node, IReadOnlyList<Toleration> tolerations) =>
        node.Spec?.Unschedulable != true && Tolerates(node, tolerations);

    /// <summary>Pods wait for a Node that reboots, so that their budgets hold.</summary>
    private static bool WillAdmit(Node node, IReadOnlyList<Toleration> tolerations) =>
        Admits(node, tolerations) || (RebootMark.IsCordoned(node) && Tolerates(node, tolerations));

    private static bool Tolerates(Node node, IReadOnlyList<Toleration> tolerations) =>
        (node.Spec?.Taints ?? [])
            .Where(taint => taint.Effect != "PreferNoSchedule" && ControlPlaneTaints.Contains(taint.Key))
            .All(taint => tolerations.Any(toleration => toleration.Covers(taint)));
}
