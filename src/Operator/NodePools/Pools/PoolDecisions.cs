using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Draining;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Operator.NodePools.Routes;
using Daytwo.Operator.Scheduling;
using Daytwo.Runtime.Conditions;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>
/// Decides how many machines a pool has: enough for the pods that wait, never more than its owner allows, and none that is idle.
/// </summary>
internal sealed class PoolDecisions : IRules<PoolSeen, NodePoolStatus, PoolEffect>
{
    /// <summary>How many offerings a claim can fall back on.</summary>
    private const int Offerings = 60;

    private static readonly TimeSpan UsualJoinTimeout = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan UsualIdleTimeout = TimeSpan.FromMinutes(10);

    /// <summary>When idle nodes are looked for.</summary>
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(30);

    /// <summary>No event tells of an instance without a claim.</summary>
    private static readonly TimeSpan LeftoverRound = TimeSpan.FromMinutes(5);

    public static Decision<NodePoolStatus, PoolEffect> Decide(PoolSeen seen, DateTimeOffset wall)
    {
        var (pool, spec) = (seen.Pool, seen.Pool.Spec);
        var own = seen.Claims.Where(claim => claim.Spec.Pool == pool.Metadata.Name).ToArray();
        var wanted = own.Where(claim => claim.Metadata.DeletionTimestamp is null).ToArray();
        // What EC2 refused may be right by now.
        var corrected = wanted.Where(claim => IsCorrected(claim, pool)).ToArray();
        var failed = wanted.Where(ClaimDecisions.HasFailed).Union(corrected).ToArray();
        var working = wanted.Except(failed).ToArray();
        var status = pool.Status with
        {
            ObservedGeneration = pool.Metadata.Generation,
            Workers = working.Length,
            Ready = working.Count(ClaimDecisions.IsReady),
            PricePerHour = Price(own).ToString("0.00##", CultureInfo.InvariantCulture),
            SoldOut = SoldOut(pool, own.Where(claim => !IsCorrected(claim, pool)), wall),
            StuckPods = StuckPods.Of(seen, wall),
            Failures = Failures(pool, failed, wall),
        };
        if (pool.Metadata.DeletionTimestamp is not null)
        {
            return new Decision<NodePoolStatus, PoolEffect>(status, null, null, []);
        }

        var conditions = new ConditionList(pool.Status.Conditions, pool.Metadata.Generation, wall);
        if (seen.Hold is { } hold)
        {
            conditions.False(ConditionTypes.Ready, "Restored", hold).Remove(ConditionTypes.Reconciling).Remove(ConditionTypes.Stalled);
            var held = pool.Status with { Conditions = conditions.ToList() };
            return new Decision<NodePoolStatus, PoolEffect>(held, null, wall + Hosts.RestoreHold.PollInterval, []);
        }

        pool = pool with { Status = status };
        seen = seen with { Pool = pool, Pools = [.. seen.Pools.Where(other => other.Metadata.Name != pool.Metadata.Name), pool] };
        var routes = RouteStep.Of(seen, wall);
        var growth = PoolGrowth.Of(seen with { Obstacle = seen.Obstacle ?? routes.Obstacle }, own, working, wall);
        var idle = spec.Paused || growth.Machines.Count > 0 || growth.Replacement.IsUnderWay ? [] : Idle(seen, working, wall);
        var leftovers = PoolLeftovers.Of(seen);
        PoolEffect[] effects =
        [
            .. failed.Select(claim => new PoolEffect.Release(claim)),
            .. leftovers.ToEnd.Select(instance => new PoolEffect.End(instance.Id)),
            .. routes.Change is { } change ? [new PoolEffect.ChangeRoutes(change)] : Array.Empty<PoolEffect>(),
            .. Claims(seen, growth.Machines, wall),
            .. idle.Append(growth.Replacement.Old).OfType<NodeClaim>().Select(claim => new PoolEffect.Release(claim)),
        ];
        Notice[] events =
        [
            .. leftovers.ToEnd.Select(instance => Notice.Warning("LeftoverEnded", "Terminate", $"Instance {instance.Id} belonged to no NodeClaim")),
            .. idle.Select(claim => Notice.Normal("WorkerIdle", "Terminate", $"{claim.Metadata.Name} has had no pods for {IdleTimeout(pool).TotalMinutes:0.#} minutes")),
            .. growth.Replacement is { Old.Metadata.Name: var old, Why: var why }
                ? [Notice.Normal(why.Reason, "Terminate", $"{old} {why.Message}")]
                : Array.Empty<Notice>(),
        ];
        conditions.Set(
            ConditionTypes.Ready, growth.Obstacle is null ? ConditionStatus.True : ConditionStatus.False,
            growth.Obstacle?.Reason ?? "Sufficient", (growth.Obstacle?.Message ?? Message(working.Length + growth.Machines.Count - (status.Ready ?? 0))) + Estimated(seen));
        status = status with
        {
            Recent = RecentWorkers.Of(status.Recent, own,
            [
                .. failed.Select(claim => (claim, FailureOf(claim) ?? "spec.ec2 was changed")),
                .. idle.Select(claim => (claim, "it had no pods")),
                .. growth.Replacement.Old is { } replaced ? [(replaced, $"it {growth.Replacement.Why.Message}")] : Array.Empty<(NodeClaim, string)>(),
            ], wall),
        };
        SetProgress(conditions, pool, growth.Obstacle?.Reason, seen.LacksSecret);
        if (leftovers.Objection is { } kept)
        {
            conditions.True(ConditionTypes.Degraded, LocalData.Reason, kept);
        }
        else if (WindowState.Of(spec.Window, wall).Problem is { } badWindow)
        {
            conditions.True(ConditionTypes.Degraded, WindowState.NeverOpens, badWindow);
        }
        else if (PoolConcerns.Of(seen) is { } concern)
        {
            conditions.True(ConditionTypes.Degraded, concern.Reason, concern.Message);
        }
        else
        {
            conditions.Remove(ConditionTypes.Degraded);
        }

        var wakeAt = Moments.Earliest(wall + (working.Length > spec.Min ? Round : LeftoverRound), growth.WakeAt);
        return new Decision<NodePoolStatus, PoolEffect>(
            status with { Conditions = conditions.ToList() },
            effects switch { [] => null, [var only] => only, _ => new PoolEffect.Several(effects) },
            Moments.Earliest(wakeAt, routes.WakeAt),
            events);
    }

