using System.Globalization;
using Daytwo.Bench.Measuring;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Bench.Compare;

/// <summary>
/// The figures of docs/internals/dependencies.md; the jobs are in benchmarks/Packages. They have no limits, because a package that catches
/// up is no regression.
/// </summary>
internal sealed class PackagesComparison(Setting setting, string folder) : IComparison
{
    private const string Jobs = "daytwo-packages";

    public static string Name => "packages";

    public static string Description => "own code beside KubernetesClient.Aot; only when named";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        using var folder = new ScratchFolder();
        var comparison = new PackagesComparison(setting, folder.Path);
        await comparison.CompareKubernetes(ct);
        return [];
    }

    private async Task CompareKubernetes(CancellationToken ct)
    {
        using var data = new ScratchFolder();
        await using var etcd = await EtcdCluster.Start(setting.Require("etcd"), data.Path, 1, TimeProvider.System, ct);
        await using var api = await ApiServer.Start(setting.Require("kube-apiserver"), etcd, data.Path, TimeProvider.System, ct);
        setting.Say("packages: creating 2,000 pods of 8 KB …");
        await Call("kubectl", ["--kubeconfig", api.Kubeconfig, "create", "serviceaccount", "default", "-n", "default"], ct);
        await Call("twin", ["fill", "--kubeconfig", api.Kubeconfig, "--kind", "pod", "--n", "2000"], ct);
        await Compare(["kubernetes", "get", api.Kubeconfig], ct);
        await Compare(["kubernetes", "list", api.Kubeconfig], ct);
    }

    /// <summary>Measures a job in which both sides must arrive at the same result.</summary>
    private async Task Compare(string[] job, CancellationToken ct)
    {
        var (ours, package) = await Measure(job, ct);
        if (ours != package)
        {
            throw new InvalidOperationException($"{job[0]} {job[1]}: our result is '{ours}', the package's is '{package}'");
        }
    }

    /// <summary>Runs both sides in turn, prints the medians, and returns the results of their last runs.</summary>
    private async Task<(string Ours, string Package)> Measure(string[] job, CancellationToken ct)
    {
        var (ours, package) = (new List<JobRun>(), new List<JobRun>());
        for (var run = 0; run < setting.Runs; run++)
        {
            ours.Add(await RunJob(["ours", .. job], ct));
            package.Add(await RunJob(["package", .. job], ct));
        }

        Print("time", "s", run => run.Usage.WallSeconds);
        Print("cpu", "s", run => run.Usage.CpuSeconds);
        Print("rss", "MiB", run => run.Usage.PeakMiB);
        return (ours[^1].Result, package[^1].Result);

        void Print(string figure, string unit, Func<JobRun, double> value)
        {
            var (our, their) = (Figure.Median(ours.ConvertAll(value.Invoke)), Figure.Median(package.ConvertAll(value.Invoke)));
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"packages.{job[0]}.{job[1]}.{figure} ours={our:0.##}{unit} package={their:0.##}{unit} ratio={our / their:0.00}"));
        }
    }

    private async Task<JobRun> RunJob(string[] words, CancellationToken ct)
    {
        var usage = await MeasuredProgram.Run(setting.Require(Jobs).Path, words, new Dictionary<string, string>(), folder, ct);
        return new JobRun(usage, File.ReadLines(Path.Combine(folder, Jobs + ".log")).Last());
    }

    private Task<string> Call(string program, string[] words, CancellationToken ct) =>
        Output.Of(setting.Require(program).Path, words, "", ct);

    private sealed record JobRun(Usage Usage, string Result);
}
