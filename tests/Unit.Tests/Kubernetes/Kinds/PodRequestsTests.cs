using System.Text.Json;
using Daytwo.Kubernetes.Kinds;

namespace Daytwo.Unit.Tests.Kubernetes.Kinds;

public sealed class PodRequestsTests
{
    private static readonly string Sidecar = Container("1").Insert(1, "\"restartPolicy\":\"Always\",");

    [Fact]
    public void Containers_and_overhead_add_up() =>
        Assert.Equal(1.35, Cpu($"\"containers\":[{Container("100m")},{Container("1")}],\"overhead\":{{\"cpu\":\"250m\"}}"), 6);

    /// <summary>They run one after another, before the containers.</summary>
    [Theory]
    [InlineData("3", 3)]
    [InlineData("500m", 1)]
    public void Largest_init_container_counts_when_it_needs_more_than_the_containers(string init, double cpu) =>
        Assert.Equal(cpu, Cpu($"\"initContainers\":[{Container("100m")},{Container(init)}],\"containers\":[{Container("1")}]"));

    [Fact]
    public void Sidecars_run_beside_containers_and_later_init_containers()
    {
        Assert.Equal(4, Cpu($"\"initContainers\":[{Sidecar},{Container("3")}],\"containers\":[{Container("1")}]"));
        Assert.Equal(3, Cpu($"\"initContainers\":[{Container("3")},{Sidecar}],\"containers\":[{Container("1")}]"));
        Assert.Equal(2, Cpu($"\"initContainers\":[{Sidecar}],\"containers\":[{Container("1")}]"));
    }

    [Fact]
    public void Requests_of_the_pod_stand_in_for_those_of_its_containers() => Assert.Equal(
        2.5, Cpu($"\"resources\":{{\"requests\":{{\"cpu\":\"2\"}}}},\"containers\":[{Container("1")}],\"overhead\":{{\"cpu\":\"500m\"}}"));

    private static string Container(string cpu) => $"{{\"resources\":{{\"requests\":{{\"cpu\":\"{cpu}\"}}}}}}";

    private static double Cpu(string spec) =>
        PodRequests.Of(JsonSerializer.Deserialize($"{{\"spec\":{{{spec}}}}}", PlacedPod.Resource.Json)!.Spec)["cpu"];
}