    /// <summary>Lets Helm and Flux wait for spec.min workers, and give up where no retry helps.</summary>
    private static void SetProgress(ConditionList conditions, NodePool pool, string? obstacle, bool lacksSecret)
    {
        if (obstacle is null && pool.Status.Ready < pool.Spec.Min)
        {
            conditions.True(ConditionTypes.Reconciling, "WorkersStart", "Fewer than spec.min workers are Ready yet");
        }
        else
        {
            conditions.Remove(ConditionTypes.Reconciling);
        }

        var needsSecret = lacksSecret && obstacle == "CloudUnavailable";
        conditions.StalledIf(needsSecret || obstacle is "NoOffering" or "ClusterUnknown" or "ProgramMissing" or "PodRangesUsedUp");
    }

    /// <summary>Whether the pool would ask EC2 for something else now than a claim without an instance does.</summary>
    private static bool IsCorrected(NodeClaim claim, NodePool pool) =>
        claim.Status is { InstanceID: null, ReadyAt: null } && !JsonEquality.Of(claim.Spec.Ec2, pool.Spec.Ec2, CrdsJson.Default.Ec2Spec);

    /// <summary>Whether the status is about the spec as it is.</summary>
    internal static bool IsCurrent(NodePool pool) =>
        (pool.Status.ObservedGeneration ?? pool.Metadata.Generation) == pool.Metadata.Generation;

    private static IEnumerable<PoolEffect> Claims(PoolSeen seen, IReadOnlyList<WantedMachine> machines, DateTimeOffset wall)
    {
        if (machines.Count == 0)
        {
            return []; // also while the cloud is away, and its subnets are unknown
        }

        var pool = seen.Pool;
        var subnets = seen.Subnets[pool.Metadata.Name];
        return machines.Select((machine, index) => new PoolEffect.Claim(
            Name(pool, wall, index),
            SpecOf(pool) with
            {
                Offerings = [.. machine.Offerings.Take(Offerings).Select(offering => PoolOfferings.Claimed(offering, subnets))],
                Pods = machine.Pods.Count == 0 ? null : [.. machine.Pods.Take(NodeClaimSpec.MostPods)],
                PodRange = seen.FreeRanges?[index],
            }));
    }

    /// <summary>How long a worker may have nothing to do.</summary>
    internal static TimeSpan IdleTimeout(NodePool pool) => pool.Spec.IdleTimeout ?? UsualIdleTimeout;

