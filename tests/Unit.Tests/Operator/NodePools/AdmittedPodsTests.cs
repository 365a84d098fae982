using System.Text.Json;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.NodePools.Pools;

namespace Daytwo.Unit.Tests.Operator.NodePools;

public sealed class AdmittedPodsTests
{
    /// <summary>What the pods of a template need beyond what the template says.</summary>
    [Theory]
    [InlineData("""{"containers":[{"resources":{"limits":{"cpu":"500m"}}}]}""", "cpu=0.5 memory=104857600")]
    [InlineData("""{"containers":[{"resources":{"requests":{"cpu":"100m"},"limits":{"cpu":"500m","memory":"1Mi"}}}]}""", "cpu=0.1 memory=1048576")]
    [InlineData("""{"containers":[{}],"initContainers":[{"restartPolicy":"Always"}]}""", "memory=209715200")]
    [InlineData("""{"runtimeClassName":"gvisor","containers":[{"resources":{"requests":{"memory":"1"}}}]}""", "cpu=0.25 memory=1")]
    public void Template_reads_as_its_pods_do(string spec, string requests)
    {
        var needs = PodRequests.Of(Admit(spec));
        Assert.Equal(requests, string.Join(' ', needs.Where(need => need.Key != "pods").OrderBy(need => need.Key, StringComparer.Ordinal).Select(need => FormattableString.Invariant($"{need.Key}={need.Value}"))));
    }

    [Fact]
    public void Ports_in_the_network_of_the_node_are_taken_there()
    {
        var container = Assert.Single(Admit("""{"hostNetwork":true,"containers":[{"ports":[{"containerPort":9100}]}]}""").Containers!);
        Assert.Equal(9100, Assert.Single(container.Ports!).HostPort);
        Assert.Null(Admit("""{"containers":[{"ports":[{"containerPort":9100}]}]}""").Containers![0].Ports![0].HostPort);
    }

    private static PlacedPodSpec Admit(string spec)
    {
        var daemon = JsonSerializer.Deserialize(
            $$$"""{"metadata":{"name":"log","namespace":"system"},"spec":{"template":{"spec":{{{spec}}} } } }""", DaemonSet.Resource.Json)!;
        var limits = JsonSerializer.Deserialize(
            """{"metadata":{"name":"usual","namespace":"system"},"spec":{"limits":[{"type":"Container","defaultRequest":{"memory":"100Mi"}},{"type":"Pod"}]}}""",
            LimitRange.Resource.Json)!;
        var other = limits with { Metadata = limits.Metadata with { Namespace = "default" }, Spec = new LimitRangeSpec { Limits = [new LimitRangeItem { Type = "Container", DefaultRequest = new Dictionary<string, string> { ["cpu"] = "8" } }] } };
        var runtime = JsonSerializer.Deserialize("""{"metadata":{"name":"gvisor"},"overhead":{"podFixed":{"cpu":"250m"}}}""", RuntimeClass.Resource.Json)!;
        return new AdmittedPods([limits, other], [runtime]).Of(daemon).Spec!.Template!.Spec!;
    }
}
