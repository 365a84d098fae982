using Daytwo.Bench.Measuring;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Bench.Compare;

/// <summary>An etcd and an S3 server, and both sides' snapshot of the one into the other.</summary>
internal sealed class SnapshotServers : IAsyncDisposable
{
    private const string Bucket = "bench";
    private const int ObjectBytes = 8_000;

    private readonly Setting _setting;
    private readonly ScratchFolder _folder;
    private readonly S3Server _s3;
    private readonly Dictionary<string, string> _keys;
    private int _megabytes;

    private SnapshotServers(Setting setting, ScratchFolder folder, EtcdCluster etcd, S3Server s3)
    {
        (_setting, _folder, Etcd, _s3) = (setting, folder, etcd, s3);
        _keys = new() { ["AWS_ACCESS_KEY_ID"] = s3.AccessKey, ["AWS_SECRET_ACCESS_KEY"] = s3.Secret, ["AWS_REGION"] = "us-east-1" };
    }

    public EtcdCluster Etcd { get; }

    /// <summary>The file that etcd sends as its snapshot.</summary>
    public string Database => Path.Combine(Etcd.Members[0].Directory, "member", "snap", "db");

    public static async Task<SnapshotServers> Start(Setting setting, CancellationToken ct)
    {
        var folder = new ScratchFolder();
        var etcd = await EtcdCluster.Start(
            setting.Require("etcd"), folder.Path, 1, TimeProvider.System, ct, "--quota-backend-bytes=8589934592");
        var s3 = await S3Server.Start(setting.Require("versitygw"), folder.Path, TimeProvider.System, ct);
        await s3.CreateBucket(Bucket, ct);
        return new SnapshotServers(setting, folder, etcd, s3);
    }

    /// <summary>Runs the twin with the etcd's address and certificates behind the given words.</summary>
    public Task<Usage> Twin(IEnumerable<string> words, CancellationToken ct) =>
        MeasuredProgram.Run(
            _setting.Require("twin").Path,
            [.. words, "--endpoints", Etcd.Endpoints[0], .. Certificates("cacert", "cert", "key")],
            _keys,
            _folder.Path,
            ct);

    /// <summary>Both sides in turn, several times: the same snapshot, gzip 1, with digests.</summary>
    public async Task<(List<Usage> Ours, List<Usage> Twin)> Compare(CancellationToken ct)
    {
        var (ours, twin) = (new List<Usage>(), new List<Usage>());
        for (var run = 0; run < _setting.Runs; run++)
        {
            twin.Add(await Twin(["snapshot", "--s3", _s3.Url, "--bucket", Bucket, "--object", "twin.db.gz"], ct));
            ours.Add(await BackUp("none", ct));
            _setting.Say($"run {run + 1} of {_setting.Runs}: ours {ours[^1]}, twin {twin[^1]}");
        }

        return (ours, twin);
    }

    /// <summary>Adds objects like a cluster's until etcd has so many megabytes of them.</summary>
    public async Task FillUpTo(int megabytes, CancellationToken ct)
    {
        await Twin(["seed", "--n", $"{(megabytes - _megabytes) * (1_000_000 / ObjectBytes)}", "--bytes", $"{ObjectBytes}"], ct);
        _megabytes = megabytes;
    }

    /// <summary>Backups without verification and with a full one, at each size.</summary>
    public async Task<(List<Usage> Plain, List<Usage> Verified)> BackUpAt(int[] megabytes, CancellationToken ct)
    {
        var (plain, verified) = (new List<Usage>(), new List<Usage>());
        foreach (var size in megabytes)
        {
            _setting.Say($"filling etcd up to {size} MB …");
            await FillUpTo(size, ct);
            // Every size starts from the page cache, which may have dropped pages while the database filled. Another program
            // reads the file, because .NET would ask for the lock that etcd holds.
            await Output.Of("cksum", [Database], "", ct);
            plain.Add(await BackUp("none", ct));
            verified.Add(await BackUp("full", ct));
            _setting.Say($"a backup of {size} MB took {plain[^1]}, a verified one {verified[^1]}");
        }

        return (plain, verified);
    }

    /// <summary>Makes our backup into the bucket, and then empties the bucket.</summary>
    public async Task<Usage> BackUp(string verify, CancellationToken ct)
    {
        var usage = await Daytwo([.. Backup($"s3://{Bucket}/ours", verify), "--s3-endpoint", _s3.Url, "--s3-path-style"], ct);
        Directory.Delete(Path.Combine(_s3.Directory, Bucket), recursive: true);
        await _s3.CreateBucket(Bucket, ct);
        return usage;
    }

    /// <summary>Runs our program with the keys of the bucket.</summary>
    public Task<Usage> Daytwo(IEnumerable<string> words, CancellationToken ct) =>
        MeasuredProgram.Run(_setting.Daytwo, words, _keys, _folder.Path, ct);

    /// <summary>The words that make our backup into a store.</summary>
    public IEnumerable<string> Backup(string store, string verify = "none") =>
    [
        "backup", "now", "--endpoints", Etcd.Endpoints[0], .. Certificates("cacert", "cert", "key"),
        "--to", store, "--insecure-unencrypted", "--verify", verify, "-o", "json",
    ];

    private string[] Certificates(string authority, string certificate, string key) =>
        ["--" + authority, Etcd.AuthorityFile, "--" + certificate, Etcd.Client.Certificate, "--" + key, Etcd.Client.Key];

    public async ValueTask DisposeAsync()
    {
        await _s3.DisposeAsync();
        await Etcd.DisposeAsync();
        _folder.Dispose();
    }
}
