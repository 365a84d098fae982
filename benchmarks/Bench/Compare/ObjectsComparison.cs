using System.Text;
using Daytwo.Bench.Measuring;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.LocalCluster;

namespace Daytwo.Bench.Compare;

/// <summary>
/// Listing the Deployments of one namespace from a stored snapshot of a gigabyte, over decompressing it with gzip: nobody can be faster
/// than that by much. Not a race with the twin, which only fills etcd.
/// </summary>
internal sealed class ObjectsComparison : IComparison
{
    private const int Deployments = 20;
    private const int Runs = 3;

    public static string Name => "objects";

    public static string Description => "Deployments of one namespace in a stored snapshot of 1 GB, over decompressing it: time";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        using var folder = new ScratchFolder();
        var store = Path.Combine(folder.Path, "store");
        await using (var servers = await SnapshotServers.Start(setting, ct))
        {
            setting.Say("objects: seeding 1 GB …");
            await servers.Twin(["seed"], ct);
            await Fill(servers, ct);
            await Measure(setting.Daytwo, servers.Backup("file:" + store), folder, ct);
        }

        var data = Directory.GetFiles(store, "*.db.gz", SearchOption.AllDirectories).Single();
        var (ours, gzip) = (new List<Usage>(), new List<Usage>());
        for (var run = 0; run < Runs; run++)
        {
            gzip.Add(await Measure("/usr/bin/gzip", ["--test", data], folder, ct));
            ours.Add(await Measure(setting.Daytwo, ["backup", "objects", "--to", "file:" + store, "-n", "shop", "deployments"], folder, ct));
            setting.Say($"run {run + 1} of {Runs}: ours {ours[^1]}, gzip {gzip[^1]}");
        }

        return
        [
            new("objects.time", "s", [.. ours.Select(u => u.WallSeconds)], [.. gzip.Select(u => u.WallSeconds)], 2) { Sides = ("ours", "gzip") },
        ];
    }

    private static Task<Usage> Measure(string program, IEnumerable<string> words, ScratchFolder folder, CancellationToken ct) =>
        MeasuredProgram.Run(program, words, new Dictionary<string, string>(), folder.Path, ct);

    private static async Task Fill(SnapshotServers servers, CancellationToken ct)
    {
        var etcd = servers.Etcd;
        using var tls = EtcdTls.FromFiles(etcd.AuthorityFile, etcd.Client.Certificate, etcd.Client.Key);
        using var client = new EtcdClient(new EtcdClientOptions { Endpoints = [.. etcd.Endpoints.Select(e => new Uri(e))], Tls = tls });
        for (var number = 0; number < Deployments; number++)
        {
            var json = $$"""{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web-{{number}}", "namespace": "shop"} }""";
            await client.Put(Encoding.ASCII.GetBytes($"/registry/deployments/shop/web-{number}"), Encoding.ASCII.GetBytes(json), ct);
        }
    }
}
