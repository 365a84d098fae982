using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Support;
using Daytwo.Kubernetes.Yaml;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Servers;
using Daytwo.Operator;

namespace Daytwo.Cluster.Tests.GitOps;

/// <summary>Where chart and manifests put the operator. Nodes named c… are of the control plane, and o… its own.</summary>
public sealed class PlacementTests : IAsyncLifetime
{
    private const string ControlPlaneLabel = OperatorPlacement.ControlPlaneLabel;

    private readonly ScratchFolder _folder = new();
    private readonly ControlPlane _plane = new();
    private ApiServer _api = null!;

    private Kubectl Kubectl => new(_api);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _api = await _plane.Api(Ct);

    public async ValueTask DisposeAsync()
    {
        await _plane.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Scheduler_puts_the_pods_of_the_manifests_on_workers_only_where_there_are_no_other_Nodes()
    {
        await using var scheduler =
            await ControlLoop.StartScheduler(Programs.Require("kube-scheduler"), _api, _folder.Path, TimeProvider.System, Ct);
        await Kubectl.Succeeds("apply", "-f", Repository.Path("config", "manager", "namespace.yaml"));
        await Kubectl.Succeeds("apply", "-f", Repository.Path("config", "rbac", "service_account.yaml"));

        await Add("w0", "w1");
        Assert.Equal("w0 w1", await Schedule());
        await Add("c0");
        Assert.Equal("c0 c0", await Schedule());
        await Add("c1");
        Assert.Equal("c0 c1", await Schedule());
    }

    [Fact]
    public async Task Helm_selects_the_Nodes_that_install_selects()
    {
        await Add("w0", "w1");
        Assert.Equal("2 ", await Upgrade());
        await Add("c0");
        await Kubectl.Succeeds("taint", "node", "c0", "other=:NoExecute");
        Assert.Equal("2 ", await Upgrade());
        await Kubectl.Succeeds("taint", "node", "c0", "other-");
        Assert.Equal($$"""1 {"{{ControlPlaneLabel}}":""}""", await Upgrade());
        await Add("c1");
        await Kubectl.Succeeds("cordon", "c0", "c1");
        Assert.Equal($$"""2 {"{{ControlPlaneLabel}}":""}""", await Upgrade());
        await Add("o0", "o1");
        Assert.Equal($$"""2 {"{{OperatorPlacement.OwnLabel}}":""}""", await Upgrade());
        Assert.Equal("""2 {"role":"ops"}""", await Upgrade("--set=operator.nodeSelector.role=ops"));
    }

    /// <returns>The replicas and the selector.</returns>
    private async Task<string> Upgrade(params string[] options)
    {
        string[] words = ["--install", "--create-namespace", "--set=kinds={EtcdBackup}", .. options];
        (await Helm.Require(_api.Kubeconfig).Daytwo("upgrade", words)).Good();
        const string Fields = "jsonpath={.spec.replicas} {.spec.template.spec.nodeSelector}";
        return await Kubectl.Succeeds("get", "deployment/daytwo-operator", "-n", "daytwo-system", "-o", Fields);
    }

    /// <summary>Workers are larger, so the scheduler prefers them where nothing else counts.</summary>
    private async Task Add(params string[] names)
    {
        foreach (var name in names)
        {
            var (label, taint, size) = name[0] == 'w'
                ? ("worker", "", """{"cpu": "64", "memory": "256Gi", "pods": "110"}""")
                : (name[0] == 'c' ? ControlPlaneLabel : OperatorPlacement.OwnLabel,
                    $$"""{"key": "{{ControlPlaneLabel}}", "effect": "NoSchedule"}""",
                    """{"cpu": "1", "memory": "1Gi", "pods": "110"}""");
            await Create(JsonNode.Parse($$"""
                {"apiVersion": "v1", "kind": "Node",
                 "metadata": {"name": "{{name}}", "labels": {"kubernetes.io/hostname": "{{name}}", "{{label}}": ""} },
                 "status": {"capacity": {{size}}, "conditions": [{"type": "Ready", "status": "True"}]} }
                """)!);
            await Kubectl.Succeeds("patch", "node", name, "--type=merge", "-p", $$"""{"spec": {"taints": [{{taint}}]} }""");
        }
    }

    /// <returns>The Nodes of two new pods.</returns>
    private async Task<string> Schedule()
    {
        await Kubectl.Succeeds("delete", "pods", "--all", "-n", "daytwo-system", "--force");
        var text = await File.ReadAllTextAsync(Repository.Path("config", "manager", "deployment.yaml"), Ct);
        var pod = YamlReader.ReadAll(text, "the Deployment").Single()["spec"]!["template"]!;
        (pod["apiVersion"], pod["kind"], pod["metadata"]!["namespace"]) = ("v1", "Pod", "daytwo-system");
        pod["metadata"]!["labels"]!["pod-template-hash"] = Guid.NewGuid().ToString("N");
        var nodes = new List<string>();
        foreach (var name in new[] { "first", "second" })
        {
            pod["metadata"]!["name"] = name;
            await Create(pod);
            await Kubectl.Succeeds("wait", "pod", name, "-n", "daytwo-system", "--for=condition=PodScheduled");
            nodes.Add(await Kubectl.Succeeds("get", "pod", name, "-n", "daytwo-system", "-o", "jsonpath={.spec.nodeName}"));
        }

        return string.Join(' ', nodes.Order(StringComparer.Ordinal));
    }

    private async Task Create(JsonNode value)
    {
        var file = Path.Combine(_folder.Path, "object.json");
        await File.WriteAllTextAsync(file, value.ToJsonString(), Ct);
        await Kubectl.Succeeds("create", "-f", file);
    }
}
