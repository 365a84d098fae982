using System.Globalization;
using Daytwo.Cloud.Placement;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Operator.NodePools.Clouds;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>All pools of a cluster, as the question where waiting pods can run.</summary>
internal static class PoolPlacement
{
    private const double Gibibyte = 1 << 30;

    public static PlacementRequest Request(PoolSeen seen, DateTimeOffset wall)
    {
        var pools = seen.Pools.Where(pool => seen.Subnets.ContainsKey(pool.Metadata.Name)).Select(pool => Pool(seen, pool, wall)).ToArray();
        var claims = seen.Claims.ToDictionary(claim => claim.Metadata.Name, StringComparer.Ordinal);
        var (storage, nominated, stuck) = (seen.Load.Storage, Nominated(seen), StuckPods.Known(seen));
        var waiting = seen.Waiting.Where(IsWanted).Except(nominated).Where(pod => !stuck.Contains(pod.Metadata.Uid));
        return new PlacementRequest
        {
            Waiting = [.. waiting.Where(pod => storage?.ObstacleOf(pod) is null).Select(Counted)],
            Running =
            [
                .. seen.Load.Running.Select(Counted),
                .. nominated.Select(pod => Counted(pod with { Spec = pod.Spec! with { NodeName = pod.Status!.NominatedNodeName } })),
            ],
            DaemonSets = seen.Load.DaemonSets,
            Volumes = seen.Load.Volumes,
            Namespaces = seen.Load.Namespaces,
            Nodes =
            [
                .. from node in seen.Nodes
                   let counted = storage?.Counted(node) ?? node
                   select claims.GetValueOrDefault(node.Metadata.Name) is { } claim ? Settled(counted, claim, wall) : counted,
            ],
            Coming = [.. seen.Claims.Where(IsComing).Select(claim => Coming(claim, pools))],
            Pools = pools,
        };

        PlacedPod Counted(PlacedPod pod) => storage?.Counted(pod) ?? pod;
    }

    /// <summary>Pods that have a node already: the scheduler lets lower ones end there first.</summary>
    public static IReadOnlyList<PlacedPod> Nominated(PoolSeen seen)
    {
        var nodes = seen.Nodes.Select(node => node.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        return [.. seen.Waiting.Where(pod => IsWanted(pod) && nodes.Contains(pod.Status?.NominatedNodeName ?? ""))];
    }

    /// <summary>Pods that wait for something else than a machine, each with what it is.</summary>
    public static IReadOnlyList<HomelessPod> Held(PoolSeen seen)
    {
        var stuck = seen.Pools.SelectMany(pool => pool.Status.StuckPods ?? []).ToLookup(pod => pod.Uid, StringComparer.Ordinal);
        return
        [
            .. from pod in seen.Waiting.Where(IsWanted)
               let reason = seen.Load.Storage?.ObstacleOf(pod) ?? stuck[pod.Metadata.Uid].FirstOrDefault()?.Message
               where reason is not null
               select new HomelessPod(pod, [reason]),
        ];
    }

    /// <summary>A new Node as it will be when everything on it runs: it may lack its GPUs for minutes.</summary>
    private static Node Settled(Node node, NodeClaim claim, DateTimeOffset wall)
    {
        if (!StartupTaints.IsStarting(claim, wall))
        {
            return node;
        }

        var gpus = PoolOfferings.Read(Offering(claim), claim.Spec.Ec2).Allocatable.GetValueOrDefault(PoolOfferings.GpuResource);
        return (gpus > 0, StartupTaints.Without(node)) switch
        {
            (true, { Status.Allocatable: { } has } own) when !has.ContainsKey(PoolOfferings.GpuResource) => own with
            {
                Status = own.Status with
                {
                    Allocatable = new Dictionary<string, string>(has)
                    {
                        [PoolOfferings.GpuResource] = gpus.ToString(CultureInfo.InvariantCulture),
                    },
                },
            },
            (_, var own) => own,
        };
    }

    public static RegionPrices PricesOf(PoolSeen seen, NodePool pool) =>
        seen.Prices.GetValueOrDefault(pool.Metadata.Name, RegionPrices.Estimates);

    /// <summary>What a machine costs in an hour.</summary>
    public static decimal Price(NodeClaim claim) =>
        decimal.TryParse(Offering(claim).PricePerHour, NumberStyles.Number, CultureInfo.InvariantCulture, out var price) ? price : 0;

    /// <summary>Queues of jobs hold back their pods by gates, sometimes thousands: those need no machine yet.</summary>
    private static bool IsWanted(PlacedPod pod) =>
        pod.Metadata.DeletionTimestamp is null
        && pod.Status?.Phase is null or "Pending"
        && pod.Spec?.SchedulingGates is null or [];

    /// <summary>What a machine is, or will probably be.</summary>
    public static ClaimedOffering Offering(NodeClaim claim) => claim.Status.Attempt?.Offering ?? claim.Spec.Offerings[0];

    private static bool IsComing(NodeClaim claim) =>
        claim.Metadata.DeletionTimestamp is null && !ClaimDecisions.HasFailed(claim) && claim.Status.ReadyAt is null;

    private static ComingMachine Coming(NodeClaim claim, IReadOnlyList<Pool> pools) => new(
        claim.Metadata.Name,
        pools.FirstOrDefault(pool => pool.Name == claim.Spec.Pool) ?? new Pool(claim.Spec.Pool),
        PoolOfferings.Read(Offering(claim), claim.Spec.Ec2, claim.Spec.Kubelet))
    {
        Pods = claim.Spec.Pods ?? [],
    };

    private static Pool Pool(PoolSeen seen, NodePool pool, DateTimeOffset wall)
    {
        var (spec, claims) = (pool.Spec, seen.Claims.Where(claim => claim.Spec.Pool == pool.Metadata.Name).ToArray());
        var isClosed = spec.Paused || pool.Metadata.DeletionTimestamp is not null;
        return new Pool(pool.Metadata.Name)
        {
            Weight = spec.Weight,
            Labels = KubeletFlags.WithNodeLabels(PoolDecisions.Labels(pool), spec.Kubelet),
            Taints = [.. (spec.Taints ?? []).Where(taint => !StartupTaints.IsOne(taint))],
            Offerings = PoolOfferings.Of(pool, seen.Subnets[pool.Metadata.Name], PricesOf(seen, pool), wall),
            Room = new PoolRoom
            {
                Machines = isClosed ? 0 : Math.Max(0, spec.Max - claims.Length),
                Cpu = spec.Limits?.Cpu - claims.Sum(claim => Offering(claim).Cpu),
                Memory = (spec.Limits?.MemoryGiB * Gibibyte) - claims.Sum(claim => Offering(claim).Memory),
                PricePerHour = spec.Limits?.PricePerHour is { } limit
                    ? decimal.Parse(limit, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture) - claims.Sum(Price)
                    : null,
            },
        };
    }
}
