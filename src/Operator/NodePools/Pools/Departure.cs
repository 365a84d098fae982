using Daytwo.Cloud.Placement;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>Where the pods of a worker can go when it ends.</summary>
/// <param name="Machines">What has to start first for them; empty when other nodes have room.</param>
/// <param name="Homeless">Those that would find no place. Others that wait do not matter here.</param>
internal sealed record Departure(IReadOnlyList<PlannedMachine> Machines, IReadOnlyList<HomelessPod> Homeless)
{
    private static readonly Taint Leaving = new() { Key = "node.kubernetes.io/unschedulable", Effect = "NoSchedule" };

    /// <param name="request">Nodes and pods as they are.</param>
    /// <param name="pool">Buys the machines.</param>
    /// <param name="next">Workers that end after this one: pods that go there would have to move again.</param>
    public static Departure Of(PlacementRequest request, string worker, string pool, IReadOnlySet<string> next)
    {
        var pods = request.Running.ToLookup(pod => pod.Spec?.NodeName == worker);
        var leaving = DrainPlan.Of(pods[true], new DrainPolicy { Force = true }).Leaving;
        var plan = Placer.Plan(request with
        {
            Waiting = [.. request.Waiting, .. leaving],
            Running = [.. pods[false]],
            Nodes =
            [
                .. from node in request.Nodes
                   where node.Metadata.Name != worker
                   select next.Contains(node.Metadata.Name) ? Close(node) : node,
            ],
            Pools = [.. request.Pools.Where(one => one.Name == pool)],
        });
        var own = leaving.ToHashSet(ReferenceEqualityComparer.Instance);
        return new Departure(
            [.. plan.Machines.Where(machine => machine.Pods.Any(own.Contains))],
            [.. plan.Homeless.Where(homeless => own.Contains(homeless.Pod))]);
    }

    private static Node Close(Node node) =>
        node with { Spec = (node.Spec ?? new NodeSpec()) with { Taints = [.. node.Spec?.Taints ?? [], Leaving] } };
}
