using System.Net;
using Daytwo.AgentApi.Routes;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.NodePools.Routes;

/// <summary>What to change in the VPC's route tables, so that they lead to the pods of every worker.</summary>
/// <remarks>
/// Guarantees: routes lead only to instances of NodeClaims and of workers in the cluster's description, and only for parts of the pod
/// network. A route is removed only when it is for such a part and its target is gone.
/// </remarks>
/// <param name="Conflict">A route of somebody else that is in the way; null when there is none.</param>
internal sealed record RoutePlan(IReadOnlyList<CloudRoute> Remove, IReadOnlyList<CloudRoute> Add, string? Conflict)
{
    public static RoutePlan Of(RoutesSeen seen, IReadOnlyList<NodeClaim> claims, IReadOnlyList<Node> nodes)
    {
        var wanted = Workers(seen, claims, nodes)
            .SelectMany(worker => seen.Tables.Select(table => new CloudRoute(table, worker.Range, worker.Instance)))
            .ToArray();
        var dead = seen.ForPods.Where(route => route is { IsBlackhole: true, InstanceId: null }).ToArray();
        var kept = seen.ForPods.Except(dead).ToLookup(route => (route.Table, route.Range));
        var foreign = wanted.FirstOrDefault(route => kept[(route.Table, route.Range)].Any(other => other.InstanceId != route.InstanceId));
        return new RoutePlan(
            dead,
            [.. wanted.Where(route => !kept.Contains((route.Table, route.Range)))],
            foreign is null ? null : $"{foreign.Table} has a route for {foreign.Range} that does not lead to {foreign.InstanceId}: remove it");
    }

    /// <summary>A kubelet writes its Node, so its range counts only while nobody else has a part of it.</summary>
    private static IEnumerable<(IPNetwork Range, string Instance)> Workers(
        RoutesSeen seen, IReadOnlyList<NodeClaim> claims, IReadOnlyList<Node> nodes)
    {
        var registered = nodes.Select(node => node.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        // EC2 takes routes to running instances only, and one that has registered its Node runs.
        var pooled = Parts(claims.Select(claim => (
            claim.Spec.PodRange,
            claim.Metadata.DeletionTimestamp is null && registered.Contains(claim.Metadata.Name) ? claim.Status.InstanceID : null)));
        var described = Parts(nodes.Where(node => seen.Instances.ContainsKey(node.Metadata.Name))
            .Select(node => (node.Spec?.PodCidr, (string?)seen.Instances[node.Metadata.Name])));
        return pooled
            .Concat(described.Where(worker => pooled.Concat(described).Count(other => other.Range.Overlaps(worker.Range)) == 1))
            .Where(worker => worker.Instance is not null)
            .Select(worker => (worker.Range, worker.Instance!));

        (IPNetwork Range, string? Instance)[] Parts(IEnumerable<(string? Range, string? Instance)> workers) =>
        [
            .. from worker in workers
               let range = Ipv4Text.Range(worker.Range)
               where range?.IsPartOf(seen.Pods) == true
               select (range!.Value, worker.Instance),
        ];
    }
}

/// <summary>The route tables of a pool.</summary>
/// <param name="Pods">The pod network.</param>
/// <param name="Present">All their routes.</param>
/// <param name="Instances">The instances of the workers in the cluster's description, by their names.</param>
internal sealed record RoutesSeen(
    IPNetwork Pods, IReadOnlyList<string> Tables, IReadOnlyList<CloudRoute> Present, IReadOnlyDictionary<string, string> Instances)
{
    /// <summary>EC2's last refusal, while its cause may still be there.</summary>
    public RouteRefusal? Refusal { get; init; }

    public IEnumerable<CloudRoute> ForPods => Present.Where(route => route.Range.IsPartOf(Pods));
}

/// <param name="Routes">How many routes the table had.</param>
internal sealed record RouteRefusal(string Message, bool IsFull, string Table, int Routes, DateTimeOffset At);
