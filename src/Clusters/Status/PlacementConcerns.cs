using Daytwo.Crds;
using Daytwo.Operator;

namespace Daytwo.Status;

/// <summary>Says that root on a worker could take the operator's token.</summary>
internal static class PlacementConcerns
{
    public const string Reason = "OnWorkers";

    private const string Risk = "The operator may run on ordinary workers, and root there could take its token and control the cluster";

    /// <summary>The cluster has better Nodes. A field that is added this way stays, whichever tool upgrades the operator.</summary>
    public static Concern? Of(ClusterObjects seen)
    {
        var placement = OperatorPlacement.Decide(present: null, seen.Nodes.Items);
        if (!IsOpen(seen) || placement.NodeSelector?.Single() is not (var label, var value))
        {
            return null;
        }

        var replicas = placement.IsOnOneNode ? "\"replicas\":1," : "";
        var patch = $"{{\"spec\":{{{replicas}\"template\":{{\"spec\":{{\"nodeSelector\":{{\"{label}\":\"{value}\"}}}}}}}}}}";
        var command = $"kubectl -n {Kinds.SecretsNamespace} patch deployment {Kinds.OperatorName} -p '{patch}'";
        return About($"{Risk}. This moves it to the Nodes with the label {label}, which need its image", command);
    }

    /// <summary>No concern: without Nodes of the control plane only more machines help, and a small cluster would never be well.</summary>
    public static Concern? Notice(ClusterObjects seen) => IsOpen(seen) && OperatorPlacement.Best(seen.Nodes.Items) is null
        ? About(
            $"{Risk}. If you can spare two nodes, label and taint them for it:",
            $"kubectl label node NODE NODE {OperatorPlacement.OwnLabel}=operator && kubectl taint node NODE NODE "
            + $"{OperatorPlacement.ControlPlaneLabel}=:NoSchedule")
        : null;

    private static bool IsOpen(ClusterObjects seen) =>
        seen.Deployments.Items is [{ Spec.Template.Spec: { } pod }] && OperatorPlacement.IsOpenToWorkers(pod, seen.Nodes.Items);

    private static Concern About(string finding, string command) =>
        new(OperatorState.Kind, OperatorState.Name, finding, command) { Reason = Reason };
}
