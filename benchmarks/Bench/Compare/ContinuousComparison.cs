using System.Security.Cryptography;
using System.Text;
using Daytwo.Bench.Measuring;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Bench.Compare;

/// <summary>What a continuous backup adds to the same operator, while etcd gets 100 writes of 1 KB a second.</summary>
internal sealed class ContinuousComparison : IComparison
{
    /// <summary>Each run sees two uploads.</summary>
    private const int Seconds = 20;
    private const int Runs = 3;

    public static string Name => "continuous";

    public static string Description => "CPU and memory that a continuous backup adds to the operator at 100 writes a second, beside what is allowed";

    public static async Task<IReadOnlyList<Figure>> Run(Setting setting, CancellationToken ct)
    {
        await using var cluster = await BareCluster.Start(setting, ct);
        var (etcd, kubectl) = (cluster.Etcd, cluster.Kubectl);
        await using var s3 = await S3Server.Start(setting.Require("versitygw"), cluster.Folder, TimeProvider.System, ct);
        await s3.CreateBucket("backups", ct);
        await kubectl.Apply(Backup(etcd, s3), ct);
        await using var process = cluster.StartOperator();
        await kubectl.Run(["wait", "--for=condition=Ready", "--timeout=60s", "etcdbackup/prod"], ct);
        using var tls = EtcdTls.FromFiles(etcd.AuthorityFile, etcd.Client.Certificate, etcd.Client.Key);
        using var client = new EtcdClient(new EtcdClientOptions { Endpoints = [new Uri(etcd.Endpoints[0])], Tls = tls });

        var without = await Measure(process.Id, client, ct);
        await kubectl.Run(["patch", "etcdbackup/prod", "--type=merge", "-p", """{"spec": {"continuous": {"interval": "10s"}}}"""], ct);
        await kubectl.Run(["wait", "--for=jsonpath={.status.continuous.since}", "--timeout=3m", "etcdbackup/prod"], ct);
        var runs = new List<(double Percent, double MiB)>();
        for (var run = 0; run < Runs; run++)
        {
            runs.Add(await Measure(process.Id, client, ct));
        }

        return
        [
            new($"{Name}.cpu", "%", [.. runs.Select(run => run.Percent - without.Percent)], [3], 1) { Sides = ("measured", "allowed") },
            new($"{Name}.rss", "MiB", [.. runs.Select(run => run.MiB - without.MiB)], [30], 1) { Sides = ("measured", "allowed") },
        ];
    }

    private static async Task<(double Percent, double MiB)> Measure(int process, EtcdClient etcd, CancellationToken ct)
    {
        var before = LiveProcess.CpuSeconds(process);
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(10), TimeProvider.System);
        var writes = new List<Task>();
        while (writes.Count < Seconds * 100 && await timer.WaitForNextTickAsync(ct))
        {
            writes.Add(etcd.Put(Encoding.ASCII.GetBytes($"/load/{writes.Count % 500}"), RandomNumberGenerator.GetBytes(1024), ct).AsTask());
        }

        await Task.WhenAll(writes);
        return (100 * (LiveProcess.CpuSeconds(process) - before) / Seconds, LiveProcess.ResidentMiB(process));
    }

    private static string Backup(EtcdCluster etcd, S3Server s3) =>
        $$"""
        apiVersion: v1
        kind: Secret
        metadata: {name: all, namespace: daytwo-system}
        data: {ca.crt: {{Encoded(etcd.AuthorityFile)}}, tls.crt: {{Encoded(etcd.Client.Certificate)}}, tls.key: {{Encoded(etcd.Client.Key)}} }
        stringData:
          AWS_ACCESS_KEY_ID: "{{s3.AccessKey}}"
          AWS_SECRET_ACCESS_KEY: "{{s3.Secret}}"
          encryption.key: "{{Convert.ToBase64String(RandomNumberGenerator.GetBytes(32))}}"
        ---
        apiVersion: daytwo.dev/v1alpha1
        kind: EtcdBackup
        metadata: {name: prod}
        spec:
          schedule: "0 0 1 1 *"
          source: {endpoints: {urls: ["{{etcd.Endpoints[0]}}"], clientCertificateSecret: {name: all} } }
          store: {s3: {bucket: backups, endpoint: "{{s3.Url}}", forcePathStyle: true, credentialsSecret: {name: all} } }
          encryption: {keySecret: {name: all} }
        """;

    private static string Encoded(string file) => Convert.ToBase64String(File.ReadAllBytes(file));
}
