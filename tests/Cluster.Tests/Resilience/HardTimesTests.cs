using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Kubernetes;
using Daytwo.Cluster.Tests.Operator;
using Daytwo.Cluster.Tests.Runtime;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCluster.Servers;
using Daytwo.Operator;

namespace Daytwo.Cluster.Tests.Resilience;

/// <summary>The operator goes on working through what clusters put it through; a backup at the end proves it.</summary>
public sealed class HardTimesTests(Scene scene) : IClassFixture<Scene>, IAsyncLifetime
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => scene.Begin();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Failing_login_plugin_is_tried_again_logged_and_shown_by_readiness()
    {
        var credential = Path.Combine(scene.Folder, "credential.json");
        await using var running = new OperatorProcess(await KubeconfigWithPlugin(credential), scene.Folder);

        await Eventually.Get(running.Readiness, text => text.Contains("session expired", StringComparison.Ordinal), text => text);
        await Eventually.True(() => running.Log.Split("session expired").Length > 10, "the failure logged at each try");
        Assert.False(running.HasExited);

        await File.WriteAllTextAsync(credential, Credential(), Ct);
        await Eventually.Get(running.Readiness, text => text == "ok", text => text);
        await BackupWorks("after-login");
    }

    [Theory, Trait("tier", "long")]
    [InlineData("restored")]
    [InlineData("restored-as-documented", "--bump-revision", "1000000000", "--mark-compacted")]
    public async Task Operator_that_keeps_running_follows_an_etcd_that_is_restored(string backup, params string[] words)
    {
        await using var running = new OperatorProcess(scene.OperatorKubeconfig, scene.Folder, "--leader-elect=false");
        await Eventually.Get(running.Readiness, text => text == "ok", text => text);
        var snapshot = Path.Combine(scene.Folder, backup + ".db");
        await EtcdTools.Ctl(scene.Etcd, "snapshot", "save", snapshot);
        await RaiseRevision();

        await Restore(snapshot, words);

        await BackupWorks(backup);
        await Eventually.Get(running.Readiness, text => text == "ok", text => text);
        Assert.False(running.HasExited);
    }

    [Fact]
    public async Task Store_whose_answers_come_in_pieces_takes_a_backup()
    {
        await using var store = await S3Server.Start(Programs.RequireS3(), scene.Folder, TimeProvider.System, Ct);
        await store.CreateBucket(Scene.Bucket, Ct);
        await using var proxy = new HesitantProxy(new Uri(store.Url));
        await scene.Secret("s3-slow", ("AWS_ACCESS_KEY_ID", store.AccessKey), ("AWS_SECRET_ACCESS_KEY", store.Secret));
        await using var running = new OperatorProcess(scene.OperatorKubeconfig, scene.Folder);
        await BackupWorks("slow", proxy.Url, "s3-slow");
    }

    [Fact]
    public async Task Api_on_an_old_etcd_which_cannot_stream_lists_is_listed_instead()
    {
        using var stop = new CancellationTokenSource();
        using var transport = new HttpApiTransport(ConnectedApi.Connection(scene.OperatorKubeconfig), TimeProvider.System);
        var old = new OldEtcd(transport);
        var running = OperatorProgram.Run(
            old, "test", new OperatorOptions { Identity = "operator", LeaderElect = false }, RealServices.Create(), stop.Token);
        await BackupWorks("old-etcd");
        Assert.NotEqual(0, old.Refused);
        await stop.CancelAsync();
        await running;
    }

    private async Task BackupWorks(string name, string? endpoint = null, string credentials = "s3")
    {
        await scene.Backup(name, endpoint: endpoint, credentials: credentials);
        await scene.Wait($"etcdbackup/{name}", "condition=Complete");
    }

    /// <summary>A kubeconfig whose plugin prints a file, and fails while there is none.</summary>
    private async Task<string> KubeconfigWithPlugin(string credential)
    {
        var text = await File.ReadAllTextAsync(scene.OperatorKubeconfig, Ct);
        var script = $"cat {credential} 2>/dev/null || {{ echo session expired >&2; exit 1; }}";
        var path = Path.Combine(scene.Folder, "plugin.kubeconfig");
        await File.WriteAllTextAsync(
            path,
            text[..text.IndexOf("    client-certificate-data:", StringComparison.Ordinal)]
                + $"    exec: {{apiVersion: client.authentication.k8s.io/v1, command: /bin/sh, args: [-c, '{script}']}}\n",
            Ct);
        return path;
    }

    private string Credential()
    {
        var lines = File.ReadAllLines(scene.OperatorKubeconfig);
        var status = new JsonObject
        {
            ["clientCertificateData"] = Data("client-certificate-data:"),
            ["clientKeyData"] = Data("client-key-data:"),
        };
        return new JsonObject
        {
            ["apiVersion"] = "client.authentication.k8s.io/v1",
            ["kind"] = "ExecCredential",
            ["status"] = status,
        }.ToJsonString();

        string Data(string field) =>
            Encoding.ASCII.GetString(
                Convert.FromBase64String(lines.Single(l => l.Contains(field, StringComparison.Ordinal)).Split(": ")[1]));
    }

    /// <summary>Makes changes that the snapshot lacks: more than the apiserver makes when it starts.</summary>
    private async Task RaiseRevision()
    {
        using var tls = EtcdTools.Tls(scene.Etcd);
        using var client = EtcdTools.Client(scene.Etcd, tls);
        for (var i = 0; i < 1000; i++)
        {
            await client.Put("/other"u8.ToArray(), "x"u8.ToArray(), Ct);
        }
    }

    private async Task Restore(string snapshot, string[] words)
    {
        await scene.Api.Kill();
        await Task.WhenAll(scene.Etcd.Members.Select(m => m.Kill()));
        var cluster = string.Join(',', scene.Etcd.Members.Select(m => $"{m.Name}={m.PeerUrl}"));
        foreach (var member in scene.Etcd.Members)
        {
            Directory.Delete(member.Directory, recursive: true);
            var (code, output) = await EtcdTools.Utl([
                "snapshot", "restore", snapshot, "--data-dir", member.Directory, "--name", member.Name, "--initial-cluster", cluster,
                "--initial-advertise-peer-urls", member.PeerUrl,
                .. words,
            ]);
            Assert.True(code == 0, output);
        }

        await Task.WhenAll(scene.Etcd.Members.Select(m => m.Restart(Ct)));
        await scene.Api.Restart(Ct);
    }

    /// <summary>Answers as an apiserver does whose etcd is older than 3.4.31 or 3.5.13.</summary>
    private sealed class OldEtcd(IApiTransport api) : IApiTransport
    {
        public int Refused { get; private set; }

        public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
        {
            if (!request.Path.Contains("sendInitialEvents=true", StringComparison.Ordinal))
            {
                return api.Send(request, ct);
            }

            Refused++;
            return new(
                new ApiResponse(
                    500,
                    new MemoryStream(
                        """{"kind":"Status","status":"Failure","message":"etcd has no progress yet","reason":"InternalError","code":500}"""u8.ToArray())));
        }
    }
}
