using System.Net;
using Daytwo.Cluster.Tests.Operator;
using Daytwo.Cluster.Tests.Webhooks;
using Daytwo.Kubernetes.Objects;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;
using Daytwo.Operator.EtcdBackups.Decisions;
using Daytwo.Rules.Webhooks;

namespace Daytwo.Cluster.Tests.Monitoring;

/// <summary>The alerts that <see cref="WatchedClusterTests"/> leaves out, because their faults take minutes or need webhooks.</summary>
[Trait("tier", "long")]
public sealed class RareFaultTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Slow_clock_damaged_store_hanging_disk_and_impossible_upgrade_fire()
    {
        await using var scene = new Scene();
        await scene.Begin();
        var metrics = new IPEndPoint(IPAddress.Loopback, FreePort.Take());
        await using var prometheus = await PrometheusServer.Start(scene.Folder, [PrometheusServer.Local(metrics.Port)]);
        await scene.Apply("{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: c0}, spec: {}}");
        await scene.Kubectl.Succeeds("patch", "host", "c0", "--subresource=status", "--type=merge", "-p", """
            {"status": {"role": "Controller", "programs": [{"name": "kube-apiserver", "unit": "kube-apiserver.service", "version": "1.35.4"}]}}
            """);
        await scene.Apply("{apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {name: far}, spec: {version: v1.37.1}}");
        await scene.Apply("""
            {apiVersion: daytwo.dev/v1alpha1, kind: NodeUpgrade, metadata: {name: often},
             spec: {system: {updates: All}, repeat: true, paused: true, window: {schedule: '* * * * *', duration: 1s}}}
            """);
        await File.WriteAllTextAsync(Manifest(scene, "damaged", "old"), "{", Ct);
        await Backup(scene, "damaged", "schedule: '* * * * *'");
        var pipe = await HangingBackup(scene);
        await using (new RunningOperator(scene.OperatorKubeconfig, metrics: metrics))
        {
            try
            {
                await Fires(prometheus, "DaytwoEtcdBackupStuck");
            }
            finally
            {
                using var end = File.OpenHandle(pipe, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
                File.Delete(pipe);
            }

            await Fires(prometheus, "DaytwoNodeUpgradeBlocked");
            await Fires(prometheus, "DaytwoNodeUpgradeOverdue");
            await Fires(prometheus, "DaytwoEtcdBackupDegraded");
        }

        await Backup(scene, "late", "schedule: '* * * * *'");
        await using var behind = new RunningOperator(
            scene.OperatorKubeconfig, time: new ShiftedTime(-TimeSpan.FromHours(1)), metrics: metrics);
        await Fires(prometheus, "DaytwoEtcdBackupLate");
    }

    [Fact]
    public async Task Rule_that_a_replica_cannot_load_and_webhooks_that_are_down_fire()
    {
        using var folder = new ScratchFolder();
        await using var scene = await WebhookScene.Start(Ct);
        await using var running = new RunningOperator(scene.Api.Kubeconfig);
        await using (var replica = new RunningWebhooks(scene.Api.Kubeconfig, "a", WebhookTarget.OfUrl(scene.Balancer.Url)))
        {
            await using var ofReplica = await PrometheusServer.Start(folder.Path, [PrometheusServer.Local(replica.Probe.Port)]);
            scene.Balancer.Use(replica.Listen);
            await scene.Apply(WebhookRules.FixedTags());
            await scene.Kubectl.Succeeds("wait", "--for=condition=Ready", "admissionrule/fixed-tags", "--timeout=120s");
            await scene.Apply(WebhookRules.FixedTags("wrong").Replace("endsWith(", "endsWith((", StringComparison.Ordinal));
            await Fires(ofReplica, "DaytwoRulesNotLoaded");
        }

        await scene.Kubectl.Succeeds("create", "serviceaccount", "prometheus");
        await scene.Kubectl.Succeeds("create", "clusterrolebinding", "prometheus", "--clusterrole=system:monitoring", "--serviceaccount=default:prometheus");
        var token = await scene.Kubectl.Succeeds("create", "token", "prometheus");
        await using var ofApi = await PrometheusServer.Start(
            folder.Path, [PrometheusServer.Api(new Uri(scene.Api.Url), "/metrics", scene.Api.Authority.CertificateFile, token)]);
        await ofApi.HasData("up == 1");
        await Passes();
        await Fires(ofApi, "DaytwoWebhooksSkipped");

        Task Passes() => Eventually.Get(() => scene.Pod("nginx:latest"), answer => answer.Code == 0, answer => answer.Error);
    }

    /// <summary>Opening a named pipe blocks like a file on a dead network disk, until somebody opens its other end.</summary>
    private static async Task<string> HangingBackup(Scene scene)
    {
        await Backup(scene, "hanging", "activeDeadlineSeconds: 10");
        var owner = new ObjectMeta { Name = "hanging", Uid = await scene.Get("etcdbackup/hanging", "{.metadata.uid}") };
        var pipe = Manifest(scene, "hanging", RunId.Of(owner, generation: null, scheduledFor: null));
        (await DaytwoProgram.Run("mkfifo", new Dictionary<string, string>(), null, pipe)).Good();
        return pipe;
    }

    private static string Manifest(Scene scene, string store, string id) =>
        Path.Combine(Directory.CreateDirectory(Path.Combine(scene.Folder, store, "snapshots", id)).FullName, "manifest.json");

    private static Task Backup(Scene scene, string name, string spec) => scene.Apply($$"""
        apiVersion: daytwo.dev/v1alpha1
        kind: EtcdBackup
        metadata: {name: {{name}} }
        spec:
          source: {endpoints: {urls: ['{{scene.Etcd.Endpoints[0]}}'], clientCertificateSecret: {name: etcd-client} } }
          store: {filesystem: {directory: {{scene.Folder}}/{{name}} } }
          {{spec}}
        """);

    private static async Task Fires(PrometheusServer prometheus, string alert)
    {
        for (var seconds = 0; !await IsFiring(prometheus, alert); seconds++)
        {
            Assert.True(seconds < 300, $"{alert} does not fire, but {await prometheus.Query("ALERTS")}");
            await Task.Delay(TimeSpan.FromSeconds(1), Ct);
        }
    }

    private static async Task<bool> IsFiring(PrometheusServer prometheus, string alert) => await prometheus.Query($"ALERTS{{alertname='{alert}'}}") != "[]";
}
