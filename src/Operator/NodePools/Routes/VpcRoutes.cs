using System.Collections.Concurrent;
using System.Net;
using Daytwo.AgentApi.Joining;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodePools.Routes;

/// <summary>Reads and changes the route tables that pools name.</summary>
internal sealed class VpcRoutes(CloudConnections clouds, TimeProvider time)
{
    /// <summary>A pool is looked at whenever a pod changes; EC2 is asked less often.</summary>
    private static readonly TimeSpan Age = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<string, Known> _pools = new(StringComparer.Ordinal);

    /// <returns>Null when the pool names no route tables.</returns>
    /// <exception cref="CloudException">EC2 refused or did not answer.</exception>
    public async Task<RoutesSeen?> Read(NodePool pool, RecordedCluster cluster, string networkId, CancellationToken ct)
    {
        if (pool.Spec.Ec2.RouteTables is not { } tables)
        {
            return null;
        }

        var known = _pools.TryGetValue(pool.Metadata.Name, out var last) && last.Generation == pool.Metadata.Generation ? last : null;
        if (known?.ReadAt is { } readAt && time.GetElapsedTime(readAt) < Age)
        {
            return known.Seen;
        }

        var routes = (await clouds.Get(pool.Spec.Ec2, ct)).Routes;
        var present = await routes.InTables(tables, ct);
        var instances = await routes.InstancesAt(networkId, [.. cluster.Workers.Select(worker => worker.Address)], ct);
        var workers = cluster.Workers.Where(worker => instances.ContainsKey(worker.Address))
            .ToDictionary(worker => worker.Name, worker => instances[worker.Address]);
        var refusal = known?.Seen.Refusal;
        var seen = new RoutesSeen(IPNetwork.Parse(cluster.Network.Pods), tables, present, workers)
        {
            Refusal = refusal?.Routes == present.Count(route => route.Table == refusal?.Table) ? refusal : null,
        };
        _pools[pool.Metadata.Name] = new Known(pool.Metadata.Generation, time.GetTimestamp(), seen);
        return seen;
    }

    public void Forget(string pool) => _pools.TryRemove(pool, out _);

    /// <summary>A route that is refused does not hold up the others.</summary>
    public Task<StepOutcome> Change(NodePool pool, RoutesSeen seen, RoutePlan plan, CancellationToken ct) =>
        clouds.Do(pool.Spec.Ec2, async cloud =>
        {
            _pools[pool.Metadata.Name] = new Known(pool.Metadata.Generation, null, seen);
            foreach (var route in plan.Remove.Concat(plan.Add))
            {
                try
                {
                    await (route.IsBlackhole ? cloud.Routes.Remove(route, ct) : cloud.Routes.Add(route, ct));
                }
                catch (CloudException e) when (e.Code is not null)
                {
                    var count = (await cloud.Routes.InTables([route.Table], ct)).Count;
                    var refusal = new RouteRefusal(e.Message, e.Code == ICloudRoutes.TableFull, route.Table, count, time.GetUtcNow());
                    _pools[pool.Metadata.Name] = new Known(pool.Metadata.Generation, null, seen with { Refusal = refusal });
                }
            }
        }, ct);

    /// <summary>Whether every table of a worker leads to its pods.</summary>
    public async Task<bool> Reach(NodeClaim claim, CancellationToken ct) =>
        claim.Spec is not { Ec2.RouteTables: { } tables, PodRange: not null }
        || (await Of(claim, ct)).Count(route => route.InstanceId == claim.Status.InstanceID) == tables.Count;

    /// <summary>Removes the routes of a worker whose instance is terminated. Its pool may be gone already.</summary>
    public async Task<StepOutcome> Remove(NodeClaim claim, CancellationToken ct) =>
        claim is not { Spec: { Ec2.RouteTables: not null, PodRange: not null }, Status.InstanceID: { } instance }
            ? StepOutcome.Ok
            : await clouds.Do(claim.Spec.Ec2, async cloud =>
            {
                var routes = await Of(claim, ct);
                foreach (var route in routes.Where(one => one.InstanceId == instance || one is { IsBlackhole: true, InstanceId: null }))
                {
                    await cloud.Routes.Remove(route, ct);
                }
            }, ct);

    private async Task<IEnumerable<CloudRoute>> Of(NodeClaim claim, CancellationToken ct)
    {
        try
        {
            var routes = await (await clouds.Get(claim.Spec.Ec2, ct)).Routes.InTables(claim.Spec.Ec2.RouteTables!, ct);
            return routes.Where(route => route.Range.ToString() == claim.Spec.PodRange);
        }
        catch (CloudException e) when (e.Code == "InvalidRouteTableID.NotFound")
        {
            return []; // a deleted table must not keep the claim for ever
        }
    }

    /// <param name="ReadAt">Null after a change.</param>
    private sealed record Known(long? Generation, long? ReadAt, RoutesSeen Seen);
}
