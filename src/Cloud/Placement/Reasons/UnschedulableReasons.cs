using Daytwo.Cloud.Placement.Packing;
using Daytwo.Cloud.Placement.Pods;
using Daytwo.Cloud.Placement.Sites;
using Daytwo.Cloud.Placement.Topology;

namespace Daytwo.Cloud.Placement.Reasons;

/// <summary>
/// Says why a pod has no place: what it requires is gone through one by one, and what leaves nothing over is the reason. The sentences go
/// on after the pod's name.
/// </summary>
internal sealed class UnschedulableReasons(Inventory inventory)
{
    private readonly Dictionary<PodKind, IReadOnlyList<string>> _reasons = [];

    private SiteTable Sites => inventory.Sites;

    public IReadOnlyList<string> Of(PodKind kind)
    {
        if (!_reasons.TryGetValue(kind, out var reasons))
        {
            _reasons.Add(kind, reasons = [.. inventory.Pools.Select(pool => InPool(kind, pool)), OnNodes(kind)]);
        }

        return reasons;
    }

    private string InPool(PodKind kind, PoolShare share)
    {
        var (pool, left) = ($"pool {share.Pool.Name}", share.Offerings.Copy());
        if (left.IsEmpty)
        {
            return $"needs a machine, and {pool} has no offerings";
        }

        if (left.Keep(inventory.Suitability.Tolerated(kind)).IsEmpty)
        {
            var taint = share.Pool.Taints.First(
                taint => taint.Effect != "PreferNoSchedule" && kind.Example.Spec?.Tolerations?.Any(t => t.Covers(taint)) != true);
            return $"does not tolerate the taint {taint.Key}{(taint.Value is { Length: > 0 } value ? "=" + value : "")}:{taint.Effect} of {pool}";
        }

        var selectable = left.Copy();
        if (left.Keep(inventory.Suitability.Selected(kind)).IsEmpty)
        {
            return NotSelected(kind, selectable, pool);
        }

        if (left.Keep(inventory.Suitability.ReachingVolumes(kind)).IsEmpty)
        {
            return $"has a volume that no offering of {pool} can use, which is for other zones";
        }

        if (left.Keep(inventory.Suitability.WithPorts(kind)).IsEmpty)
        {
            return $"wants a port of its node that a DaemonSet takes on every machine of {pool}";
        }

        return TooLarge(kind, left, pool) ?? OtherPods(kind, left, pool) ?? Limit(share, left, pool);
    }

    private string NotSelected(PodKind kind, SiteSet offerings, string pool)
    {
        foreach (var (key, value) in kind.Example.Spec?.NodeSelector ?? new Dictionary<string, string>())
        {
            if (!Members(offerings).Any(site => Sites[site].Label(key) == value))
            {
                return $"selects nodes with {key}={value}, which no offering of {pool} has";
            }
        }

        return $"has a node affinity that no offering of {pool} meets";
    }

    /// <summary>Leaves the offerings that are large enough.</summary>
    private string? TooLarge(PodKind kind, SiteSet offerings, string pool)
    {
        var all = Members(offerings).ToArray();
        foreach (var site in all.Where(site => !inventory.Room.Fits(site, kind.Requests)))
        {
            offerings.Remove(site);
        }

        if (!offerings.IsEmpty)
        {
            return null;
        }

        var resources = inventory.Room.Resources;
        for (var i = 0; i < resources.Count; i++)
        {
            var most = all.Max(site => inventory.Room.Free(site)[i]);
            if (kind.Requests[i] > most)
            {
                return $"requests {AmountText.Of(resources[i], kind.Requests[i] / 1000d)}, the largest offering of {pool} has "
                    + AmountText.Number(resources[i], Math.Max(0, most) / 1000d);
            }
        }

        var requests = resources
            .Select((name, i) => (Name: name, Amount: kind.Requests[i]))
            .Where(request => request.Amount > 0 && request.Name != "pods")
            .Select(request => AmountText.Of(request.Name, request.Amount / 1000d));
        return $"requests {string.Join(" and ", requests)}, which no offering of {pool} has together";
    }

    /// <summary>Leaves the offerings in domains that other pods allow.</summary>
    private static string? OtherPods(PodKind kind, SiteSet offerings, string pool)
    {
        foreach (var rule in kind.Rules)
        {
            rule.Restrict(offerings);
            if (offerings.IsEmpty || !rule.AllowsNewMachine)
            {
                return rule.Demand switch
                {
                    TopologyDemand.Spread => $"must be spread evenly over {rule.Key}, and {pool} has no offering where the next one has to go",
                    TopologyDemand.Near => $"must run near other pods, and {pool} has no offering with the same {rule.Key}",
                    _ => $"must not run near other pods, which are at every {rule.Key} that {pool} has",
                };
            }
        }

        return null;
    }

    private string Limit(PoolShare share, SiteSet offerings, string pool)
    {
        var refusal = share.Budget.Refusal(Sites[offerings.Next(0, Sites.Count)].Offering!);
        return refusal is null ? $"finds no offering of {pool} that meets all it requires at once" : $"needs one more machine, and {pool} {refusal}";
    }

    private string OnNodes(PodKind kind)
    {
        if (Sites.Machines == 0)
        {
            return "finds no nodes";
        }

        var (open, tolerated) = (inventory.Suitability.Open, inventory.Suitability.Tolerated(kind));
        var (selected, volumes) = (inventory.Suitability.Selected(kind), inventory.Suitability.ReachingVolumes(kind));
        var causes = Enumerable.Range(0, Sites.Machines)
            .GroupBy(site => site switch
            {
                _ when !open[site] => "cordoned or not ready",
                _ when !tolerated[site] => "with a taint that it does not tolerate",
                _ when !selected[site] => "that it does not select",
                _ when !volumes[site] => "that cannot use its volume",
                _ when Short(kind, site) is { } resource => $"with too little {resource} left",
                _ when kind.Rules.Any(rule => !rule.AllowsMachine(site, false)) => "where other pods keep it away",
                _ => "where its port is taken",
            })
            .OrderByDescending(cause => cause.Count())
            .ThenBy(cause => cause.Key, StringComparer.Ordinal)
            .Select(cause => $"{cause.Count()} {cause.Key}");
        return $"fits on no node: {string.Join(", ", causes)}";
    }

    private string? Short(PodKind kind, int site)
    {
        var free = inventory.Room.Free(site);
        for (var i = 0; i < free.Length; i++)
        {
            if (kind.Requests[i] > free[i] && kind.Requests[i] > 0)
            {
                return inventory.Room.Resources[i];
            }
        }

        return null;
    }

    private IEnumerable<int> Members(SiteSet set)
    {
        for (var site = set.Next(0, Sites.Count); site < Sites.Count; site = set.Next(site + 1, Sites.Count))
        {
            yield return site;
        }
    }
}
