using Daytwo.Crds.Pools;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Operator.NodePools.Pools;

/// <summary>
/// Pods that did not move to the machine that was started for them. One more machine would hardly help: the pool reports what the
/// scheduler says, and starts none for them until the pod, its volumes or the NodePool change.
/// </summary>
internal static class StuckPods
{
    /// <summary>For the scheduler to use a new node.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(90);

    /// <summary>The UIDs of those that the pools know.</summary>
    public static IReadOnlySet<string> Known(PoolSeen seen) =>
        seen.Pools.SelectMany(pool => pool.Status.StuckPods ?? []).Select(pod => pod.Uid).ToHashSet(StringComparer.Ordinal);

    /// <summary>Those about which the pool needs the scheduler's verdict.</summary>
    public static IReadOnlyList<PlacedPod> NeedingVerdict(PoolSeen seen, DateTimeOffset wall)
    {
        var awaiting = (seen.Pool.Status.StuckPods ?? []).Where(pod => pod.AwaitsScheduler == true).Select(pod => pod.Uid).ToHashSet();
        return [.. New(seen, wall), .. seen.Waiting.Where(pod => awaiting.Contains(pod.Metadata.Uid))];
    }

    /// <summary>Those that have just turned out to be.</summary>
    private static IReadOnlyList<PlacedPod> New(PoolSeen seen, DateTimeOffset wall)
    {
        var known = Known(seen);
        var nodes = seen.Nodes.ToDictionary(node => node.Metadata.Name, StringComparer.Ordinal);
        var tried = seen.Claims
            .Where(claim => claim.Spec.Pool == seen.Pool.Metadata.Name
                && claim.Status.ReadyAt + Timeout < wall
                && nodes.GetValueOrDefault(claim.Metadata.Name) is { } node
                && !StartupTaints.Keep(node, claim, wall))
            .SelectMany(claim => claim.Spec.Pods ?? [], (claim, pod) => (Pod: pod, Worker: claim.Metadata.Name))
            .ToLookup(one => one.Pod, one => seen.IdleSince.ContainsKey(one.Worker), StringComparer.Ordinal);
        return [.. seen.Waiting.Where(pod => !known.Contains(pod.Metadata.Uid) && IsStuck(tried[pod.Metadata.Uid])).Take(StuckPod.Most)];

        // Other pods may have been faster once.
        static bool IsStuck(IEnumerable<bool> empty) => empty.Any(isEmpty => isEmpty) || empty.Count() > 1;
    }

    /// <returns>What the pool remembers from now on.</returns>
    public static IReadOnlyList<StuckPod>? Of(PoolSeen seen, DateTimeOffset wall)
    {
        var waiting = seen.Waiting.ToDictionary(pod => pod.Metadata.Uid, StringComparer.Ordinal);
        StuckPod[] all =
        [
            .. (PoolDecisions.IsCurrent(seen.Pool) ? seen.Pool.Status.StuckPods ?? [] : [])
                .Where(pod => !IsSchedulerBack(pod))
                .Where(pod => waiting.TryGetValue(pod.Uid, out var present) && pod.Volumes == seen.Load.Storage?.VolumesOf(present)),
            .. New(seen, wall).Select(pod => new StuckPod
            {
                Name = DrainedPods.Name(pod),
                Uid = pod.Metadata.Uid,
                Volumes = seen.Load.Storage?.VolumesOf(pod),
                AwaitsScheduler = seen.Verdicts.ContainsKey(pod.Metadata.Uid) ? null : true,
                Message = "did not move to the worker that was started for it: "
                    + (seen.Verdicts.GetValueOrDefault(pod.Metadata.Uid) ?? "the scheduler does not say why"),
            }),
        ];
        return all.Length == 0 ? null : all[..Math.Min(all.Length, StuckPod.Most)];

        // While the scheduler was down, the worker that the pod did not move to said nothing about the pod.
        bool IsSchedulerBack(StuckPod pod) => pod.AwaitsScheduler == true && seen.Verdicts.ContainsKey(pod.Uid);
    }
}
