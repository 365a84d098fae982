using Daytwo.Bench.Compare;

namespace Daytwo.Bench.Growth;

/// <summary>A backup from one member into S3, without verification and with the full one that the operator makes.</summary>
internal sealed class BackupGrowthComparison : IComparison
{
    private static readonly int[] Megabytes = [800, 8_000];

    public static string Name => "growth-backup";

    public static string Description => "backups of 800 MB and 8 GB: CPU time and peak memory";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        await using var servers = await StartServers(setting, ct);
        var (plain, verified) = await servers.BackUpAt(Megabytes, ct);
        return
        [
            // Wall time would measure the disk, from which etcd reads the large database.
            GrowthFigures.Linear($"{Name}.cpu", "s", plain.Select(usage => usage.CpuSeconds)),
            GrowthFigures.Constant($"{Name}.rss", "MiB", plain.Select(usage => usage.PeakMiB)),
            GrowthFigures.Linear($"{Name}.verified-cpu", "s", verified.Select(usage => usage.CpuSeconds)),
            // A full verification keeps 16 bytes for each key.
            GrowthFigures.Linear($"{Name}.verified-rss", "MiB", verified.Select(usage => usage.PeakMiB)),
        ];
    }

    /// <summary>
    /// With Go's default, etcd's garbage collector takes more than half of its CPU time during the large backup, 40 times as much as during
    /// the usual one. On shared cores the figures would then measure etcd, so the servers collect less often at both sizes.
    /// </summary>
    private static async Task<SnapshotServers> StartServers(Setting setting, CancellationToken ct)
    {
        var before = Environment.GetEnvironmentVariable("GOGC");
        Environment.SetEnvironmentVariable("GOGC", "800");
        try
        {
            return await SnapshotServers.Start(setting, ct);
        }
        finally
        {
            Environment.SetEnvironmentVariable("GOGC", before);
        }
    }
}
