using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Operator;
using Daytwo.Cluster.Tests.Support;
using Daytwo.LocalCluster.Processes;

namespace Daytwo.Cluster.Tests.Monitoring;

/// <summary>A real Prometheus watches the operator on a real apiserver. The test writes what agents of machines would report.</summary>
public sealed class WatchedClusterTests(Scene scene) : IClassFixture<Scene>, IAsyncLifetime
{
    private const string Year = "schedule: \"0 0 1 1 *\"";

    public async ValueTask InitializeAsync()
    {
        Programs.Require("prometheus");
        await scene.Begin();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact, Trait("tier", "long")]
    public async Task Healthy_cluster_is_silent_each_fault_fires_and_the_dashboard_shows_all_of_it()
    {
        var port = FreePort.Take();
        await using var prometheus = await PrometheusServer.Start(scene.Folder, [PrometheusServer.Local(port)]);
        await prometheus.Fires("DaytwoOperatorDown");

        await scene.Apply(ApiServerSlice.Yaml(1));
        await using (new RunningOperator(
            scene.OperatorKubeconfig, reach: _ => new Uri(scene.Api.Url), metrics: new IPEndPoint(IPAddress.Loopback, port)))
        {
            await prometheus.Fires("DaytwoEtcdBackupMissing");

            await BeHealthy();
            await scene.Wait("etcdbackup/good", "condition=Ready");
            await scene.Wait("certrotation/good", "condition=Ready");
            await scene.Wait("admissionrule/good", "condition=Ready");
            await prometheus.Fires();

            await BreakAll();
            await prometheus.Fires(
                "DaytwoEtcdBackupNotReady unreachable",
                "DaytwoEtcdBackupNotReady failing",
                "DaytwoEtcdBackupTooOld old",
                "DaytwoRestoreDrillFailed old",
                "DaytwoHostSilent silent",
                "DaytwoHostNotReady broken",
                "DaytwoHostServiceFault broken",
                "DaytwoHostDiskNearlyFull broken",
                "DaytwoEtcdMemberMissing broken",
                "DaytwoHostPodNetworkBroken broken",
                "DaytwoEtcdUnhealthy broken",
                "DaytwoCertificateExpiresSoon expired",
                "DaytwoCertificateExpiresNow expired",
                "DaytwoCertRotationFailed expired",
                "DaytwoNodeUpgradeStopped stopped",
                "DaytwoNodePoolNotReady cloudless",
                "DaytwoAdmissionRuleNotReady wrong");
            await Report("host", "c0", """
                {"etcd": {"memberID": "1", "role": "Leader", "databaseBytes": 9, "inUseBytes": 9, "quotaBytes": 99, "leaderChanges": 1, "diskMilliseconds": 4}}
                """);
            foreach (var query in Queries())
            {
                await prometheus.HasData(query.Replace("$__rate_interval", "1m", StringComparison.Ordinal));
            }

            await Report("host", "c0", """{"restoreEpoch": 1}""");
            await prometheus.HasData("""ALERTS{alertname="DaytwoRestoreUnchecked"}""");
        }

        await prometheus.Fires("DaytwoOperatorDown");
    }

    /// <summary>All that the dashboard asks for.</summary>
    private static IEnumerable<string> Queries() =>
        from panel in JsonNode.Parse(File.ReadAllText(Repository.Path("config", "monitoring", "dashboard.json")))!["panels"]!.AsArray()
        from target in panel!["targets"]?.AsArray() ?? []
        select (string)target!["expr"]!;

    private async Task BeHealthy()
    {
        await scene.Backup("good", Year);
        await scene.Backup("once");
        await Machine("c0", "Controller");
        await Machine("w1", "Worker");
        await scene.Apply("""
            apiVersion: daytwo.dev/v1alpha1
            kind: CertRotation
            metadata: {name: good}
            spec: {hosts: [w1]}
            ---
            apiVersion: daytwo.dev/v1alpha1
            kind: NodePool
            metadata: {name: good}
            spec:
              paused: true
              max: 1
              instances: {families: [m7i]}
              ec2:
                region: eu-central-1
                endpoint: http://127.0.0.1:9
                credentialsSecret: {name: none}
                subnets: [subnet-0123456789abcdef0]
                image: ami-0123456789abcdef0
            ---
            apiVersion: daytwo.dev/v1alpha1
            kind: AdmissionRule
            metadata: {name: good}
            spec:
              match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}
              validations: [{expression: "object.metadata.name != 'no'", message: not no}]
            """);
    }