    /// <summary>What all workers have that the pool starts now.</summary>
    internal static NodeClaimSpec SpecOf(NodePool pool) => new()
    {
        Pool = pool.Metadata.Name,
        Ec2 = pool.Spec.Ec2,
        Labels = Labels(pool),
        Taints = pool.Spec.Taints,
        Kubelet = pool.Spec.Kubelet,
        DeleteLocalData = pool.Spec.Drain?.DeleteLocalData,
        JoinTimeout = pool.Spec.JoinTimeout ?? UsualJoinTimeout,
    };

    /// <summary>Labels that all nodes of a pool have.</summary>
    internal static IReadOnlyDictionary<string, string> Labels(NodePool pool) =>
        new Dictionary<string, string>(pool.Spec.Labels ?? new Dictionary<string, string>())
        {
            [PoolOfferings.PoolLabel] = pool.Metadata.Name,
        };

    /// <summary>The name of a host: at most 63 characters, without dots.</summary>
    private static string Name(NodePool pool, DateTimeOffset wall, int index)
    {
        const string letters = "bcdfghjklmnpqrstvwxz2456789";
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{pool.Metadata.Uid}/{wall.UtcTicks}/{index}"));
        var name = pool.Metadata.Name.Replace('.', '-');
        return $"{name[..Math.Min(name.Length, 50)]}-{string.Concat(hash.Take(6).Select(value => letters[value % letters.Length]))}";
    }

    /// <summary>Those beyond the minimum that have had no pods for long, and have no local volume.</summary>
    private static NodeClaim[] Idle(PoolSeen seen, NodeClaim[] working, DateTimeOffset wall) =>
    [
        .. working
            .Where(claim => ClaimDecisions.IsReady(claim)
                && seen.IdleSince.TryGetValue(claim.Metadata.Name, out var since)
                && since + IdleTimeout(seen.Pool) <= wall
                && !seen.Nodes.Any(node => node.Metadata.Name == claim.Metadata.Name && Protection.IsKept(node))
                && !Protection.HasLocalData(seen, claim.Metadata.Name))
            .OrderBy(claim => claim.Metadata.Name, StringComparer.Ordinal)
            .Take(Math.Max(0, working.Length - seen.Pool.Spec.Min)),
    ];

    private static string Message(int starting) => starting switch
    {
        0 => "No pod waits for a worker of this pool",
        1 => "1 worker starts",
        _ => $"{starting} workers start",
    };

    /// <summary>A limit in dollars holds only as well as prices are known.</summary>
    private static string Estimated(PoolSeen seen) =>
        seen.Pool.Spec.Limits?.PricePerHour is not null && PoolPlacement.PricesOf(seen, seen.Pool).Fault is { } fault
            ? $". limits.pricePerHour counts estimated prices: {fault}"
            : "";

    private static decimal Price(IEnumerable<NodeClaim> claims) => claims.Sum(PoolPlacement.Price);

    private static SoldOutOffering[]? SoldOut(NodePool pool, IEnumerable<NodeClaim> claims, DateTimeOffset wall)
    {
        SoldOutOffering[] all =
        [
            .. (IsCurrent(pool) ? pool.Status.SoldOut ?? [] : []).Concat(claims.SelectMany(claim => claim.Status.SoldOut ?? []))
                .Where(none => none.Until > wall)
                .GroupBy(none => (none.Type, none.Zone, none.Capacity))
                .Select(same => same.MaxBy(none => none.Until)!)
                .Take(100),
        ];
        return all.Length == 0 ? null : all;
    }

    private static string? FailureOf(NodeClaim claim) =>
        claim.Status.Conditions?.FirstOrDefault(condition => condition.Type == ConditionTypes.Failed)?.Message;

    private static FailedWorker[]? Failures(NodePool pool, IEnumerable<NodeClaim> failed, DateTimeOffset wall)
    {
        var known = pool.Status.Failures ?? [];
        FailedWorker[] all =
        [
            .. known,
            // Without an instance nothing was wrong with the machine.
            .. from claim in failed
               where claim.Status.InstanceID is not null && known.All(earlier => earlier.Name != claim.Metadata.Name)
               select new FailedWorker
               {
                   Name = claim.Metadata.Name,
                   At = ApiTime.Of(wall),
                   Message = FailureOf(claim),
                   Console = claim.Status.Console,
                   Joined = claim.Status.ReadyAt is null ? null : true,
               },
        ];
        return all.Length == 0 ? null : all[^Math.Min(all.Length, FailedWorker.Most)..];
    }
}
