using System.Security.Cryptography;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Operator.Fencing;
using Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

namespace Daytwo.Unit.Tests.Operator.Fencing;

/// <summary>The Node was fenced during the boot "first".</summary>
public sealed class FenceDecisionsTests
{
    private const string OutOfService = "{key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute}";
    private const string Tolerates = "spec: {tolerations: [{operator: Exists}]}";

    private static readonly string Mark =
        $"{{key: daytwo.dev/fenced, value: '{Convert.ToHexStringLower(SHA256.HashData("first"u8), 0, 8)}', effect: NoSchedule}}";

    [Theory]
    [InlineData("second", "True", false)]
    [InlineData("first", "True", true), InlineData("second", "False", true), InlineData("second", "Unknown", true)]
    public void Fence_stays_until_the_node_is_ready_in_another_boot(string boot, string ready, bool stays)
    {
        var decision = FenceDecisions.Decide(new FencedNode(NodeIn(boot, ready), [], []), Given.Now);

        string[] events = stays ? [] : ["FenceLifted"];
        Assert.Equal((stays, null), (decision.Status, decision.WakeAt));
        Assert.Equal(events, decision.Events.Select(one => one.Reason));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(Tolerates, false)]
    [InlineData(Tolerates + ", metadata: {deletionTimestamp: T}", true)]
    [InlineData("spec: {tolerations: [{key: other, operator: Exists}]}", true)]
    [InlineData("metadata: {ownerReferences: [{kind: DaemonSet, controller: true}]}", false)]
    [InlineData("status: {phase: Failed}", false)]
    public void Fence_stays_while_an_old_pod_could_start_again(string pod, bool stays)
    {
        var decision = FenceDecisions.Decide(new FencedNode(NodeIn("second"), [Given.PodOn("w0", "db").With(pod)], []), Given.Now);

        Assert.Equal((stays, stays ? Given.Now.AddSeconds(10) : null), (decision.Status, decision.WakeAt));
    }

    [Fact]
    public void Fence_stays_while_a_volume_is_attached() =>
        Assert.True(FenceDecisions.Decide(new FencedNode(NodeIn("second"), [], ["csi-1"]), Given.Now).Status);

    [Theory, InlineData("{key: other, effect: NoExecute}"), InlineData("{key: node.kubernetes.io/out-of-service, effect: NoSchedule}")]
    public void Mark_goes_when_a_person_has_lifted_the_fence(string taint) =>
        Assert.False(FenceDecisions.Decide(new FencedNode(NodeIn("first", "Unknown", taint), [], ["csi-1"]), Given.Now).Status);

    [Fact]
    public void Pods_that_hold_up_their_successors_are_told_apart()
    {
        const string Held = "metadata: {deletionTimestamp: T, finalizers: [example.com/hold]}";
        PlacedPod[] pods =
        [
            Given.PodOn("w0", "tolerant").With(Tolerates),
            Given.PodOn("w0", "leaving").With(Held),
            Given.PodOn("w0", "kept").With($"{Held}, status: {{phase: Failed}}"),
            Given.PodOn("w0", "ended").With("status: {phase: Failed}"),
        ];

        var node = new FencedNode(NodeIn("first"), pods, []);

        Assert.Equal(("tolerant", "kept"), (Assert.Single(node.Staying).Metadata.Name, Assert.Single(node.Kept).Metadata.Name));
    }

    private static Node NodeIn(string boot, string ready = "True", string taint = OutOfService) => new Node()
        .With($"metadata: {{name: w0}}, spec: {{taints: [{taint}, {Mark}]}}")
        .With($"status: {{nodeInfo: {{bootID: {boot}}}, conditions: [{{type: Ready, status: '{ready}'}}]}}");
}
