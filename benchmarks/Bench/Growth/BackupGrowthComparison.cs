using Daytwo.Bench.Compare;

namespace Daytwo.Bench.Growth;

/// <summary>A backup from one member into S3, without verification and with the full one that the operator makes.</summary>
internal sealed class BackupGrowthComparison : IComparison
{
    private static readonly int[] Megabytes = [800, 8_000];

    public static string Name => "growth-backup";

    public static string Description => "backups of 800 MB and 8 GB: time and peak memory";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        await using var servers = await SnapshotServers.Start(setting, ct);
        var (plain, verified) = await servers.BackUpAt(Megabytes, backUp => backUp(), ct);
        return
        [
            GrowthFigures.Linear($"{Name}.time", "s", plain.Select(usage => usage.WallSeconds)),
            GrowthFigures.Linear($"{Name}.cpu", "s", plain.Select(usage => usage.CpuSeconds)),
            GrowthFigures.Constant($"{Name}.rss", "MiB", plain.Select(usage => usage.PeakMiB)),
            GrowthFigures.Linear($"{Name}.verified-time", "s", verified.Select(usage => usage.WallSeconds)),
            // A full verification keeps 16 bytes for each key.
            GrowthFigures.Linear($"{Name}.verified-rss", "MiB", verified.Select(usage => usage.PeakMiB)),
        ];
    }
}
