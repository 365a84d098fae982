using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Results;
using Daytwo.Kubernetes.Transport;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

public sealed class ClusterLoadTests
{
    [Fact]
    public async Task Load_has_pods_budgets_volumes_and_namespaces()
    {
        var load = await Read(kind => List(kind));

        Assert.Equal(["w0", "pods", "poddisruptionbudgets", "persistentvolumes", "namespaces"], [
            load.Nodes.Single().Metadata.Name,
            load.Pods.Single().Metadata.Name,
            load.Budgets.Single().Metadata.Name,
            load.Storage.Volumes.Single().Metadata.Name,
            load.Namespaces.Single().Metadata.Name,
        ]);
    }

    [Theory, InlineData("pods"), InlineData("poddisruptionbudgets"), InlineData("persistentvolumes"), InlineData("namespaces")]
    public Task Refused_list_is_not_taken_for_an_empty_one(string refused) =>
        Assert.ThrowsAsync<ApiErrorException>(() => Read(kind => kind == refused ? CannedApi.Refusal(403, "Forbidden") : List(kind)));

    [Fact]
    public async Task Unreadable_pod_still_counts() =>
        Assert.Single((await Read(kind => List(kind, kind == "pods" ? "7" : "{}"))).Pods);

    [Fact]
    public Task Unreadable_budget_is_not_taken_for_one_that_allows_all() =>
        Assert.ThrowsAsync<ApiProtocolException>(() => Read(kind => List(kind, kind == "poddisruptionbudgets" ? "7" : "{}")));

    private static (int, string) List(string name, string spec = "{}") =>
        (200, $$"""{"metadata":{"resourceVersion":"1"},"items":[{"metadata":{"name":"{{name}}"},"spec":{{spec}} }]}""");

    private static Task<ClusterLoad> Read(Func<string, (int, string)> answer) => ClusterLoad.Read(
        new KubernetesClient(new CannedApi(request => answer(request.Path.Split('?')[0].Split('/')[^1]))),
        Given.Seen().Nodes,
        TestContext.Current.CancellationToken);
}
