using Daytwo.Bench.Compare;
using Daytwo.Bench.Measuring;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Bench.Limits;

/// <summary>Real backups of an empty etcd, each with one file that was made too large.</summary>
internal static class OversizedBackups
{
    public static async Task<IReadOnlyList<OversizedInput>> Make(Setting setting, OversizedFiles files, string folder, CancellationToken ct)
    {
        await using var etcd = await EtcdCluster.Start(setting.Require("etcd"), folder, 1, TimeProvider.System, ct);
        var (longStore, snapshot) = await BackUp("long-snapshot", "*.db.gz");
        var packed = await File.ReadAllBytesAsync(snapshot, ct);
        await File.AppendAllBytesAsync(snapshot, OversizedFiles.Packed(2000), ct);
        var (paddedStore, manifest) = await BackUp("long-manifest", "manifest.json");
        await File.AppendAllTextAsync(manifest, new string(' ', 300 << 20), ct);
        var layers = files.Write("layers.db.gz", OversizedFiles.Gzip(OversizedFiles.Gzip(packed)));
        return
        [
            new("stored-snapshot", "is longer than", "backup", "verify", "--to", longStore),
            new("manifest", "1 MiB", "backup", "verify", Path.GetFileName(Path.GetDirectoryName(manifest))!, "--to", paddedStore),
            new("snapshot-file", "64 MiB", "snapshot", "status", snapshot),
            new("snapshot-layers", "2 layers", "snapshot", "status", layers),
        ];

        async Task<(string Store, string File)> BackUp(string name, string pattern)
        {
            var store = Path.Combine(folder, name);
            string[] words =
            [
                "backup", "now", "--to", "file:" + store, "--endpoints", etcd.Endpoints[0], "--cacert", etcd.AuthorityFile,
                "--cert", etcd.Client.Certificate, "--key", etcd.Client.Key,
            ];
            await Output.Of(setting.Daytwo, words, "", ct);
            return ("file:" + store, Directory.GetFiles(store, pattern, SearchOption.AllDirectories).Single());
        }
    }
}
