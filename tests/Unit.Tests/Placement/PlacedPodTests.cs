using System.Text.Json;
using Daytwo.Cloud.Placement;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Unit.Tests.Placement;

/// <summary>Rules as the API writes them: each keeps the pod from the only machine.</summary>
public sealed class PlacedPodTests
{
    [Theory]
    [InlineData("""{}""", true)]
    [InlineData("""{"nodeSelector":{"disk":"nvme"}}""", false)]
    [InlineData(
        """{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"disk","operator":"Exists"}]}]}}}}""",
        false)]
    [InlineData(
        """{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchFields":[{"key":"metadata.name","operator":"In","values":["n1"]}]}]}}}}""",
        true)]
    [InlineData(
        """{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchFields":[{"key":"metadata.name","operator":"In","values":["n2"]}]}]}}}}""",
        false)]
    [InlineData(
        """{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{},{"matchExpressions":[{"key":"disk","operator":"DoesNotExist"}]}]}}}}""",
        true)]
    [InlineData(
        """{"affinity":{"podAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"db"}}}]}}}""",
        false)]
    [InlineData(
        """{"affinity":{"podAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"log"}},"namespaces":["system"]}]}}}""",
        true)]
    [InlineData(
        """{"affinity":{"podAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"log"}}}]}}}""",
        false)]
    [InlineData(
        """{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{},"namespaceSelector":{}}]}}}""",
        false)]
    [InlineData(
        """{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{},"namespaceSelector":{"matchLabels":{"team":"ops"}}}]}}}""",
        false)]
    [InlineData(
        """{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{},"namespaceSelector":{"matchLabels":{"team":"web"}}}]}}}""",
        true)]
    [InlineData("""{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"disk","whenUnsatisfiable":"DoNotSchedule"}]}""", false)]
    [InlineData("""{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"disk","whenUnsatisfiable":"ScheduleAnyway"}]}""", true)]
    [InlineData("""{"containers":[{"ports":[{"containerPort":9100,"hostPort":9100}]}]}""", false)]
    [InlineData("""{"containers":[{"ports":[{"containerPort":9100,"hostPort":9100,"protocol":"UDP"}]}]}""", true)]
    [InlineData("""{"containers":[{"ports":[{"containerPort":9100}]}]}""", true)]
    [InlineData("""{"volumes":[{"persistentVolumeClaim":{"claimName":"data"}}]}""", false)]
    public void Rule_about_the_only_node_is_respected(string spec, bool fits)
    {
        var request = new PlacementRequest
        {
            Waiting = [Read($$"""{"spec":{{spec}},"metadata":{"name":"web","namespace":"default","labels":{"app":"web"} } }""")],
            Running =
            [
                Read("""
                    {"metadata":{"name":"log","namespace":"system","labels":{"app":"log"}},
                     "spec":{"nodeName":"n1","containers":[{"ports":[{"hostPort":9100,"protocol":"TCP"}]}]}}
                    """),
            ],
            Nodes = [new Node { Metadata = new() { Name = "n1" }, Status = new() { Ready = true } }],
            Namespaces = [new Namespace { Metadata = new() { Name = "system", Labels = new Dictionary<string, string> { ["team"] = "ops" } } }],
            Volumes = new Dictionary<string, NodeSelector>
            {
                ["default/data"] = new()
                {
                    NodeSelectorTerms = [new() { MatchExpressions = [new() { Key = "topology.kubernetes.io/zone", Operator = "In", Values = ["b"] }] }],
                },
            },
        };

        Assert.Equal(fits, Placer.Plan(request).Fitting.Count == 1);
    }

    private static PlacedPod Read(string json) => JsonSerializer.Deserialize(json, PlacedPod.Resource.Json)!;
}
