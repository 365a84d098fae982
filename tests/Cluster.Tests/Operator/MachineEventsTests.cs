namespace Daytwo.Cluster.Tests.Operator;

/// <summary>What kubectl shows of machines on which something was done. The test writes what agents would report.</summary>
[Collection(SharedScene.Name)]
public sealed class MachineEventsTests(SharedScene scene) : IAsyncLifetime
{
    public ValueTask InitializeAsync() => scene.Begin();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Describe_shows_tasks_and_drains_of_a_worker_on_its_node_and_tasks_of_a_controller_on_its_host()
    {
        await scene.Apply("""
            {apiVersion: v1, kind: Node, metadata: {name: w1}}
            ---
            {apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: w1}, spec: {}}
            ---
            {apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: c0}, spec: {}}
            """);
        await Report("host", "w1", """{"role": "Worker"}""");
        await Report("host", "c0", """{"role": "Controller"}""");
        await using var running = new RunningOperator(scene.OperatorKubeconfig);
        await Eventually.True(() => running.Metrics.ToText().Contains("daytwo_host_info{name=\"c0\"", StringComparison.Ordinal));

        // The operator acts once it has listed everything. Until then it would miss a task that comes and goes.
        await BeDrained("w1");
        await Shows("node", "w1", "Normal .*DrainEnded .*NodeUpgrade next no longer keeps pods away");

        await Do("w1", "{restart: {unit: kubelet.service}}", "Succeeded", "kubelet.service was restarted and works");
        await Do("w1", "{upgrade: {unit: kubelet.service, version: v1.36.3}}", "Failed", "kubelet.service has its old binaries back");
        await Do("c0", "{renew: {certificates: [/pki/apiserver.pem]}}", "Succeeded", "/pki/apiserver.pem was renewed");
        await BeDrained("w1");

        await Shows("node", "w1", "Normal .*ServiceRestarted .*kubelet.service was restarted and works");
        await Shows("node", "w1", "Warning .*UpgradeFailed .*kubelet.service has its old binaries back");
        await Shows("node", "w1", "Normal .*Draining .*NodeUpgrade next moves its pods elsewhere");
        await Shows("host", "c0", "Normal .*CertificatesRenewed .*/pki/apiserver.pem was renewed");
    }

    private Task Report(string kind, string name, string status) => scene.Kubectl.Succeeds(
        "patch", kind, name, "--subresource=status", "--type=merge", "-p", $"{{\"status\": {status}}}");

    /// <summary>A task of a machine, from its order until whoever gave it has cleared it.</summary>
    private async Task Do(string machine, string spec, string state, string message)
    {
        await scene.Apply($$"""{apiVersion: daytwo.dev/v1alpha1, kind: HostTask, metadata: {name: {{machine}} }, spec: {{spec}} }""");
        await Report("hosttask", machine, $$"""{"state": "{{state}}", "message": "{{message}}"}""");
        await scene.Kubectl.Succeeds("delete", "hosttask", machine);
    }

    /// <summary>As an upgrade leaves it that is deleted then: the operator lets pods come back.</summary>
    private async Task BeDrained(string node)
    {
        var file = Path.Combine(scene.Folder, "cordoned.yaml");
        await File.WriteAllTextAsync(
            file,
            $$"""{apiVersion: v1, kind: Node, metadata: {name: {{node}}, annotations: {daytwo.dev/nodeupgrade: next} }, spec: {unschedulable: true} }""",
            TestContext.Current.CancellationToken);
        await scene.Kubectl.Succeeds("apply", "--server-side", "--field-manager=daytwo-nodeupgrade", "-f", file);
    }

    private Task<string> Shows(string kind, string name, string pattern) => Eventually.Get(
        () => scene.Kubectl.Succeeds("describe", kind, name),
        text => System.Text.RegularExpressions.Regex.IsMatch(text, pattern),
        text => text);
}
