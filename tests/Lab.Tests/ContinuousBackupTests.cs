using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Etcd;
using Daytwo.Etcd.Tls;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Lab.Tests;

/// <summary>Every change of a whole cluster is stored, and comes back.</summary>
[Trait("tier", "long")]
public sealed class ContinuousBackupTests
{
    private const string Continuous = """{"schedule": "*/4 * * * *", "rpo": "1h", "continuous": {"interval": "10s", "keep": "7d"}}""";

    /// <summary>The time of each write of the load, by its revision.</summary>
    private readonly ConcurrentDictionary<long, DateTimeOffset> _written = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>No snapshot ever has it: it comes and goes between two.</summary>
    [Fact]
    public async Task Deleted_namespace_comes_back_with_one_command_and_its_pods_find_their_data()
    {
        await using var lab = new TestLab("n", "--controllers", "1", "--workers", "1");
        var store = await LabStore.Start(lab, Continuous.Replace("*/4 * * * *", "0 0 1 1 *", StringComparison.Ordinal));
        await lab.Ssh("w0", "mkdir /var/lib/orders && echo 42 > /var/lib/orders/first");
        await lab.Apply("""
            {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: coupons.shop.example.com},
             spec: {group: shop.example.com, scope: Namespaced, names: {kind: Coupon, plural: coupons},
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {percent: {type: integer}}}}}]}}
            """);
        await TestLab.Until(() => lab.Kubectl("apply", "-f", Path.Combine(AppContext.BaseDirectory, "testdata", "shop.yaml")), _ => true, TimeSpan.FromMinutes(1));
        await PodsRun();
        (await lab.Kubectl("-n", "shop", "patch", "configmap", "web", "-p", """{"data": {"colour": "blue"}}""")).Good();
        (await lab.Kubectl("delete", "namespace", "shop")).Good();
        var history = await TestLab.Until(
            () => store.Daytwo("backup", "history", "-n", "shop", "configmap/web"), text => text.Contains("deleted", StringComparison.Ordinal), TimeSpan.FromMinutes(1));
        Assert.Contains("red → blue", history, StringComparison.Ordinal);

        (await store.Daytwo("backup", "recover", "namespace/shop", "--spec", lab.File("cluster.yaml"), "--yes")).Good();

        await PodsRun();
        Assert.Equal("42\nsesame", await lab.Ssh("w0", "cat /proc/[0-9]*/root/orders/first /proc/[0-9]*/root/login/password"));
        var kept = await lab.Kubectl("-n", "shop", "get", "coupon/spring", "configmap/web", "service/web", "-o", "jsonpath={..percent} {..colour} {..port}");
        Assert.Equal("10 blue 80", kept.Good());

        Task PodsRun() => TestLab.Until(
            () => lab.Kubectl("-n", "shop", "get", "pods", "-o", "jsonpath={.items[*].status.phase}"), phases => phases == "Running Running", TimeSpan.FromMinutes(3));
    }

