using System.Text.Json.Nodes;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Joining;
using Daytwo.Cloud;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Crds.Writes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Operator.NodePools.Clouds;
using Daytwo.Operator.NodePools.Joining;
using Daytwo.Operator.NodePools.Routes;
using Daytwo.Operator.Secrets;
using Daytwo.Runtime.Controllers;
using Daytwo.Runtime.Informers;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>Observes pools and the pods that wait, and decides on machines or ends them.</summary>
internal sealed class PoolEffects(
    KubernetesClient client,
    Informer<NodePool> pools,
    Informer<NodeClaim> claims,
    Informer<Node> nodes,
    HostReader hosts,
    ClusterPods pods,
    CloudConnections clouds,
    Fleet fleet,
    VpcRoutes routes,
    PriceWatch prices,
    PoolMetrics metrics,
    TimeProvider time)
    : IEffects<PoolSeen, NodePoolStatus, PoolEffect>
{
    private readonly StatusWriter<NodePool, NodePoolStatus> _status =
        new(client, Crds.Kinds.NodePools, CrdsJson.Default.NodePoolStatus, "daytwo-operator");

    /// <summary>How old may be what seldom changes.</summary>
    private static readonly TimeSpan LoadAge = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan SubnetsAge = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan FleetAge = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, (Ec2Spec Ec2, long At, IReadOnlyList<Subnet> Subnets)> _subnets = new(StringComparer.Ordinal);

    /// <summary>By pool.</summary>
    private readonly Dictionary<string, LoadHistory> _histories = new(StringComparer.Ordinal);

    private readonly Leftovers _leftovers = new();
    private readonly NewClaims _created = new(time);
    private (long At, PoolLoad Load)? _load;

    public async ValueTask<PoolSeen?> Observe(ReconcileContext context, CancellationToken ct)
    {
        if (pools.Store.Get(context.Key) is not { } pool)
        {
            metrics.Forget(context.Key.Name);
            routes.Forget(context.Key.Name);
            _subnets.Remove(context.Key.Name);
            _histories.Remove(context.Key.Name);
            return null;
        }

        metrics.Show(pool, pool.Status);
        claims.Store.List().Where(claim => claim.Metadata.OwnerReferences?.Any(owner => owner.Uid == pool.Metadata.Uid) == true)
            .RequireReadable();
        var all = await pods.Read(ct);
        var readable = ReadablePools(pool);
        var seen = new PoolSeen(pool, readable, _created.With(claims.Store.List()), nodes.Store.List())
        {
            Waiting = [.. all.Where(ClusterPods.Waits)],
            Prices = readable.ToDictionary(one => one.Metadata.Name, one => prices.Of(one.Spec.Ec2), StringComparer.Ordinal),
        };
        if (await hosts.Hold(ct) is { } hold)
        {
            return seen with { Hold = hold };
        }

        try
        {
            var cluster = await client.Get(ConfigMap.Resource, JoinOrder.Namespace, JoinOrder.Cluster, ct);
            if (cluster.Error is { Kind: ApiErrorKind.NotFound })
            {
                return seen with { Obstacle = ("ClusterUnknown", "the description of the cluster for new machines is missing: run 'daytwo install --spec cluster.yaml'") };
            }

            var network = cluster.Required().Data?.GetValueOrDefault(JoinOrder.Pods);
            if (network is not null && JoinObstacles.OfPodNetwork(network) is { } obstacle)
            {
                return seen with { Obstacle = ("ClusterUnknown", obstacle.Message) };
            }

            var bridged = network is null ? null : RecordedCluster.Read(cluster.Required());
            seen = seen with { PodNetwork = network, Subnets = await Subnets(pool, readable, bridged, ct) };
            if (bridged is not null && seen.Subnets[pool.Metadata.Name] is [{ NetworkId: { } vpc }, ..])
            {
                seen = seen with { Routes = await routes.Read(pool, bridged, vpc, ct) };
            }
        }
        catch (HostException e)
        {
            return seen with { Obstacle = ("ClusterUnknown", e.Message) };
        }
        catch (JoinException e)
        {
            return seen with { Obstacle = ("ProgramMissing", e.Message) };
        }
        catch (Exception e) when (e is CloudException or SecretProblemException)
        {
            return seen with { Obstacle = ("CloudUnavailable", e.Message), LacksSecret = e is SecretProblemException };
        }

        if (IsFirst(pool, seen.Pools))
        {
            seen = seen with { Leftovers = await Leftovers(pool, ct) };
        }

        seen = seen with { RestoredControllers = await hosts.RestoredControllers(ct) };
        var own = seen.Claims.Where(claim => claim.Spec.Pool == pool.Metadata.Name && ClaimDecisions.IsReady(claim)).ToArray();
        var isRenewing = own.Any(claim => PoolRenewal.IsDue(claim, seen, time.GetUtcNow()));
        if (seen.Waiting.Count == 0 && own.Length <= pool.Spec.Min && !isRenewing)
        {
            return seen;
        }

        var load = (await Load(ct)) with { Running = [.. all.Where(pod => !ClusterPods.Waits(pod))] };
        if (!_histories.TryGetValue(pool.Metadata.Name, out var history))
        {
            _histories.Add(pool.Metadata.Name, history = new LoadHistory());
        }

        history.Add(
            own.Select(claim => claim.Metadata.Name),
            seen.Nodes,
            load.Running,
            pool.Spec.UnderusedPercent ?? PoolSavings.UsualPercent,
            time.GetUtcNow());
        seen = seen with { Load = load, IdleSince = history.IdleSince, UnderusedSince = history.UnderusedSince };
        return seen with { Verdicts = await Verdicts(StuckPods.NeedingVerdict(seen, time.GetUtcNow()), ct) };
    }

    public ObjectReference Regarding(PoolSeen seen) => ObjectReference.To(Crds.Kinds.NodePools.Type, seen.Pool.Metadata);

    public bool IsCurrent(PoolSeen seen, NodePoolStatus status) =>
        JsonEquality.Of(seen.Pool.Status, status, CrdsJson.Default.NodePoolStatus);

    public ValueTask<StepOutcome> WriteStatus(ReconcileContext context, PoolSeen seen, NodePoolStatus status, CancellationToken ct)
    {
        metrics.Show(seen.Pool, status);
        return _status.Write(context, seen.Pool, status, ct);
    }

    public async ValueTask<StepOutcome> Act(ReconcileContext context, PoolSeen seen, PoolEffect effect, CancellationToken ct)
    {
        switch (effect)
        {
            case PoolEffect.Several several:
                var outcomes = await Task.WhenAll(several.Effects.Select(one => Act(context, seen, one, ct).AsTask()));
                return outcomes.FirstOrDefault(outcome => outcome.Failure is not null);
            case PoolEffect.Claim claim:
                return await Claim(context, seen.Pool, claim, ct);
            case PoolEffect.Release release:
                return await client.Delete(context, Crds.Kinds.NodeClaims.Type, release.Machine.Metadata, ct);
            case PoolEffect.ChangeRoutes change:
                return await routes.Change(seen.Pool, seen.Routes!, change.Plan, ct);
            case PoolEffect.End end:
                return await clouds.Do(seen.Pool.Spec.Ec2, cloud => cloud.Terminate(end.InstanceId, ct), ct);
            default:
                throw new InvalidOperationException($"{effect} is not an effect of pools");
        }
    }

    /// <summary>A pool that cannot be read starts no worker, so the others must not leave waiting pods to it.</summary>
    /// <param name="own">It stays in the list, although the cache may have lost it since the reconcile began.</param>
    private NodePool[] ReadablePools(NodePool own) =>
        [.. pools.Store.List().Where(pool => pool.Metadata.Unreadable is null && pool.Metadata.Name != own.Metadata.Name), own];

    /// <summary>What the scheduler says about pods. Conditions are not kept of all pods, so the few are read again.</summary>
    private async Task<IReadOnlyDictionary<string, string>> Verdicts(IReadOnlyList<PlacedPod> stuck, CancellationToken ct)
    {
        var verdicts = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var pod in stuck)
        {
            var request = new ListRequest { Namespace = pod.Metadata.Namespace, FieldSelector = $"metadata.name={pod.Metadata.Name}" };
            var found = (await client.List(DynamicObject.Resource(PlacedPod.Resource.Type), request, ct)).Required().RequireAll();
            var conditions = (found is [var one, ..] ? one.Json["status"]?["conditions"] as JsonArray : null) ?? [];
            if ((string?)conditions.FirstOrDefault(condition => (string?)condition?["type"] == "PodScheduled")?["message"] is { } verdict)
            {
                verdicts[pod.Metadata.Uid] = verdict;
            }
        }

        return verdicts;
    }

    private async Task<StepOutcome> Claim(ReconcileContext context, NodePool pool, PoolEffect.Claim claim, CancellationToken ct)
    {
        var type = Crds.Kinds.NodePools.Type;
        var write = new NodeClaimWrite
        {
            Metadata = new ObjectMetaWrite
            {
                Name = claim.Name,
                Labels = new Dictionary<string, string> { [PoolOfferings.PoolLabel] = pool.Metadata.Name },
                Finalizers = [Crds.Kinds.Finalizer],
                OwnerReferences =
                [
                    new OwnerReference
                    {
                        ApiVersion = type.ApiVersion,
                        Kind = type.Kind,
                        Name = pool.Metadata.Name,
                        Uid = pool.Metadata.Uid,
                        Controller = true,
                    },
                ],
            },
            Spec = claim.Spec,
        };
        var created = await client.Create(Crds.Kinds.NodeClaims, null, write, CrdsJson.Default.NodeClaimWrite, ct);
        if (created.Succeeded(out var made))
        {
            _created.Add(made);
        }

        return StepOutcome.Of(context.Wrote(Crds.Kinds.NodeClaims, created).Error);
    }

    /// <summary>While a zone fails, EC2 lists no instances at all. Others still start, and leftovers are found later.</summary>
    private async Task<IReadOnlyList<Instance>> Leftovers(NodePool pool, CancellationToken ct)
    {
        try
        {
            var instances = await fleet.Read(pool.Spec.Ec2, FleetAge, ct);
            return _leftovers.Find(instances, claims.Store.List(), nodes.Store.List(), time.GetUtcNow());
        }
        catch (CloudException)
        {
            return [];
        }
    }

    /// <summary>Of all pools that can start workers; this one must be able to.</summary>
    private async Task<IReadOnlyDictionary<string, IReadOnlyList<Subnet>>> Subnets(
        NodePool own, NodePool[] readable, RecordedCluster? bridged, CancellationToken ct)
    {
        var found = new Dictionary<string, IReadOnlyList<Subnet>>(StringComparer.Ordinal);
        foreach (var pool in readable)
        {
            try
            {
                WorkerPrograms.OfProcess.Require(PoolOfferings.ArchitectureOf(pool.Spec));
                found[pool.Metadata.Name] = SubnetReach.Of(pool.Spec.Ec2, await Subnets(pool.Metadata.Name, pool.Spec.Ec2, ct), bridged);
            }
            catch (Exception e)
                when (pool.Metadata.Name != own.Metadata.Name && e is CloudException or SecretProblemException or JoinException)
            {
                // Its own status says so.
            }
        }

        return found;
    }

    private async Task<IReadOnlyList<Subnet>> Subnets(string pool, Ec2Spec ec2, CancellationToken ct)
    {
        if (!_subnets.TryGetValue(pool, out var known)
            || !JsonEquality.Of(known.Ec2, ec2, CrdsJson.Default.Ec2Spec)
            || time.GetElapsedTime(known.At) > SubnetsAge)
        {
            _subnets[pool] = known = (ec2, time.GetTimestamp(), await (await clouds.Get(ec2, ct)).Subnets(ec2.Subnets, ct));
        }

        return known.Subnets;
    }

    private async Task<PoolLoad> Load(CancellationToken ct)
    {
        if (_load is not { } known || time.GetElapsedTime(known.At) > LoadAge)
        {
            var readAt = time.GetTimestamp();
            _load = known = (readAt, await PoolLoad.Read(client, ct));
        }

        return known.Load;
    }

    /// <summary>Pools with the same connection see the same leftovers; one of them is enough.</summary>
    private static bool IsFirst(NodePool pool, IEnumerable<NodePool> all) => all
        .Where(other => CloudAccount.Of(other.Spec.Ec2) == CloudAccount.Of(pool.Spec.Ec2))
        .Min(other => other.Metadata.Name) == pool.Metadata.Name;
}
