using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Bench.Compare;
using Daytwo.Bench.Measuring;
using Daytwo.LocalCluster;

namespace Daytwo.Bench.Growth;

/// <summary><c>backup list</c>, and a retention that deletes the oldest snapshot, against a bucket that answers after 20 ms.</summary>
internal sealed class StoreGrowthComparison : IComparison
{
    /// <summary>How long a command may wait for the store, on top of its own CPU time, which depends on the machine.</summary>
    private const double WaitingSeconds = 4;

    private static readonly int[] Snapshots = [1_000, 10_000];
    private static readonly TimeSpan Distance = TimeSpan.FromMilliseconds(20);

    public static string Name => "growth-store";

    public static string Description => "backup list and prune with 1,000 and 10,000 snapshots, in a store that answers after 20 ms";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        await using var servers = await SnapshotServers.Start(setting, ct);
        using var folder = new ScratchFolder();
        await servers.Daytwo(servers.Backup("file:" + folder.Path), ct);
        var original = Directory.GetDirectories(Path.Combine(folder.Path, "snapshots")).Single();
        using var bucket = new DistantBucket(Distance);
        string[] store = ["--to", $"s3://{DistantBucket.Name}", "--s3-endpoint", await bucket.Start(ct), "--s3-path-style"];
        var (list, prune) = (new List<Usage>(), new List<Usage>());
        foreach (var count in Snapshots)
        {
            Fill(bucket, original, count);
            list.Add(await MeasuredProgram.Median(() => servers.Daytwo(["backup", "list", .. store], ct)));
            var kept = count;
            prune.Add(await MeasuredProgram.Median(() => servers.Daytwo(["backup", "prune", .. store, "--yes", $"--keep-last={--kept}"], ct)));
            if (bucket.Objects.Count != 2 * kept)
            {
                throw new InvalidOperationException($"the store should have {kept} snapshots after pruning");
            }
        }

        return [.. Figures("list", list), .. Figures("prune", prune)];

        static Figure[] Figures(string command, List<Usage> runs) =>
            GrowthFigures.Command($"{Name}.{command}", runs, WaitingSeconds + runs[^1].CpuSeconds);
    }

    /// <summary>Copies a snapshot, as if one had been taken every quarter of an hour before it.</summary>
    private static void Fill(DistantBucket bucket, string original, int count)
    {
        var document = JsonNode.Parse(File.ReadAllText(Path.Combine(original, "manifest.json")))!;
        var manifest = document["manifest"]!;
        var (newest, data) = ((DateTimeOffset)manifest["createdAt"]!, (string)manifest["stored"]!["name"]!);
        var content = File.ReadAllBytes(Path.Combine(original, data));
        for (var age = 0; age < count; age++)
        {
            var id = $"copy-{age:00000}";
            (manifest["id"], manifest["createdAt"]) = (id, newest.AddMinutes(-15 * age));
            bucket.Objects[$"snapshots/{id}/manifest.json"] = Encoding.UTF8.GetBytes(document.ToJsonString());
            bucket.Objects[$"snapshots/{id}/{data}"] = content;
        }
    }
}
