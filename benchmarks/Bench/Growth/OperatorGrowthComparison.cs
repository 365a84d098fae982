using Daytwo.Bench.Compare;
using Daytwo.Bench.Measuring;
using Daytwo.Bench.Pools;

namespace Daytwo.Bench.Growth;

/// <summary>An operator with a NodePool, for which it follows all Nodes and pods.</summary>
internal sealed class OperatorGrowthComparison : IComparison
{
    private static readonly int[] Nodes = [500, 5_000];
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Watching = TimeSpan.FromSeconds(45);

    public static string Name => "growth-operator";

    public static string Description => "an operator with 500 and 5,000 nodes of 20 pods each: start, memory, idle CPU";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        await using var cluster = await BareCluster.Start(setting, ct);
        await using var pool = await BenchPool.Create(cluster.Kubectl, ct);
        var crowd = new CrowdedCluster(cluster.Client, podsOfNode: 20);
        var runs = new List<(double Start, double MiB, double Percent)>();
        foreach (var nodes in Nodes)
        {
            setting.Say($"{Name}: filling up to {nodes} nodes …");
            await crowd.FillUpTo(nodes, ct);
            // The operator answers a change of the pool only when it knows all pods.
            var generation = await cluster.Kubectl.Run(
                ["patch", "nodepool", BenchPool.Name, "--type=merge", "-p", $$$"""{"spec": {"max": {{{nodes / 10}}}}}""", "-o", "jsonpath={.metadata.generation}"],
                ct);
            await using var process = cluster.StartOperator();
            var start = await Seconds.Of(() => cluster.Kubectl.Run(
                ["wait", "--for=jsonpath={.status.observedGeneration}=" + generation, "--timeout=5m", "nodepool", BenchPool.Name], ct));
            await Task.Delay(Settling, TimeProvider.System, ct);
            var before = LiveProcess.CpuSeconds(process.Id);
            await Task.Delay(Watching, TimeProvider.System, ct);
            var used = LiveProcess.CpuSeconds(process.Id) - before;
            runs.Add((start, LiveProcess.ResidentMiB(process.Id), 100 * used / Watching.TotalSeconds));
        }

        return
        [
            GrowthFigures.Linear($"{Name}.start", "s", runs.Select(run => run.Start)),
            GrowthFigures.Linear($"{Name}.rss", "MiB", runs.Select(run => run.MiB)),
            GrowthFigures.Linear($"{Name}.idle-cpu", "%", runs.Select(run => run.Percent)),
        ];
    }
}
