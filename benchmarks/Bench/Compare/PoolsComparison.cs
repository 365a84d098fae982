using System.Globalization;
using Daytwo.Bench.Measuring;
using Daytwo.Bench.Pools;

namespace Daytwo.Bench.Compare;

/// <summary>1,000 full nodes with 10,000 pods, and five more pods: how long until EC2 was asked for their machines.</summary>
internal sealed class PoolsComparison : IComparison
{
    private const int Nodes = 1_000;
    private const int Machines = 5;
    private const double Allowed = 2;

    /// <summary>For what the operator still does after a change.</summary>
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(8);

    public static string Name => "pools";

    public static string Description => "1,000 nodes with 10,000 pods: from five pods that wait to requests for their machines, beside what is allowed";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        await using var cluster = await BareCluster.Start(setting, ct);
        var crowd = new CrowdedCluster(cluster.Client, podsOfNode: 10);
        setting.Say($"{Name}: creating {Nodes} nodes with their pods …");
        await crowd.FillUpTo(Nodes, ct);
        await using var pool = await BenchPool.Create(cluster.Kubectl, ct);
        await using var operators = cluster.StartOperator();
        await cluster.Kubectl.Run(["wait", "--for=condition=Ready", "--timeout=60s", "nodepool", BenchPool.Name], ct);

        var times = new List<double>();
        for (var run = 0; run < setting.Runs; run++)
        {
            await Task.Delay(Calm, TimeProvider.System, ct);
            var begun = TimeProvider.System.GetTimestamp();
            await Task.WhenAll(Enumerable.Range(0, Machines).Select(pod => crowd.CreatePod($"waiting-{run}-{pod}", "3500m", null, ct)));
            while (pool.Launched < (run + 1) * Machines)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System, ct);
            }

            times.Add(TimeProvider.System.GetElapsedTime(begun).TotalSeconds);
        }

        setting.Say(string.Create(
            CultureInfo.InvariantCulture,
            $"{Name}: between {times.Min():0.00} and {times.Max():0.00} s; the operator has {LiveProcess.ResidentMiB(operators.Id):0} MiB"));
        return [new($"{Name}.launch", "s", times, [Allowed], 1) { Sides = ("measured", "allowed") }];
    }
}
