using System.Globalization;
using Daytwo.Bench.Measuring;
using Daytwo.LocalCluster;

namespace Daytwo.Bench.Compare;

/// <summary>
/// How long <c>daytwo lab up</c> and <c>lab verify</c> take together, and what the lab costs when nobody uses it, beside what it may.
/// Debian and the images are cached, and nothing else should run on the host.
/// </summary>
internal sealed class LabComparison : IComparison
{
    private const int Runs = 3;
    private const double MostSeconds = 38;
    private const double MostMiB = 2560;
    private const double MostCores = 0.3;

    /// <summary>Until what a new cluster does at first is over.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Watching = TimeSpan.FromMinutes(2);

    public static string Name => "lab";

    public static string Description => "a cluster on six machines of this host: time until it works, memory and CPU when idle";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        if (!BenchLab.IsPossible(setting, Name))
        {
            return [];
        }

        using var folder = new ScratchFolder();
        // The first fills the caches.
        await Daytwo(setting, folder, "up", ct);
        await Daytwo(setting, folder, "down", ct);
        var before = HostUsage.UsedMiB();
        var (seconds, memory, cores) = (new double[Runs], 0d, 0d);
        for (var run = 0; run < Runs; run++)
        {
            seconds[run] = await Daytwo(setting, folder, "up", ct) + await Daytwo(setting, folder, "verify", ct);
            setting.Say(string.Create(CultureInfo.InvariantCulture, $"{Name}: run {run + 1} of {Runs}: {seconds[run]:0} s"));
            if (run == Runs - 1)
            {
                await Task.Delay(Settling, TimeProvider.System, ct);
                memory = HostUsage.UsedMiB() - before;
                cores = await HostUsage.Cores($"daytwo-{BenchLab.Name}-", Watching, ct);
            }

            await Daytwo(setting, folder, "down", ct);
        }

        return
        [
            Of("ready", "s", seconds, MostSeconds), Of("idle-memory", "MiB", [memory], MostMiB), Of("idle-cpu", "cores", [cores], MostCores),
        ];
    }

    private static Figure Of(string what, string unit, double[] measured, double most) =>
        new($"{Name}.{what}", unit, measured, [most], 1) { Sides = ("ours", "allowed") };

    private static async Task<double> Daytwo(Setting setting, ScratchFolder folder, string command, CancellationToken ct) =>
        (await MeasuredProgram.Run(
            setting.Daytwo, ["lab", command, "--name", BenchLab.Name], new Dictionary<string, string>(), folder.Path, ct)).WallSeconds;
}
