using System.Collections.Concurrent;
using Daytwo.Bench.Measuring;
using Daytwo.Crds;
using Daytwo.Crds.Rotations;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Bench.Compare;

/// <summary>
/// A lab gets a new encryption key. How fast its Secrets are written again, and what a client with 50 reads a second notices of that,
/// beside what it notices of 100 new ConfigMaps a second.
/// </summary>
internal sealed class SecretsComparison : IComparison
{
    private const int Secrets = 10_000;
    private const int PerSecond = 100;

    /// <summary>How many times as long as creating a Secret it may take to find it, read it and write it again.</summary>
    private const double RewriteCost = 2;

    private static readonly TimeSpan Baseline = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    public static string Name => "secrets";

    public static string Description => "10,000 Secrets of a lab get a new encryption key: their rate, and other clients' latency";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        if (!BenchLab.IsPossible(setting, Name))
        {
            return [];
        }

        await using var lab = new BenchLab(setting);
        await lab.Up([], ct);
        using var transport = BareCluster.Connect(BenchLab.Kubeconfig);
        var (client, created) = (new KubernetesClient(transport), 0);
        setting.Say($"{Name}: creating {Secrets:N0} Secrets …");
        // Four at a time and beside the reader, as a rotation writes them. On a slow machine this sets the pace.
        var creating = await Seconds.Of(() => SlowestReads(
            Parallel.ForAsync(0, Secrets, new ParallelOptions { MaxDegreeOfParallelism = 4 }, async (_, _) => await Create("Secret"))));
        var allowed = Math.Max((double)Secrets / PerSecond, RewriteCost * creating);

        var over = Task.Delay(Baseline, TimeProvider.System, ct);
        var writing = SteadyLoad.Run(PerSecond, () => Create("ConfigMap"), over, ct);
        var usual = await SlowestReads(over);
        await writing;

        var (begun, ended) = (new TaskCompletionSource(), new TaskCompletionSource());
        using var done = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var watching = client.Follow(Kinds.CertRotations, Note, done.Token);
        await new KubectlTool(setting, BenchLab.Kubeconfig, BenchLab.Place).Apply(
            "{apiVersion: daytwo.dev/v1alpha1, kind: CertRotation, metadata: {name: secrets}, spec: {key: Encryption}}", ct);
        await begun.Task.WaitAsync(Limit, TimeProvider.System, ct);
        var ours = 0d;
        var seconds = await Seconds.Of(async () => ours = await SlowestReads(ended.Task.WaitAsync(Limit, TimeProvider.System, ct)));
        await done.CancelAsync();
        await watching;
        return
        [
            new($"{Name}.time", "s", [seconds], [allowed], 1) { Sides = ("ours", "allowed") },
            new($"{Name}.p99", "ms", [ours], [usual], 1.5) { Sides = ("ours", "configmaps") },
        ];

        Task Create(string kind) => client.CreateJson(
            "", "v1", kind.ToLowerInvariant() + "s", kind, "default", $$"""{"metadata": {"name": "b{{Interlocked.Increment(ref created)}}"}, "data": {"a": "Yg=="} }""", ct);

        async Task<double> SlowestReads(Task until)
        {
            var took = new ConcurrentBag<double>();
            await SteadyLoad.Run(
                50, async () => took.Add(await Seconds.Of(async () => (await client.Get(Namespace.Resource, null, "default", ct)).Required())), until, ct);
            return took.Order().ElementAt(took.Count * 99 / 100) * 1000;
        }

        void Note(CertRotation rotation) => _ = rotation.Status.Authority?.Phase switch
        {
            AuthorityPhase.Renewing => begun.TrySetResult(),
            AuthorityPhase.Overlapping => ended.TrySetResult(),
            _ => false,
        };
    }
}
