using Daytwo.Crds;
using Daytwo.Crds.Hosts;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Runs;
using Daytwo.Operator.Scheduling;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Chooses whose turn is next: canaries, then as many workers as the owner allows, then one server after the other.</summary>
internal static class NextWorkers
{
    /// <param name="working">The machines that have begun.</param>
    /// <returns>The first step of each; or what keeps the next one, and when that may change.</returns>
    public static (IReadOnlyList<MachineEffect> Effects, string? Obstacle, DateTimeOffset? WakeAt) Of(
        UpgradeSeen seen, UpgradePlan plan, IReadOnlyCollection<string> working, DateTimeOffset wall)
    {
        var (spec, run) = (seen.Upgrade.Spec, seen.Upgrade.Status.Run);
        var servers = RunScope.CoversServers(spec) ? Servers.Among(seen.Hosts) : [];
        var canaries = spec.Canary?.Hosts ?? [];
        var busy = seen.Cordoned.Select(node => node.Metadata.Name).Union(RunScope.IsTested(spec) ? working : []).ToArray();
        var waiting = plan.Visits.ExceptBy(busy, host => host.Metadata.Name).ToArray();
        if (waiting.Length == 0 || busy.Any(servers.Contains))
        {
            return ([], null, null);
        }

        if (waiting.Where(host => run.Machine(host.Metadata.Name) is { Untested: true }).ToArray() is [_, ..] failed)
        {
            waiting = failed;
        }
        else if (waiting.Where(host => canaries.Contains(host.Metadata.Name)).ToArray() is [_, ..] first)
        {
            waiting = first;
        }
        else if (busy.Any(name => canaries.Contains(name) || run.Machine(name) is { Untested: true }))
        {
            return ([], null, null);
        }
        else if (Soak(seen, plan, wall) is { } soaking)
        {
            return soaking;
        }

        if (waiting.ExceptBy(servers, host => host.Metadata.Name).ToArray() is [_, ..] workers)
        {
            return Cordon(workers, seen, wall);
        }

        // The load balancer comes last: without it nobody could repair the others.
        return busy.Length > 0 ? ([], null, null) : BeginServer(waiting.MinBy(host => host.Status.Role == HostRole.Balancer)!, seen, wall);
    }

    /// <summary>When the canaries were done; null before, and where there are none.</summary>
    public static DateTimeOffset? CanaryDoneAt(UpgradeSeen seen, UpgradePlan plan, DateTimeOffset wall)
    {
        if (seen.Upgrade.Spec.Canary is not { } canary || plan.ControlPlane.Count > 0)
        {
            return null;
        }

        var unfinished = plan.Visits.Select(host => host.Metadata.Name).Concat(seen.Cordoned.Select(node => node.Metadata.Name));
        if (unfinished.Any(canary.Hosts.Contains))
        {
            return null;
        }

        // A soak goes on while a changed spec is checked.
        var known = seen.Upgrade.Status.CanaryDoneAt;
        return known is null && RunChecks.AreDone(seen.Upgrade) ? ApiTime.Of(wall) : known;
    }

    /// <summary>How many workers may be away: never all, for their pods need a place.</summary>
    public static long Limit(NodeUpgradeSpec spec, int nodes) =>
        Math.Clamp((spec.MaxUnavailable ?? new NumberOrPercent(1)).Of(nodes), 1, Math.Max(1, nodes - 1));

    /// <returns>Null when the canaries have had their time, and still work after it.</returns>
    private static (IReadOnlyList<MachineEffect>, string?, DateTimeOffset?)? Soak(UpgradeSeen seen, UpgradePlan plan, DateTimeOffset wall)
    {
        var (spec, run) = (seen.Upgrade.Spec, seen.Upgrade.Status.Run);
        if (spec.Canary is not { Soak: { } soak, Hosts: var canaries } || CanaryDoneAt(seen, plan, wall)?.AddSafely(soak) is not { } end)
        {
            return null;
        }

        if (end > wall)
        {
            var state = RunScope.IsTested(spec) ? "is done, and the other machines" : "runs the release, and the other workers";
            return ([], $"{string.Join(", ", canaries)} {state} start at {end:yyyy-MM-dd'T'HH:mm:ss'Z'} (spec.canary.soak)", end);
        }

        var due = canaries.Where(name => run.Machine(name)?.TestedAt < ApiTime.Of(end));
        if (seen.Hosts.IntersectBy(due, host => host.Metadata.Name).FirstOrDefault() is not { } canary)
        {
            return null;
        }

        return MachineVisit.Obstacle(canary, run, wall) is { } obstacle
            ? ([], $"a canary cannot be tested after its soak: {obstacle}", null)
            : ([MachineVisit.TestOf(canary, seen)], null, null);
    }

