using System.Text.Json;
using Daytwo.Crds;
using Daytwo.Embedded;
using Daytwo.Install;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Manifests;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Yaml;
using Daytwo.Operator;
using Daytwo.Status;

namespace Daytwo.Unit.Tests.Cli.Install;

/// <summary>Nodes are written as letters: w a worker, c of the control plane, x the same but cordoned, o the operator's own.</summary>
public sealed class OperatorPlacementTests
{
    private const string ControlPlane = OperatorPlacement.ControlPlaneLabel, Own = OperatorPlacement.OwnLabel;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("ww", null, null, false)]
    [InlineData("xw", null, null, false)]
    [InlineData("cw", null, ControlPlane, true)]
    [InlineData("cxcw", null, ControlPlane, false)]
    [InlineData("ccoow", ControlPlane, Own, false)]
    [InlineData("xw", ControlPlane, ControlPlane, true)]
    [InlineData("ww", ControlPlane, null, false)]
    [InlineData("cw", "example.com/mine", "example.com/mine", false)]
    public void Installation_selects_the_best_Nodes_that_take_pods(string nodes, string? before, string? label, bool isOnOneNode)
    {
        var pod = new OperatorPod([]) { NodeSelector = before is null ? null : new Dictionary<string, string> { [before] = "" } };

        var placement = OperatorPlacement.Decide(pod, Nodes(nodes));

        Assert.Equal((label, isOnOneNode), (placement.NodeSelector?.Keys.Single(), placement.IsOnOneNode));
    }

    [Theory]
    [InlineData("cw", true, false), InlineData("oow", true, false), InlineData("ww", false, true), InlineData("c", false, false)]
    public void Operator_that_may_run_on_workers_is_reported_until_the_printed_patch_is_applied(string nodes, bool isConcern, bool isNotice)
    {
        var seen = Cluster(new OperatorDeployment { Spec = new OperatorSpec(2, new OperatorTemplate(new OperatorPod([]))) }, nodes);

        var report = StatusReport.Of(seen, DateTimeOffset.UnixEpoch);

        var concern = report.Concerns.SingleOrDefault(one => one.Reason == PlacementConcerns.Reason);
        Assert.Equal(isConcern, concern is not null);
        Assert.Equal(isNotice, report.Notices?.Any(one => one.Reason == PlacementConcerns.Reason) == true);
        if (concern is not null)
        {
            var patch = concern.Command.Split('\'')[1];
            var patched = Cluster(JsonSerializer.Deserialize(patch, DeploymentJson.Default.OperatorDeployment)!, nodes);
            Assert.Null(PlacementConcerns.Of(patched) ?? PlacementConcerns.Notice(patched));
        }
    }

    [Theory]
    [InlineData(1, 1), InlineData(3, 2)]
    public async Task Deployment_gets_the_selector(int controllers, int replicas)
    {
        using var api = new EmbeddedApi(new EmbeddedApiOptions());
        var client = new KubernetesClient(new EmbeddedApiTransport(api));
        var ready = YamlReader.ReadAll("conditions: [{type: Ready, status: 'True'}]", "status")[0];
        foreach (var name in Enumerable.Range(0, controllers).Select(number => $"c{number}"))
        {
            await new ManifestWriter(client, [Node.Resource.Type], "test").Apply(
                $"{{apiVersion: v1, kind: Node, metadata: {{name: {name}, labels: {{ {ControlPlane}: '' }} }} }}", name, Ct);
            JsonPatchOperation[] patch = [JsonPatchOperation.Add("/status", ready.DeepClone())];
            (await client.JsonPatch(Node.Resource, null, name, patch, "status", Ct)).Required();
        }

        await new Installer(client, TimeProvider.System).Apply(KindSelection.Parse("EtcdBackup"), null, Ct);

        var spec = (await OperatorDeployment.Find(client, Ct))!.Spec!;
        Assert.Equal(replicas, spec.Replicas);
        Assert.Equal(KeyValuePair.Create(ControlPlane, ""), Assert.Single(spec.Template!.Spec!.NodeSelector!));
    }

    private static ClusterObjects Cluster(OperatorDeployment deployment, string nodes) => new()
    {
        EtcdBackups = Listed<EtcdBackup>.Nothing with { IsRead = false },
        Deployments = new([deployment]),
        Nodes = new(Nodes(nodes)),
    };

    private static Node[] Nodes(string letters) => [.. letters.Select((letter, number) => new Node
    {
        Metadata = new ObjectMeta
        {
            Name = $"n{number}",
            Labels = letter == 'w' ? null : new Dictionary<string, string> { [letter == 'o' ? Own : ControlPlane] = "" },
        },
        Spec = new NodeSpec
        {
            Unschedulable = letter == 'x',
            Taints = letter == 'w' ? null : [new Taint { Key = ControlPlane, Effect = "NoSchedule" }],
        },
        Status = new NodeStatus { Ready = true },
    })];
}
