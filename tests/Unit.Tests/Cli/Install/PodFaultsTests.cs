using System.Text.Json.Nodes;
using Daytwo.Install;
using Daytwo.Kubernetes.Objects;

namespace Daytwo.Unit.Tests.Cli.Install;

public sealed class PodFaultsTests
{
    [Theory]
    [InlineData("""{"containerStatuses": [{"state": {"waiting": {"reason": "ErrImageNeverPull"}}}]}""", "w0 does not have the image: import it there, or name one of your registry with --image")]
    [InlineData("""{"containerStatuses": [{"state": {"waiting": {"reason": "ImagePullBackOff", "message": "no such host"}}}]}""", "ImagePullBackOff no such host")]
    [InlineData("""{"containerStatuses": [{"state": {"waiting": {"reason": "CrashLoopBackOff"}}}]}""", "it crashes again and again; 'kubectl -n daytwo-system logs a' shows why")]
    [InlineData("""{"containerStatuses": [{"state": {"running": {}}}]}""", "it runs and is not ready; 'kubectl -n daytwo-system logs a' shows why")]
    [InlineData("""{"conditions": [{"type": "PodScheduled", "status": "False", "message": "0/2 nodes are available"}]}""", "no node takes it: 0/2 nodes are available")]
    [InlineData("""{"containerStatuses": [{"state": {"waiting": {"reason": "ContainerCreating"}}}]}""", "it has not started yet")]
    [InlineData("{}", "it has not started yet")]
    public void Pod_says_what_keeps_it(string status, string expected) => Assert.Equal(["a: " + expected], PodFaults.Of([Pod(status)]));

    [Fact]
    public void Ready_pods_have_none() => Assert.Empty(PodFaults.Of([Pod("""{"conditions": [{"type": "Ready", "status": "True"}]}""")]));

    private static DynamicObject Pod(string status) => new(
        JsonNode.Parse($$"""{"spec": {"nodeName": "w0"}, "status": {{status}}}""")!.AsObject(),
        ObjectMeta.Empty with { Name = "a", Namespace = "daytwo-system" });
}
