using Daytwo.Bench.Measuring;
using Daytwo.Bench.Webhooks;
using Daytwo.LocalCluster;

namespace Daytwo.Bench.Compare;

/// <summary>
/// Reviews of pods sent straight to the webhook servers over HTTP/1.1, as apiservers send them: the same rules on both sides.
/// </summary>
internal sealed class WebhookComparison : IComparison
{
    /// <summary>Names another build of <c>daytwo</c>, such as an earlier release, whose latency is measured too.</summary>
    private const string BaselineVariable = "DAYTWO_BENCH_BASELINE";

    private const int OthersCount = 200;
    private const int Alone = 6_000;
    private const int Together = 40_000;

    public static string Name => "webhook";

    public static string Description => "admission reviews over HTTP/1.1: latency, throughput, memory; 200 rules about other kinds";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        using var folder = new ScratchFolder();
        var review = Path.Combine(folder.Path, "review.json");
        await File.WriteAllTextAsync(review, BenchRules.Review, ct);
        await using var api = await EmbeddedApi.Start(setting, folder.Path, "few", ct);
        await using var full = await EmbeddedApi.Start(setting, folder.Path, "many", ct);
        await using var few = await WebhookReplica.Start(setting, api.Kubeconfig, BenchRules.AsTheTwin, folder.Path, ct);
        await using var many = await WebhookReplica.Start(
            setting, full.Kubeconfig, $"{BenchRules.AsTheTwin}\n---\n{BenchRules.Others(OthersCount)}", folder.Path, ct);
        await using var twin = await TwinWebhook.Start(setting, api.Kubeconfig, folder.Path, ct);
        var (ours, others, theirs) = (new Side(few.Address + "/validate/ignore", few.Id),
            new Side(many.Address + "/validate/ignore", many.Id),
            new Side(twin.Address + "/validate", twin.Id));
        for (var run = 0; run < setting.Runs; run++)
        {
            foreach (var side in new[] { theirs, ours, others })
            {
                side.Alone.Add(await LoadResult.Of(setting, side.Url, review, Alone, 1, ct));
                side.Together.Add(await LoadResult.Of(setting, side.Url, review, Together, 50, ct));
                // At once, because a replica gives memory back after a few quiet seconds.
                side.Resident.Add(LiveProcess.ResidentMiB(side.ProcessId));
                side.Private.Add(LiveProcess.OwnMiB(side.ProcessId));
            }

            setting.Say(
                $"run {run + 1} of {setting.Runs}: alone ours {ours.Alone[^1]}, twin {theirs.Alone[^1]}; 50 at once ours {ours.Together[^1]}, twin {theirs.Together[^1]}");
        }

        return [
            new("webhook.p50", "ms", [.. ours.Alone.Select(r => r.P50)], [.. theirs.Alone.Select(r => r.P50)], 0.8),
            new(
                "webhook.time-per-request",
                "µs",
                [.. ours.Together.Select(r => r.Microseconds)],
                [.. theirs.Together.Select(r => r.Microseconds)],
                0.7),
            new("webhook.p99", "ms", [.. ours.Together.Select(r => r.P99)], [.. theirs.Together.Select(r => r.P99)], 0.8),
            new("webhook.rss", "MiB", ours.Resident, theirs.Resident, 1.4) { Aim = 1 },
            new("webhook.private", "MiB", ours.Private, theirs.Private, 1.15),
            new("webhook.other-rules", "ms", [.. others.Alone.Select(r => r.P50)], [.. ours.Alone.Select(r => r.P50)], 1.2),
            .. await BesideBaseline(setting, review, ct),
        ];
    }

    /// <summary>Two new replicas take many short turns, because the difference is a few microseconds and the machine drifts.</summary>
    private static async Task<Figure[]> BesideBaseline(Setting setting, string review, CancellationToken ct)
    {
        if (Environment.GetEnvironmentVariable(BaselineVariable) is not { Length: > 0 } program)
        {
            return [];
        }

        using var folder = new ScratchFolder();
        await using var api = await EmbeddedApi.Start(setting, folder.Path, "ours", ct);
        await using var otherApi = await EmbeddedApi.Start(setting, folder.Path, "baseline", ct);
        await using var replica = await WebhookReplica.Start(setting, api.Kubeconfig, BenchRules.AsTheTwin, folder.Path, ct);
        await using var other = await WebhookReplica.Start(
            setting with { Daytwo = Path.GetFullPath(program) }, otherApi.Kubeconfig, BenchRules.AsTheTwin, folder.Path, ct);
        var (ours, baseline, turns) = (new List<double>(), new List<double>(), 3 * setting.Runs);
        for (var turn = 0; turn < turns; turn++)
        {
            baseline.Add(await Microseconds(other));
            ours.Add(await Microseconds(replica));
            setting.Say($"turn {turn + 1} of {turns}: ours {ours[^1]:0} µs, baseline {baseline[^1]:0} µs");
        }

        return [new("webhook.p50-baseline", "µs", ours, baseline, 1.05) { Sides = ("ours", "baseline") }];

        async Task<double> Microseconds(WebhookReplica one) =>
            1000 * (await LoadResult.Of(setting, one.Address + "/validate/ignore", review, Alone, 1, ct)).P50;
    }

    private sealed record Side(string Url, int ProcessId)
    {
        public List<LoadResult> Alone { get; } = [];

        public List<LoadResult> Together { get; } = [];

        public List<double> Resident { get; } = [];

        public List<double> Private { get; } = [];
    }
}
