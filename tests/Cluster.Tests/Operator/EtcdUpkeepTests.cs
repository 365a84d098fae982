namespace Daytwo.Cluster.Tests.Operator;

/// <summary>The operator's upkeep of etcd against a real apiserver. The test writes what an agent would report.</summary>
[Collection(SharedScene.Name)]
public sealed class EtcdUpkeepTests(SharedScene scene) : IAsyncLifetime
{
    public ValueTask InitializeAsync() => scene.Begin();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>The reason to wait is the only field of its object, which kube-apiserver does not let an apply empty.</summary>
    [Fact]
    public async Task Member_that_has_waited_gets_its_task()
    {
        await scene.Describe();
        var report = $$"""
            {"status": {"role": "Controller", "reportedAt": "{{DateTimeOffset.UtcNow:s}}Z",
             "etcd": {"memberID": "1", "databaseBytes": 900000000, "inUseBytes": 1000000, "quotaBytes": 2000000000} } }
            """;
        // The worker a0 reports a member, too. It neither counts as one nor goes first.
        foreach (var host in (string[])["a0", "c0"])
        {
            await scene.Apply($"{{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {{name: {host}}}, spec: {{}}}}");
            await scene.Kubectl.Succeeds("patch", "host", host, "--subresource=status", "--type=merge", "-p", report);
        }

        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        await Shows("hosts", "{.items[*].status.defragmentation.waiting}", "set spec.window");

        await scene.Kubectl.Succeeds("patch", "host", "c0", "--type=merge", "-p", """{"spec": {"window": {"schedule": "0 * * * *", "duration": "2h"}}}""");

        await Shows("hosttasks", "{.items[*].metadata.name} {.items[*].spec.defragment.memberID}", "c0 1");
    }

    private Task<string> Shows(string kind, string template, string expected) => Eventually.Get(
        () => scene.Kubectl.Succeeds("get", kind, "-o", "jsonpath=" + template),
        text => text.Contains(expected, StringComparison.Ordinal),
        text => text);
}
