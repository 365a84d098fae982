using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator.NodeUpgrades;

namespace Daytwo.Cluster.Tests.Draining;

/// <summary>The forecast of drains, judged by draining.</summary>
public sealed class DrainOutlookTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact, Trait("tier", "long")]
    public async Task Forecast_of_200_generated_nodes_agrees_with_Kubernetes()
    {
        var random = new Random(82);
        DrainScene[] scenes = [.. Enumerable.Range(0, 200).Select(number => new DrainScene(number, random))];
        var replicas = scenes.Sum(scene => scene.Replicas);
        await using var cluster = new DrainedCluster();
        await cluster.Start();
        await Build(cluster, scenes);
        var before = await cluster.Settle(replicas);

        var forecasts = await Forecast(cluster, scenes);

        var leaving = scenes.ToDictionary(scene => scene, scene => Active(before, scene.Drained).Select(NameOf).ToList());
        await Parallel.ForEachAsync(scenes, Ct, async (scene, _) => await cluster.Cordon(scene.Drained));
        var atOnce = await Evict(cluster, leaving.Values);
        cluster.IsCured = true;
        JsonNode[] after;
        do
        {
            after = await cluster.Settle(replicas);
        }
        while ((await Evict(cluster, leaving.Values)).Count > 0);

        var differences =
            from scene in scenes
            let expected = Summary(forecasts[scene])
            let happened = Summary(scene, before, atOnce, after)
            where expected != happened
            select $"{scene.Name}: forecast {expected}, but {happened}\n{string.Join('\n', scene.Workloads.Select(one => one.Value.ToJsonString()))}";
        Assert.True(!differences.Any(), $"{differences.Count()} differ:\n{string.Join('\n', differences.Take(8))}");
        PodOutlook[] all = [.. forecasts.Values.SelectMany(pods => pods)];
        var counts = all.CountBy(pod => (pod.Eviction.Outlook, IsStranded: pod.Stranded is not null)).ToArray();
        TestContext.Current.TestOutputHelper!.WriteLine(string.Join(", ", counts));
        Assert.Equal(6, counts.Count(kind => kind.Value >= 5));
    }

    private static async Task Build(DrainedCluster cluster, DrainScene[] scenes)
    {
        await cluster.Create(scenes.SelectMany(scene => scene.Ground));
        for (var second = 0; (await cluster.List("persistentvolumeclaims")).Any(one => $"{one["status"]!["phase"]}" != "Bound"); second++)
        {
            Assert.True(second < 300, "the claims are not bound");
            await Task.Delay(TimeSpan.FromSeconds(1), Ct);
        }

        await cluster.Create(scenes.SelectMany(scene => scene.Workloads));
    }

    private static async Task<Dictionary<DrainScene, IReadOnlyList<PodOutlook>>> Forecast(DrainedCluster cluster, DrainScene[] scenes)
    {
        var nodes = (await cluster.Client.List(Node.Resource, new ListRequest(), Ct)).Required().All;
        var load = await ClusterLoad.Read(cluster.Client, nodes, Ct);
        var (outlook, pods) = (new DrainOutlook(load, DateTimeOffset.UtcNow), load.Pods.ToLookup(pod => pod.Spec!.NodeName));
        return scenes.ToDictionary(
            scene => scene, scene => outlook.Of(scene.Drained, DrainPlan.Of(pods[scene.Drained], new DrainPolicy { Force = true })));
    }

    /// <summary>Asks once for each pod, in the order of their names, and takes those from the lists that go.</summary>
    private static async Task<HashSet<string>> Evict(DrainedCluster cluster, IEnumerable<List<string>> nodes)
    {
        var evicted = new HashSet<string>();
        foreach (var pods in nodes)
        {
            foreach (var pod in pods.ToArray())
            {
                if (await cluster.Evict(pod))
                {
                    evicted.Add(pod);
                    pods.Remove(pod);
                }
            }
        }

        return evicted;
    }

    private static string Summary(IReadOnlyList<PodOutlook> pods) => Summary(
        pods.Where(pod => pod.Eviction.Outlook == EvictionOutlook.Allowed).Select(pod => pod.Eviction.Pod.Metadata.Name),
        pods.Where(pod => pod.Eviction.Outlook == EvictionOutlook.Blocked).Select(pod => pod.Eviction.Pod.Metadata.Name),
        pods.Where(pod => pod is { Stranded: not null, Eviction.Outlook: not EvictionOutlook.Blocked })
            .Select(pod => pod.Eviction.Pod.Metadata.Labels!["set"]));

    private static string Summary(DrainScene scene, JsonNode[] before, HashSet<string> atOnce, JsonNode[] after)
    {
        var earlier = before.Select(NameOf).ToHashSet();
        var newlyPending = Active(after, "").Where(pod => Label(pod, "scene") == scene.Name && !earlier.Contains(NameOf(pod)));
        return Summary(
            Active(before, scene.Drained).Select(NameOf).Where(atOnce.Contains),
            Active(after, scene.Drained).Select(NameOf),
            newlyPending.Select(pod => Label(pod, "set")));
    }

    private static string Summary(IEnumerable<string> atOnce, IEnumerable<string> staying, IEnumerable<string> pending)
    {
        return $"at once [{Sorted(atOnce)}] staying [{Sorted(staying)}] pending [{Sorted(pending)}]";

        static string Sorted(IEnumerable<string> names) => string.Join(' ', names.Order(StringComparer.Ordinal));
    }

    private static IEnumerable<JsonNode> Active(JsonNode[] pods, string node) =>
        pods.Where(pod => $"{pod["spec"]!["nodeName"]}" == node && $"{pod["status"]!["phase"]}" != "Failed");

    private static string NameOf(JsonNode pod) => $"{pod["metadata"]!["name"]}";

    private static string Label(JsonNode pod, string name) => $"{pod["metadata"]!["labels"]![name]}";
}