    [Fact]
    public async Task Random_moments_are_what_etcd_had_although_both_leaders_change_every_minute()
    {
        await using var lab = new TestLab("m");
        var store = await LabStore.Start(lab, Continuous);
        await lab.Until("etcdbackup/lab", "{.status.continuous.since}", since => since.Length > 0);
        var ports = FreePort.Take(3);
        await using var tunnel = ChildProcess.Start(
            "/usr/bin/ssh",
            ["-F", lab.File("ssh_config"), "-N", .. ports.Select((port, index) => $"-L127.0.0.1:{port}:10.240.0.1{index}:2379"), "lb"],
            lab.File("tunnel.log"));
        using var tls = EtcdTls.FromPem(await Client("ca.crt"), await Client("tls.crt"), await Client("tls.key"));
        using var etcd = new EtcdClient(new EtcdClientOptions { Endpoints = [.. ports.Select(port => new Uri($"https://127.0.0.1:{port}"))], Tls = tls });
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        var writing = Write(etcd, timer);
        var (random, seen, lostAfterDeath) = (new Random(1), new Dictionary<long, List<string>>(), new List<double>());
        for (var minute = 0; minute < 10; minute++)
        {
            var end = Task.Delay(TimeSpan.FromMinutes(1), Ct);
            await ChangeLeaders(lab, etcd);
            while (!end.IsCompleted)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), Ct);
                lostAfterDeath.Add(SecondsNotStored(lab));
            }

            while (seen.Count < 2 * (minute + 1))
            {
                var revision = random.NextInt64(Math.Max(_written.Keys.Min(), _written.Keys.Max() - 6000), _written.Keys.Max());
                seen[revision] = await OpenedDatabase.Everything(etcd, revision, Ct);
            }
        }

        await Task.Delay(TimeSpan.FromSeconds(15), Ct);
        (await lab.Lab("cut-power", "c0", "c1", "c2", "w0", "w1")).Good();
        timer.Dispose();
        await writing;
        var lost = SecondsNotStored(lab);
        TestContext.Current.SendDiagnosticMessage($"{_written.Count} writes; {lost:0.0} s lost; {lostAfterDeath.Max():0.0} s at most after a leader's death");
        foreach (var (revision, keys) in seen)
        {
            using var folder = new ScratchFolder();
            (await store.Daytwo("backup", "get", "--at", $"{revision}", "--out", folder.Path + "/moment.db")).Good();
            await using var opened = await OpenedDatabase.Open(folder.Path + "/moment.db", folder, "data", Ct);
            Assert.Equal(keys, await OpenedDatabase.Everything(opened.Client, revision, Ct));
        }

        var (moment, then) = seen.ElementAt(10);
        (await lab.Lab("up", "--bare")).Good();
        (await store.Daytwo("restore", "apply", "--at", $"{moment}", "--spec", lab.File("cluster.yaml"), "--yes")).Good();
        Assert.Equal(then.Where(IsOfLoad), (await OpenedDatabase.Everything(etcd, 0, Ct)).Where(IsOfLoad));
        await TestLab.Until(() => lab.Kubectl("get", "nodes"), _ => true, TimeSpan.FromMinutes(2));
        Assert.InRange(lost, 0, 15);
        Assert.InRange(lostAfterDeath.Max(), 0, 35);

        Task<string> Client(string key) => LabStore.Secret(lab, "etcd-client", key);
    }

    private static bool IsOfLoad(string key) => key.StartsWith(Convert.ToHexString("/load/"u8), StringComparison.Ordinal);

    private static async Task ChangeLeaders(TestLab lab, EtcdClient etcd)
    {
        var holders = (await lab.Kubectl("-n", "daytwo-system", "get", "leases", "-o", "jsonpath={..holderIdentity}")).Good();
        var pod = JsonNode.Parse((await lab.Kubectl("-n", "daytwo-system", "get", "pods", "-o", "json")).Good())!["items"]!.AsArray()
            .First(pod => holders.Contains((string)pod!["metadata"]!["name"]!, StringComparison.Ordinal))!;
        var container = ((string)pod["status"]!["containerStatuses"]![0]!["containerID"]!).Split("//")[1];
        await lab.Ssh((string)pod["spec"]!["nodeName"]!, $"ctr --namespace k8s.io tasks kill --signal KILL {container}");
        // kubelet would wait longer before each restart.
        (await lab.Kubectl("-n", "daytwo-system", "delete", "pod", (string)pod["metadata"]!["name"]!, "--wait=false")).Good();
        var members = (await etcd.View(Ct)).Endpoints.Where(one => one.Status is not null).ToLookup(one => one.Status!.IsLeader);
        await etcd.MoveLeader(members[true].First().Endpoint, members[false].First().Status!.MemberId, Ct);
    }

    /// <summary>What a disaster would cost now: from the first write that the bucket lacks to the last one.</summary>
    private double SecondsNotStored(TestLab lab)
    {
        var stored = Directory.EnumerateFiles(lab.File("machines/lb/root/srv/buckets/backups/lab/changes"), "*.enc", SearchOption.AllDirectories)
            .Max(file => long.Parse(Path.GetFileName(file).Split('-')[1], CultureInfo.InvariantCulture));
        var missing = _written.Where(write => write.Key > stored).Select(write => write.Value).ToArray();
        return missing.Length == 0 ? 0 : (missing.Max() - missing.Min()).TotalSeconds;
    }

    /// <summary>Ten writes at each tick.</summary>
    private async Task Write(EtcdClient etcd, PeriodicTimer timer)
    {
        var pending = new List<Task>();
        for (var number = 0; await timer.WaitForNextTickAsync(Ct); number += 10)
        {
            pending.RemoveAll(write => write.IsCompletedSuccessfully);
            pending.AddRange(Enumerable.Range(number, 10).Select(Put));
        }

        await Task.WhenAll(pending);

        async Task Put(int number)
        {
            try
            {
                var written = await etcd.Put(Encoding.ASCII.GetBytes($"/load/{number % 500}"), Encoding.ASCII.GetBytes($"{number,200}"), Ct);
                _written[written] = DateTimeOffset.UtcNow;
            }
            catch (EtcdException)
            {
                // Without a leader some fail, and nobody expects those in a backup.
            }
        }
    }
}
