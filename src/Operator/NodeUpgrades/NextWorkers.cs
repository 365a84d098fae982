using Daytwo.Crds;
using Daytwo.Crds.Upgrades;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Health;
using Daytwo.Operator.Hosts;
using Daytwo.Operator.NodeUpgrades.Stages;

namespace Daytwo.Operator.NodeUpgrades;

/// <summary>Chooses the workers that are cordoned next: as many as the owner allows.</summary>
internal static class NextWorkers
{
    /// <summary>How many workers may be away: never all, for their pods need a place.</summary>
    public static long Limit(NodeUpgradeSpec spec, int nodes) =>
        Math.Clamp((spec.MaxUnavailable ?? new NumberOrPercent(1)).Of(nodes), 1, Math.Max(1, nodes - 1));

    public static StageStep Cordon(Host[] waiting, UpgradeSeen seen, DateTimeOffset wall)
    {
        var cordoned = seen.Cordoned.Select(node => node.Metadata.Name).ToHashSet(StringComparer.Ordinal);
        var limit = Limit(seen.Upgrade.Spec, seen.Nodes.Count);
        var away = seen.Nodes.Count(node => node.Status?.Ready != true || cordoned.Contains(node.Metadata.Name));
        if (cordoned.Count > 0 && away >= limit)
        {
            return new StageStep.Wait();
        }

        var ready = seen.Nodes.Where(node => node.Status?.Ready == true).ToDictionary(node => node.Metadata.Name, StringComparer.Ordinal);
        var rounds = Rounds(seen.Nodes, limit);
        var fit = waiting
            .Where(worker => worker.Health(wall).State == PartState.Working)
            .Select(worker => ready.GetValueOrDefault(worker.Metadata.Name))
            .OfType<Node>()
            .OrderBy(node => rounds[node.Metadata.Name])
            .ToArray();
        if (fit.Length == 0)
        {
            var name = waiting[0].Metadata.Name;
            var trouble = waiting[0].Health(wall).Trouble ?? $"Node {name} is not Ready; 'kubectl describe node {name}' shows why";
            return StageStep.WaitFor(trouble, wall + HostOrders.ReportTimeout);
        }

        if (PodDestinations.Awaited(fit[0].Metadata.Name, seen.Nodes) is { } other && RebootMark.IsCordoned(other))
        {
            var name = other.Metadata.Name;
            return StageStep.WaitFor($"only {name} could take pods, and 'daytwo reboot' has cordoned it; uncordon it if no reboot is running");
        }

        return away < limit
            ? new StageStep.Act([.. LeavingOneOpen(fit, seen).Take((int)(limit - away)).Select(node => new UpgradeEffect.Cordon(node))])
            : StageStep.WaitFor($"{away} of {seen.Nodes.Count} nodes are not Ready, and spec.maxUnavailable allows no more: {string.Join(", ", Away().Take(5))}");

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