    private static (IReadOnlyList<MachineEffect>, string?, DateTimeOffset?) BeginServer(Host server, UpgradeSeen seen, DateTimeOffset wall)
    {
        var obstacles = seen.Hosts.Where(host => host.Status.Role == HostRole.Balancer && host.Metadata.Name != server.Metadata.Name)
            .Select(balancer => HostOrders.Trouble(balancer, wall))
            .Prepend(MachineVisit.Obstacle(server, seen.Upgrade.Status.Run, wall));
        if (obstacles.FirstOrDefault(found => found is not null) is { } obstacle)
        {
            return ([], obstacle, null);
        }

        if (server.Program("kubelet") is not null || seen.Nodes.Any(node => node.Metadata.Name == server.Metadata.Name))
        {
            return Cordon([server], seen, wall);
        }

        var visit = new MachineVisit(seen, server, new UpgradingHost());
        return (visit.Change() ?? visit.Test(wall))?.Effect is { } first ? ([first], null, null) : Cordon([server], seen, wall);
    }

    private static (IReadOnlyList<MachineEffect>, string?, DateTimeOffset?) Cordon(Host[] waiting, UpgradeSeen seen, DateTimeOffset wall)
    {
        var cordoned = seen.Cordoned.Select(node => node.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        var limit = Limit(seen.Upgrade.Spec, seen.Nodes.Count);
        var away = seen.Nodes.Count(node => node.Status?.Ready != true || cordoned.Contains(node.Metadata.Name));
        if (cordoned.Count > 0 && away >= limit)
        {
            return ([], null, null);
        }

        var ready = seen.Nodes.Where(node => node.Status?.Ready == true).ToDictionary(node => node.Metadata.Name, StringComparer.Ordinal);
        var rounds = Rounds(seen.Nodes, limit);
        var fit = waiting
            .Where(worker => HostOrders.Trouble(worker, wall) is null)
            .Select(worker => ready.GetValueOrDefault(worker.Metadata.Name))
            .OfType<Node>()
            .OrderBy(node => rounds[node.Metadata.Name])
            .ToArray();
        if (fit.Length == 0)
        {
            var name = waiting[0].Metadata.Name;
            var trouble = HostOrders.Trouble(waiting[0], wall) ?? $"Node {name} is not Ready; 'kubectl describe node {name}' shows why";
            return ([], trouble, wall + HostOrders.ReportTimeout);
        }

        if (PodDestinations.Awaited(fit[0].Metadata.Name, seen.Nodes) is { } other && RebootMark.IsCordoned(other))
        {
            var name = other.Metadata.Name;
            return ([], $"only {name} could take pods, and 'daytwo reboot' has cordoned it; uncordon it if no reboot is running", null);
        }

        return away < limit
            ? ([.. LeavingOneOpen(fit, seen).Take((int)(limit - away)).Select(node => new UpgradeEffect.Cordon(node))], null, null)
            : ([], $"{away} of {seen.Nodes.Count} nodes are not Ready, and spec.maxUnavailable allows no more: {string.Join(", ", Away().Take(5))}", null);

        IEnumerable<string> Away() => seen.Nodes.Where(node => node.Status?.Ready != true).Select(node => node.Metadata.Name);
    }

    /// <summary>The last Node that takes pods has its turn alone, because the pods of all others need it.</summary>
    private static IEnumerable<Node> LeavingOneOpen(Node[] candidates, UpgradeSeen seen)
    {
        var open = seen.Nodes.Count(PodDestinations.IsOpen);
        var isAlone = !seen.Cordoned.Any();
        foreach (var node in candidates)
        {
            var left = PodDestinations.IsOpen(node) ? open - 1 : open;
            if (left > 0 || isAlone)
            {
                (open, isAlone) = (left, false);
                yield return node;
            }
        }
    }

    /// <summary>
    /// In which round each node has its turn. Every round reaches across all names, because in a large cluster kube-scheduler scores only a
    /// stretch of neighbouring nodes for each pod. If none of them is upgraded and empty, the pod has to move a second time.
    /// </summary>
    private static Dictionary<string, long> Rounds(IReadOnlyList<Node> nodes, long atOnce)
    {
        var count = (nodes.Count + atOnce - 1) / atOnce;
        return nodes.Select(node => node.Metadata.Name).Order(StringComparer.Ordinal).Index()
            .ToDictionary(node => node.Item, node => node.Index % count, StringComparer.Ordinal);
    }
}
