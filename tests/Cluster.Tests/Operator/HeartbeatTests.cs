using System.Globalization;
using Daytwo.Crds;

namespace Daytwo.Cluster.Tests.Operator;

/// <summary>The test writes what the agent of a0 would, with its rights, to a real apiserver.</summary>
[Collection(SharedScene.Name)]
public sealed class HeartbeatTests(SharedScene scene) : IAsyncLifetime
{
    private static readonly string[] AsAgent = ["--as=daytwo:host:a0", "--as-group=daytwo:hosts", "--as-group=system:authenticated"];

    public async ValueTask InitializeAsync()
    {
        await scene.Begin();
        await scene.Kubectl.Succeeds("apply", "-f", Repository.Path("config", "admission", "host_policy.yaml"));
        await scene.Apply("{apiVersion: daytwo.dev/v1alpha1, kind: Host, metadata: {name: a0}, spec: {}}");
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Agent_renews_its_own_Lease_and_no_other()
    {
        await scene.Kubectl.Succeeds(await Beat("a0", TimeSpan.Zero));

        // The apiserver enforces a new policy a moment after it was written.
        var refusal = await Eventually.Get(
            async () => await scene.Kubectl.Run([.. await Beat("c0", TimeSpan.Zero), "--dry-run=server"]),
            said => said.Code != 0,
            said => said.Output);
        Assert.Contains("daytwo:host:a0 may not renew the Lease c0", refusal.Error, StringComparison.Ordinal);
    }

    /// <summary>The report alone would count for another two minutes. A new operator waits 20 s for heartbeats.</summary>
    [Fact]
    [Trait("tier", "long")]
    public async Task Machine_without_a_heartbeat_is_unknown_until_it_reports_again()
    {
        var before = TimeSpan.FromSeconds(45);
        await Report(before);
        await scene.Kubectl.Succeeds(await Beat("a0", before));
        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await Shows("Ready=Unknown", "Reporting=False");
        Assert.Matches("a0 +Worker +Unknown", await scene.Kubectl.Succeeds("get", "hosts"));

        await scene.Kubectl.Succeeds(await Beat("a0", TimeSpan.Zero));
        await Shows("Ready=Unknown", "Reporting=True");
        await Report(TimeSpan.Zero);
        await Shows("Ready=True", "Reporting=True");
    }

    private static string Ago(TimeSpan age) =>
        (DateTime.UtcNow - age).ToString("yyyy-MM-dd'T'HH:mm:ss'.000000Z'", CultureInfo.InvariantCulture);

    private Task<string[]> Beat(string name, TimeSpan age) => Apply(
        $$"""
        apiVersion: coordination.k8s.io/v1
        kind: Lease
        metadata: {name: {{name}}, namespace: {{Kinds.HeartbeatNamespace}} }
        spec: {renewTime: "{{Ago(age)}}"}
        """);

    private async Task Report(TimeSpan age)
    {
        var words = await Apply(
            $$"""
            apiVersion: daytwo.dev/v1alpha1
            kind: Host
            metadata: {name: a0}
            status:
              role: Worker
              reportedAt: "{{Ago(age)}}"
              health: {changedAt: "{{Ago(age)}}"}
              conditions: [{type: Ready, status: "True", reason: Running, message: well, lastTransitionTime: "{{Ago(age)}}"}]
            """);
        await scene.Kubectl.Succeeds([.. words, "--subresource=status"]);
    }

    /// <returns>The arguments of kubectl.</returns>
    private async Task<string[]> Apply(string yaml)
    {
        var file = Path.Combine(scene.Folder, $"{Guid.NewGuid():n}.yaml");
        await File.WriteAllTextAsync(file, yaml, TestContext.Current.CancellationToken);
        return ["apply", "--server-side", "--force-conflicts", "--validate=false", "-f", file, .. AsAgent];
    }

    private Task<string> Shows(params string[] conditions) => Eventually.Get(
        () => scene.Get("host/a0", "{range .status.conditions[*]}{.type}={.status} {end}"),
        text => conditions.All(text.Contains),
        text => text);
}
