using Daytwo.Bench.Measuring;

namespace Daytwo.Bench.Compare;

/// <summary>
/// Whether memory grows with the snapshot: peak memory of a backup of a large database over that of one just large enough to fill every
/// buffer (a window of 4 MiB, the pools behind it, two parts of 5 MiB), without verification and with a full one, as the operator takes it.
/// Not a race with the twin, which only fills etcd.
/// </summary>
internal sealed class SizeComparison : IComparison
{
    /// <summary>Room for 16 bytes a key, which are kept while a snapshot is verified, and for the garbage collector's mood.</summary>
    private const double Limit = 1.25;

    private static readonly int[] Megabytes = [256, 2048];

    public static string Name => "snapshot-size";

    public static string Description => "backups of 256 MB and 2 GB: peak memory of the larger one over that of the smaller";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        await using var servers = await SnapshotServers.Start(setting, ct);
        var (plain, verified) = await servers.BackUpAt(Megabytes, ct);
        return [Of("rss", plain), Of("verified-rss", verified)];
    }

    private static Figure Of(string what, List<Usage> usages) =>
        new($"{Name}.{what}", "MiB", [usages[1].PeakMiB], [usages[0].PeakMiB], Limit) { Sides = ($"{Megabytes[1]}MB", $"{Megabytes[0]}MB") };
}
