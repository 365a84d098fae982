namespace Daytwo.Cluster.Tests.Operator;

/// <summary>Pools and claims need nothing of the machines but whether the cluster was restored.</summary>
[Collection(SharedScene.Name)]
public sealed class WorkerHoldTests(SharedScene scene)
{
    /// <summary>Without its Secret, the operator connects to no cloud.</summary>
    private const string Ec2 =
        "ec2: {region: a, subnets: [b], image: c, endpoint: 'http://127.0.0.1:1', credentialsSecret: {name: missing}}";

    [Fact]
    public async Task Restore_holds_them_when_the_control_plane_reports_it_and_not_for_a_worker()
    {
        await scene.Begin();
        await scene.Describe();
        await Restored("c0");
        await Restored("a0");
        await scene.Apply(
            $$"""
            apiVersion: daytwo.dev/v1alpha1
            kind: NodePool
            metadata: {name: general}
            spec: {max: 1, instances: {types: [m7i.large]}, {{Ec2}} }
            ---
            apiVersion: daytwo.dev/v1alpha1
            kind: NodeClaim
            metadata: {name: ending, finalizers: [daytwo.dev/cleanup]}
            spec:
              pool: general
              joinTimeout: 5m
              offerings: [{type: m7i.large, zone: a, subnet: b, capacity: Spot, pricePerHour: '1', cpu: 1, memory: 1}]
              {{Ec2}}
            """);
        await scene.Kubectl.Succeeds("delete", "nodeclaim", "ending", "--wait=false");
        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        await Reason("Restored");
        Assert.Equal("ending", await scene.Get("nodeclaims", "{.items[*].metadata.name}"));

        await scene.Kubectl.Succeeds("patch", "host", "c0", "--type=merge", "-p", """{"spec": {"restoreEpoch": 7}}""");

        await Reason("CloudUnavailable");
        await scene.Kubectl.Succeeds("wait", "--for=delete", "--timeout=60s", "nodeclaim/ending");
    }

    private Task<string> Reason(string expected) => Eventually.Get(
        () => scene.Get("nodepools", "{.items[*].status.conditions[?(@.type==\"Ready\")].reason}"),
        reason => reason == expected,
        reason => reason);

    private async Task Restored(string host)
    {
        await scene.Apply($"{{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {{name: {host}}}, spec: {{}}}}");
        await scene.Kubectl.Succeeds(
            "patch", "host", host, "--subresource=status", "--type=merge", "-p", """{"status": {"restoreEpoch": 7}}""");
    }
}
