using Daytwo.Bench.Measuring;

namespace Daytwo.Bench.Compare;

/// <summary>A gigabyte of objects like a cluster's, etcd → gzip 1 → S3, with digests on our side.</summary>
internal sealed class SnapshotComparison : IComparison
{
    public static string Name => "snapshot";

    public static string Description => "1 GB of objects like a cluster's: etcd to S3, gzip 1, hashed: time, CPU, peak memory";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        await using var servers = await SnapshotServers.Start(setting, ct);
        setting.Say("snapshot: seeding 1 GB …");
        await servers.Twin(["seed"], ct);
        var (ours, twin) = await servers.Compare(ct);
        var hashing = SlowHashing(setting, servers);
        return
        [
            new Figure("snapshot.time", "s", [.. ours.Select(u => u.WallSeconds)], [.. twin.Select(u => u.WallSeconds)], 0.55).Allowing(hashing),
            new Figure("snapshot.cpu", "s", [.. ours.Select(u => u.CpuSeconds)], [.. twin.Select(u => u.CpuSeconds)], 0.47).Allowing(hashing),
            new("snapshot.rss", "MiB", [.. ours.Select(u => u.PeakMiB)], [.. twin.Select(u => u.PeakMiB)], 1),
            new("snapshot.private", "MiB", [.. ours.Select(u => u.PrivateMiB)], [.. twin.Select(u => u.PrivateMiB)], 0.76),
        ];
    }

    /// <summary>
    /// Daytwo checks etcd's digest of the snapshot, and the twin does not. The limits have room for that with SHA instructions. Without
    /// them it takes several times as long, whatever Daytwo does.
    /// </summary>
    /// <returns>The seconds that the limits allow in addition.</returns>
    private static double SlowHashing(Setting setting, SnapshotServers servers)
    {
        if (HashSpeed.HasShaInstructions())
        {
            return 0;
        }

        var seconds = HashSpeed.Sha256Seconds(new FileInfo(servers.Database).Length);
        setting.Say($"{Name}: without SHA instructions the check of etcd's digest takes {seconds:0.00} s, which the limits allow in addition");
        return seconds;
    }
}
