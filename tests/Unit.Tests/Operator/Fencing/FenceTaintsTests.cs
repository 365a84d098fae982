using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Requests;
using Daytwo.Operator.Fencing;
using Daytwo.Tests.Support.Sweeping;
using Daytwo.Unit.Tests.Operator.NodeUpgrades.Blockers;

namespace Daytwo.Unit.Tests.Operator.Fencing;

public sealed class FenceTaintsTests : IDisposable
{
    private const string Off = "{key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute}";
    private const string OldMark = "{key: daytwo.dev/fenced, value: earlier, effect: NoSchedule}";
    private const string Gpu = "{key: gpu, effect: NoExecute}";
    private const string Disk = "{key: disk, effect: NoSchedule}";
    private const string Fence = "node.kubernetes.io/out-of-service:NoExecute daytwo.dev/fenced:NoSchedule";

    private readonly SweptCluster _cluster = new(new FakeTimeProvider(Given.Now));

    private Node Stored => _cluster.Find(Node.Resource, "w0")!;

    private string Taints => string.Join(' ', Stored.Spec?.Taints?.Select(taint => $"{taint.Key}:{taint.Effect}") ?? []);

    [Theory]
    [InlineData("", false, false, false)]
    [InlineData(Gpu, false, false, false)]
    [InlineData($"{Gpu}, {Off}", true, false, false)]
    [InlineData($"{Gpu}, {OldMark}", false, true, true)]
    [InlineData($"{Off}, {OldMark}", true, true, true)]
    public void Fence_of_somebody_else_is_a_fence_but_not_ours(string taints, bool isFenced, bool isOurs, bool hasBooted)
    {
        var node = new Node().With($"spec: {{taints: [{taints}]}}");

        Assert.Equal(
            (isFenced, isOurs, hasBooted), (FenceTaints.IsFenced(node), FenceTaints.IsOurs(node), FenceTaints.HasBootedSince(node)));
    }

    [Theory]
    [InlineData("null", "")]
    [InlineData($"[{Gpu}]", "gpu:NoExecute")]
    [InlineData($"[{Off}, {Gpu}, {OldMark}, {Disk}]", "gpu:NoExecute disk:NoSchedule")]
    public async Task Fence_replaces_an_earlier_one_and_other_taints_outlast_it(string taints, string others)
    {
        Store($"spec: {{taints: {taints}}}, status: {{nodeInfo: {{bootID: first}}}}");

        Assert.True(await Patch(FenceTaints.Adding(Stored)));
        Assert.Equal(($"{others} {Fence}".Trim(), "nodeshutdown"), (Taints, Stored.Spec!.Taints![^2].Value));
        Assert.False(FenceTaints.HasBootedSince(Stored));

        Store("status: {nodeInfo: {bootID: second}}");
        Assert.True(FenceTaints.HasBootedSince(Stored));

        Assert.True(await Patch(FenceTaints.Removing(Stored)));
        Assert.Equal(others, Taints);
    }

    [Theory, InlineData("null", true), InlineData($"[{Gpu}]", true), InlineData($"[{Off}, {OldMark}]", false)]
    public async Task Node_that_has_changed_since_it_was_read_keeps_its_taints(string taints, bool adds)
    {
        Store($"spec: {{taints: {taints}}}");
        var (read, before) = (Stored, Taints);
        Store("status: {conditions: [{type: Ready, status: 'True'}]}");

        Assert.False(await Patch(adds ? FenceTaints.Adding(read) : FenceTaints.Removing(read)));
        Assert.Equal(before, Taints);
    }

    [Theory]
    [InlineData("[]", false)]
    [InlineData("[{key: other, operator: Exists}, {key: node.kubernetes.io/out-of-service, operator: Exists}]", true)]
    public void One_fitting_toleration_keeps_a_pod(string tolerations, bool stays) =>
        Assert.Equal(stays, FenceTaints.IsToleratedBy(Given.PodOn("w0", "db").With($"spec: {{tolerations: {tolerations}}}")));

    public void Dispose() => _cluster.Dispose();

    private void Store(string fields) => _cluster.Apply($"{{apiVersion: v1, kind: Node, metadata: {{name: w0}}, {fields}}}");

    private async Task<bool> Patch(JsonPatchOperation[] steps) =>
        (await _cluster.Client.JsonPatch(Node.Resource, null, "w0", steps, null, TestContext.Current.CancellationToken)).Error is null;
}
