using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Operator;
using Daytwo.Cluster.Tests.Support;

namespace Daytwo.Cluster.Tests.GitOps;

/// <summary>What Helm and Argo CD make of the statuses that a real operator writes. The test writes what agents would report.</summary>
[Collection(SharedScene.Name)]
public sealed class HealthTests(SharedScene scene)
{
    /// <summary>Without its Secret, the operator connects to no cloud.</summary>
    private const string Ec2 = "{region: a, subnets: [b], image: c, endpoint: 'http://127.0.0.1:1', credentialsSecret: {name: missing} }";

    private static DateTime Now => TimeProvider.System.GetUtcNow().UtcDateTime;

    [Fact]
    public async Task Backup_fails_without_its_Secret_and_succeeds_with_it()
    {
        var helm = await Begin();
        await scene.Backup("once");
        await Becomes("etcdbackup/once", "Progressing: Waiting for Daytwo");
        var spec = JsonNode.Parse(await scene.Get("etcdbackup/once", "{.spec}"))!;
        (spec["schedule"], spec["rpo"], spec["store"]!["s3"]!["prefix"]) = ("0 0 1 1 *", "400d", "yearly");
        await using var running = Operator();

        spec["encryption"]!["keySecret"]!["name"] = "missing";
        Helm.AssertStalled(await helm.Await("backup", Resource("EtcdBackup", "yearly", spec.ToJsonString())), "missing does not exist");
        await Becomes("etcdbackup/yearly", "Degraded: The Secret");

        spec["encryption"]!["keySecret"]!["name"] = "key";
        (await helm.Await("backup", Resource("EtcdBackup", "yearly", spec.ToJsonString()))).Good();
        Assert.StartsWith("Healthy", await Health("etcdbackup/yearly"), StringComparison.Ordinal);
        await scene.Kubectl.Succeeds("patch", "etcdbackup/yearly", "--type=merge", "-p", """{"spec": {"suspend": true}}""");
        await Becomes("etcdbackup/yearly", "Suspended");

        await Becomes("etcdbackup/once", "Healthy");
        var snapshot = await Eventually.Get(() => scene.Get("etcdsnapshots", "{.items[*].metadata.name}"), name => name != "", name => name);
        await Becomes("etcdsnapshot/" + snapshot, "Healthy");
        Assert.Matches(@"\d [KM]iB +[\d.]+ [KM]iB", await scene.Kubectl.Succeeds("get", "etcdsnapshots"));
    }

    [Fact]
    public async Task Upgrade_fails_when_it_stops_and_succeeds_when_it_is_complete()
    {
        var helm = await Begin();
        await scene.Apply($"{Resource("Host", "c0", "{}")}{Resource("Host", "a0", "{}")}");
        await Becomes("host/c0", "Progressing");
        await Runs("c0", "Controller", "kube-apiserver");
        await Runs("a0", "Worker", "kubelet");
        await using var running = Operator();

        var stopping = helm.Await("stopped", Resource("NodeUpgrade", "next", "{version: v1.36.4, hosts: [c0], acknowledge: [Backup]}"));
        await scene.Wait("nodeupgrade/next", "create");
        await Becomes("nodeupgrade/next", "Progressing: c0");
        await scene.Wait("hosttask/c0", "create");
        await Becomes("hosttask/c0", "Progressing");
        await Report("hosttask/c0", $$"""{"state": "Failed", "message": "it exited", "completedAt": "{{Now:s}}Z"}""");
        // The machine has not reported since, as if it had died: the upgrade is still Reconciling.
        Helm.AssertStalled(await stopping, "The upgrade has stopped");
        await Becomes("nodeupgrade/next", "Degraded: c0: it exited");

        await Runs("c0", "Controller", "kube-apiserver");
        Helm.AssertStalled(await helm.Await("stopped", Resource("NodeUpgrade", "next", "{version: v1.36.3, hosts: [c9]}")), "no Host c9");
        (await helm.Await("stopped", Resource("NodeUpgrade", "next", "{version: v1.36.3}"))).Good();
        Assert.Equal("Healthy: All machines run v1.36.3", await Health("nodeupgrade/next"));
    }

    [Fact]
    public async Task Rules_rotations_and_pools_are_in_progress_until_the_operator_reports()
    {
        await Begin();
        const string match = "match: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}";
        (string Kind, string Name, string Spec, string Health)[] cases =
        [
            ("AdmissionRule", "good", $"{{{match}, validations: [{{expression: 'true', message: m}}]}}", "Healthy"),
            ("AdmissionRule", "broken", $"{{{match}, validations: [{{expression: '1 +', message: m}}]}}", "Degraded"),
            ("RuleException", "one", $"{{rules: [good], match: {{names: [a]}}, owner: me, reason: a test, expiresAt: '{Now.AddDays(1):s}Z'}}", "Healthy"),
            ("CertRotation", "no-agents", "{validity: 90d}", "Degraded"),
            ("NodePool", "no-cloud", $"{{max: 1, instances: {{types: [m7i.large]}}, ec2: {Ec2}}}", "Degraded"),
        ];
        await scene.Apply(ApiServerSlice.Yaml(1) + string.Concat(cases.Select(one => Resource(one.Kind, one.Name, one.Spec))));
        foreach (var (kind, name, _, _) in cases)
        {
            Assert.StartsWith("Progressing: Waiting for Daytwo", await Health($"{kind}/{name}"), StringComparison.Ordinal);
        }

        await using var running = Operator();

        foreach (var (kind, name, _, health) in cases)
        {
            await Becomes($"{kind}/{name}", health);
        }
    }

    private static string Resource(string kind, string name, string spec) =>
        $"\n---\napiVersion: daytwo.dev/v1alpha1\nkind: {kind}\nmetadata:\n  name: {name}\nspec: {spec}\n";

    private async Task<Helm> Begin()
    {
        Programs.Require("lua");
        await scene.Begin();
        await scene.Describe();
        return Helm.Require(scene.Api.Kubeconfig);
    }

    private RunningOperator Operator() => new(scene.OperatorKubeconfig, reach: _ => new Uri(scene.Api.Url), elect: false);

    private Task Runs(string host, string role, string program) => Report(
        "host/" + host,
        $$"""{"role": "{{role}}", "reportedAt": "{{Now:s}}Z", "programs": [{"name": "{{program}}", "unit": "a.service", "version": "1.36.3"}]}""");

    private Task Report(string what, string status) =>
        scene.Kubectl.Succeeds("patch", what, "--subresource=status", "--type=merge", "-p", $"{{\"status\": {status}}}");

    private async Task<string> Health(string what) =>
        await ArgoHealth.Of(JsonNode.Parse(await scene.Kubectl.Succeeds("get", what, "-o", "json"))!);

    private Task<string> Becomes(string what, string health) =>
        Eventually.Get(() => Health(what), found => found.StartsWith(health, StringComparison.Ordinal), found => $"{what} is {found}");
}
