using Daytwo.Cli.Clusters;
using Daytwo.Cli.CommandLine;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Cli.Hosts;

/// <summary>The forecast of a drain for commands, whose users may have the right to drain and no other.</summary>
internal sealed class DrainPreview(KubernetesClient client, Surroundings around)
{
    public async Task<IReadOnlyList<PodOutlook>> Of(string node, DrainPlan plan, CancellationToken ct)
    {
        if (await OfWholeCluster(node, plan, ct) is { } outlooks)
        {
            return outlooks;
        }

        var budgets = (await client.List(PodDisruptionBudget.Resource, new ListRequest(), ct)).Required().RequireAll();
        return [.. DrainForecast.Of(plan, budgets, around.Time.GetUtcNow()).Select(eviction => new PodOutlook(eviction, null))];
    }

    /// <summary>Names the pods that the drain is about to take down for as long as the node is cordoned.</summary>
    public async Task WarnOfStranded(string node, DrainPlan plan, CancellationToken ct)
    {
        foreach (var pod in (await OfWholeCluster(node, plan, ct) ?? []).Where(pod => pod.Stranded is not null))
        {
            ClusterCommand.Warn(around, $"{DrainedPods.Name(pod.Eviction.Pod)} will be Pending until {node} is uncordoned. It {pod.Stranded}");
        }
    }

    private async Task<IReadOnlyList<PodOutlook>?> OfWholeCluster(string node, DrainPlan plan, CancellationToken ct)
    {
        try
        {
            var nodes = (await client.List(Node.Resource, new ListRequest(), ct)).Required().All;
            return new DrainOutlook(await ClusterLoad.Read(client, nodes, ct), around.Time.GetUtcNow()).Of(node, plan);
        }
        catch (ApiErrorException e) when (e.Error.Kind == ApiErrorKind.Forbidden)
        {
            ClusterCommand.Warn(around, $"it is unknown whether the pods of {node} find another node: {e.Message}");
            return null;
        }
    }
}