    private async Task BreakAll()
    {
        await scene.Backup("unreachable", Year, bucket: "missing");
        await scene.Backup("old", Year + "\nrpo: 1s");
        await scene.Backup("failing", bucket: "missing");
        await Report("etcdbackup", "old", $$"""{"lastDrill": {"completedAt": "{{Time(TimeSpan.Zero)}}", "result": "Failed"} }""");
        await scene.Apply("""
            apiVersion: daytwo.dev/v1alpha1
            kind: NodeUpgrade
            metadata: {name: stopped}
            spec: {version: v1.36.3}
            """);
        await Report("nodeupgrade", "stopped", """{"failure": {"host": "broken", "message": "does not work", "generation": 1}}""");
        await Machine("c0", "Controller");
        await Machine("w1", "Worker");
        await Machine("silent", "Worker", reportedAt: Time(-TimeSpan.FromHours(1)));
        await Machine("broken", "Worker", works: "False");
        await Report("host", "broken", """
            {"health": {"faults": [{"program": "kubelet", "reason": "Frozen"}, {"program": "system", "reason": "DiskFull"}],
                        "etcdMembers": [{"address": "a"}, {"address": "b"}]}}
            """);
        await Machine("expired", "Worker", expiresAt: Time(-TimeSpan.FromMinutes(1)));
        await scene.Apply("""
            apiVersion: daytwo.dev/v1alpha1
            kind: CertRotation
            metadata: {name: expired}
            spec: {hosts: [expired]}
            ---
            apiVersion: daytwo.dev/v1alpha1
            kind: NodePool
            metadata: {name: cloudless}
            spec:
              max: 1
              instances: {families: [m7i]}
              ec2:
                region: eu-central-1
                endpoint: http://127.0.0.1:9
                credentialsSecret: {name: none}
                subnets: [subnet-0123456789abcdef0]
                image: ami-0123456789abcdef0
            ---
            apiVersion: daytwo.dev/v1alpha1
            kind: AdmissionRule
            metadata: {name: wrong}
            spec:
              match: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}
              validations: [{expression: "object.nonsense(", message: nonsense}]
            """);
    }

    /// <summary>A machine as its agent reports it.</summary>
    private async Task Machine(string name, string role, string works = "True", string? reportedAt = null, string? expiresAt = null)
    {
        await scene.Apply($$"""{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: {{name}} }, spec: {} }""");
        expiresAt ??= Time(TimeSpan.FromDays(365));
        // As far ahead as clocks may be, so that it holds for longer.
        reportedAt ??= Time(TimeSpan.FromSeconds(20));
        var condition = $"\"status\": \"{works}\", \"reason\": \"Test\", \"message\": \"\", \"lastTransitionTime\": \"{Time(TimeSpan.Zero)}\"";
        await Report("host", name, $$"""
            {
              "role": "{{role}}", "kubernetesVersion": "v1.36.3", "agentVersion": "0.1.0", "freeDiskBytes": 1073741824,
              "reportedAt": "{{reportedAt}}", "certificatesExpireAt": "{{expiresAt}}",
              "conditions": [{"type": "Ready", {{condition}} }, {"type": "PodNetwork", {{condition}} }, {"type": "EtcdHealthy", {{condition}} }],
              "certificates": [{"path": "/pki/kubelet.pem", "renewable": true, "validFrom": "{{Time(-TimeSpan.FromHours(1))}}", "expiresAt": "{{expiresAt}}"}]
            }
            """);
    }

    private Task Report(string kind, string name, string status) => scene.Kubectl.Succeeds(
        "patch", kind, name, "--subresource=status", "--type=merge", "-p", $"{{\"status\": {status}}}");

    private static string Time(TimeSpan fromNow) => (TimeProvider.System.GetUtcNow() + fromNow).ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
}
