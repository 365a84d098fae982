using Daytwo.Cloud.Placement;
using Daytwo.Crds;
using Daytwo.Crds.Pools;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodePools.Claims;
using Daytwo.Operator.Scheduling;
using Daytwo.Runtime.Rules;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>
/// Replaces workers that are too old, or not as their pool wants new ones: one after the other, and a busy one only when newer ones are
/// Ready and have room for its pods. So an image that does not work costs no pod its node.
/// </summary>
internal static class PoolRenewal
{
    /// <param name="request">Nodes and pods as they are.</param>
    /// <param name="working">The workers that stay otherwise.</param>
    /// <param name="isGrowing">Whether new ones start anyway.</param>
    public static Replacement Next(
        PoolSeen seen, PlacementRequest request, IReadOnlyList<NodeClaim> working, bool isGrowing, DateTimeOffset wall)
    {
        var pool = seen.Pool;
        var outdated = working.Where(claim => ClaimDecisions.IsReady(claim) && IsDue(claim, seen, wall)).ToArray();
        if (outdated.Length == 0)
        {
            var expiries = working.Select(claim => claim.Metadata.CreationTimestamp + pool.Spec.ExpireAfter);
            return Replacement.None with { WakeAt = expiries.Min() };
        }

        var window = WindowState.Of(pool.Spec.Window, wall);
        if (!window.IsOpen)
        {
            return Replacement.None with { WakeAt = window.ChangesAt };
        }

        var underWay = Replacement.None with { IsUnderWay = true };
        // Until the pods of the last one have moved, the new one only seems to be free.
        if (isGrowing
            || working.Any(claim => claim.Status.ReadyAt is null || IsStarting(claim))
            || seen.Claims.Any(claim => claim.Spec.Pool == pool.Metadata.Name && ClaimEnd.IsDraining(claim)))
        {
            return underWay;
        }

        // Those without pods first, which nobody misses.
        var order = outdated.OrderByDescending(IsIdle).ThenBy(claim => claim.Metadata.CreationTimestamp).ToArray();
        if (order.FirstOrDefault(claim => Protection.Of(seen, claim.Metadata.Name) is null) is not { } old)
        {
            var kept = order[0].Metadata.Name;
            return Replacement.None with
            {
                Obstacle = ("WorkerKept", $"{kept} is to be replaced, but {Protection.Of(seen, kept)}"),
                // Local data may stay for months, and the pool must still give back its other workers.
                IsUnderWay = !outdated.All(claim => Protection.HasLocalData(seen, claim.Metadata.Name)),
            };
        }

        var names = outdated.Select(claim => claim.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        var departure = IsIdle(old) ? new Departure([], []) : Departure.Of(request, old.Metadata.Name, pool.Metadata.Name, names);
        return departure switch
        {
            { Homeless: [var pod, ..] } => underWay with
            {
                Obstacle = ("NoReplacement", $"{old.Metadata.Name} is to be replaced, but one of its pods fits nowhere else: {string.Join("; ", pod.Reasons)}"),
            },
            { Machines: [] } => underWay with { Old = old, Why = ("WorkerOutdated", "is replaced") },
            _ => underWay with { Machines = [.. departure.Machines.Select(machine => machine.Offerings)] },
        };

        bool IsStarting(NodeClaim claim) =>
            seen.Nodes.Any(node => node.Metadata.Name == claim.Metadata.Name && StartupTaints.Keep(node, claim, wall));

        bool IsIdle(NodeClaim claim) => seen.IdleSince.ContainsKey(claim.Metadata.Name);
    }

    public static bool IsDue(NodeClaim claim, PoolSeen seen, DateTimeOffset wall) =>
        IsOutdated(claim, seen.Pool, wall) || IsAheadOfRestore(claim, seen);

    /// <summary>Whether the pool would not start the worker like this now.</summary>
    public static bool IsOutdated(NodeClaim claim, NodePool pool, DateTimeOffset wall) =>
        claim.Metadata.CreationTimestamp + pool.Spec.ExpireAfter <= wall
        || !JsonEquality.Of(Machine(claim.Spec), Machine(PoolDecisions.SpecOf(pool)), CrdsJson.Default.NodeClaimSpec);

    /// <summary>A restore can take the apiservers back a minor release, and no kubelet may be newer than they are.</summary>
    /// <remarks>Only workers from before it count, so that a kubelet that names a wrong release is not replaced for ever.</remarks>
    private static bool IsAheadOfRestore(NodeClaim claim, PoolSeen seen)
    {
        if (!seen.RestoredControllers.Any(host => host.Status.RestoreEpoch > claim.Metadata.CreationTimestamp?.ToUnixTimeSeconds()))
        {
            return false;
        }

        return KubeletSkew.Of(seen.Nodes.Where(node => node.Metadata.Name == claim.Metadata.Name), seen.RestoredControllers).Any();
    }

    /// <summary>What cannot be changed on a worker that runs, in one spelling: order and defaults make no difference.</summary>
    private static NodeClaimSpec Machine(NodeClaimSpec spec) => new()
    {
        Labels = new SortedDictionary<string, string>(spec.Labels?.ToDictionary() ?? [], StringComparer.Ordinal),
        Taints =
        [
            .. (spec.Taints ?? []).Select(taint => taint with { Value = taint.Value ?? "" })
                .OrderBy(taint => $"{taint.Key}={taint.Value}:{taint.Effect}", StringComparer.Ordinal),
        ],
        Kubelet = KubeletFlags.Sorted(spec.Kubelet),
        Ec2 = new Ec2Spec
        {
            Image = spec.Ec2.Image,
            SecurityGroups = [.. (spec.Ec2.SecurityGroups ?? []).Distinct().Order(StringComparer.Ordinal)],
            InstanceProfile = spec.Ec2.InstanceProfile,
            MetadataHops = spec.Ec2.MetadataHops ?? 1,
            RootVolume = spec.Ec2.RootVolume,
            Setup = spec.Ec2.Setup,
        },
    };
}
