using Daytwo.Bench.Growth;
using Daytwo.Bench.Kubeadm;
using Daytwo.Bench.Measuring;
using Daytwo.Downloads;

namespace Daytwo.Bench.Compare;

/// <summary>All comparisons by name; runs the ones asked for and prints a line per figure.</summary>
internal static class Comparisons
{
    private static readonly Entry[] All =
    [
        Of<SnapshotComparison>(),
        Of<PaddingComparison>(),
        Of<SizeComparison>(),
        Of<ObjectsComparison>(),
        Of<RecoverComparison>(),
        Of<MemoryComparison>(),
        Of<ReconcileComparison>(),
        Of<CelComparison>(),
        Of<WebhookComparison>(),
        Of<AdmissionComparison>(),
        Of<RulesComparison>(),
        Of<LabComparison>(),
        Of<UpgradeComparison>(),
        Of<WorkerComparison>(),
        Of<ScheduleComparison>(),
        Of<ContinuousComparison>(),
        Of<PoolsComparison>(),
        Of<RestoreComparison>(),
        Of<RehearsalComparison>(),
        Of<SecretsComparison>(),
        Of<RestartComparison>(),
        Of<LimitsComparison>(),
        Of<SimulationComparison>(),
        Of<PackagesComparison>(),
        Of<KubeadmComparison>(),
        Of<BackupGrowthComparison>(),
        Of<OperatorGrowthComparison>(),
        Of<StoreGrowthComparison>(),
        Of<HostsGrowthComparison>(),
        Of<RulesGrowthComparison>(),
    ];

    /// <summary>Runs the named comparisons, or all but those of growth, packages and kubeadm.</summary>
    /// <returns>0 when every figure is good enough, 1 when one falls short or is missing, 2 for an unknown name.</returns>
    public static async Task<int> Run(string[] names, CancellationToken ct)
    {
        if (names is ["--list"])
        {
            foreach (var entry in All)
            {
                Console.WriteLine($"{entry.Name,-18}{entry.Description}");
            }

            return 0;
        }

        if (names.FirstOrDefault(n => !All.Any(e => e.IsCalled(n))) is { } unknown)
        {
            Console.Error.WriteLine($"bench: there is no '{unknown}'; there are: {string.Join(", ", All.Select(e => e.Name))}");
            return 2;
        }

        var folder = AppContext.BaseDirectory;
        var setting = new Setting(
            ProgramCatalog.FromEnvironment(),
            Path.Combine(folder, "daytwo"),
            Path.Combine(folder, "daytwo-bench"),
            5,
            Console.Error.WriteLine);
        var good = true;
        foreach (var entry in All.Where(e => names.Length == 0 ? e.RunsByDefault : names.Any(e.IsCalled)))
        {
            setting.Say($"measuring {entry.Name}: {entry.Description}");
            var seconds = await Seconds.Of(async () => good &= await IsGoodEnough(entry, setting, ct));
            setting.Say($"{entry.Name} took {seconds:0} s");
        }

        return good ? 0 : 1;
    }

    /// <summary>A comparison that fails does not cost the figures of those after it.</summary>
    private static async Task<bool> IsGoodEnough(Entry entry, Setting setting, CancellationToken ct)
    {
        try
        {
            var figures = await Measure(entry, setting, ct);
            foreach (var figure in figures)
            {
                Console.WriteLine(figure);
            }

            return figures.All(figure => figure.GoodEnough);
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            Console.WriteLine($"{entry.Name} FAILED: {e.Message}");
            return false;
        }
    }

    /// <summary>Runs on a shared machine differ by a third, so a miss is measured twice more.</summary>
    private static async Task<IReadOnlyList<Figure>> Measure(Entry entry, Setting setting, CancellationToken ct)
    {
        var first = await entry.Run(setting, ct);
        var missed = first.Where(figure => !figure.GoodEnough).ToList();
        if (missed.Count == 0 || missed.Any(figure => figure.IsPromise))
        {
            return first;
        }

        foreach (var figure in missed)
        {
            setting.Say($"{figure.Name} is {figure.Ratio:0.00}, above its limit of {figure.Limit:0.00}");
        }

        setting.Say($"measuring {entry.Name} twice more");
        Figure[] all = [.. first, .. await entry.Run(setting, ct), .. await entry.Run(setting, ct)];
        return [.. all.GroupBy(figure => figure.Name).Select(measurements => Figure.Together([.. measurements]))];
    }

    private static Entry Of<T>() where T : IComparison => new(T.Name, T.Description, T.Run);

    private sealed record Entry(string Name, string Description, Func<Setting, CancellationToken, Task<IReadOnlyList<Figure>>> Run)
    {
        public bool IsGrowth => Name.StartsWith(GrowthFigures.Group, StringComparison.Ordinal);

        public bool RunsByDefault => !IsGrowth && Name != PackagesComparison.Name && Name != KubeadmComparison.Name;

        public bool IsCalled(string name) => name == Name || (IsGrowth && name == GrowthFigures.Group);
    }
}
