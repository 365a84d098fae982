using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>
/// Taints that keep pods away until the network or a disk driver runs on a new worker, and that these remove themselves: pods that wait
/// for one need no other worker.
/// </summary>
internal static class StartupTaints
{
    /// <summary>As in <c>node.cilium.io/agent-not-ready</c> and <c>ebs.csi.aws.com/agent-not-ready</c>.</summary>
    private const string Name = "/agent-not-ready";

    /// <summary>Kubernetes itself removes them as soon as a Node works.</summary>
    private static readonly string[] Passing =
    [
        "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable", "node.kubernetes.io/network-unavailable",
        "node.cloudprovider.kubernetes.io/uninitialized",
    ];

    /// <summary>The names that other autoscalers use for startup taints.</summary>
    private static readonly string[] Prefixes =
        ["startup-taint.cluster-autoscaler.kubernetes.io/", "ignore-taint.cluster-autoscaler.kubernetes.io/"];

    /// <summary>Whether a worker has one, and joined so lately that it will go. One that stays longer is a taint like any other.</summary>
    public static bool Keep(Node node, NodeClaim claim, DateTimeOffset wall) =>
        IsStarting(claim, wall) && node.Spec?.Taints?.Any(IsOne) == true;

    /// <summary>Whether a worker joined so lately that not everything on it may run.</summary>
    public static bool IsStarting(NodeClaim claim, DateTimeOffset wall) => claim.Status.ReadyAt + claim.Spec.JoinTimeout > wall;

    /// <summary>The Node as it will be without them.</summary>
    public static Node Without(Node node) => node.Spec?.Taints?.Any(IsOne) == true
        ? node with { Spec = node.Spec with { Taints = [.. node.Spec.Taints.Where(taint => !IsOne(taint))] } }
        : node;

    public static bool IsOne(Taint taint) =>
        taint.Key is { } key
        && (key.EndsWith(Name, StringComparison.Ordinal)
            || Passing.Contains(key)
            || Prefixes.Any(prefix => key.StartsWith(prefix, StringComparison.Ordinal)));
}
