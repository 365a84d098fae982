using System.Text.Json.Nodes;
using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Cluster.Tests.Operator;
using Daytwo.Etcd.Bolt;

namespace Daytwo.Cluster.Tests.Restoring;

/// <summary>What snapshots of a real apiserver's etcd say about its release.</summary>
[Collection(SharedScene.Name)]
public sealed class RecordedReleaseTests(SharedScene scene) : IAsyncLifetime
{
    public ValueTask InitializeAsync() => scene.Begin();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Operator_records_the_release_of_the_apiserver_in_the_manifest()
    {
        await using var running = new RunningOperator(scene.OperatorKubeconfig);

        await scene.Backup("release");
        await scene.Wait("etcdbackup/release", "condition=Complete");

        var name = scene.Objects("release").Single(path => path.EndsWith("manifest.json", StringComparison.Ordinal));
        var manifest = Path.Combine(scene.S3.Directory, Scene.Bucket, "release", name);
        var version = JsonNode.Parse(await scene.Kubectl.Succeeds("get", "--raw", "/version"))!["gitVersion"];
        Assert.Equal($"{version}", $"{JsonNode.Parse(File.ReadAllText(manifest))!["manifest"]!["kubernetesVersion"]}");
    }

    [Fact]
    public async Task Release_of_a_kubelet_is_found_in_its_Node()
    {
        await scene.Apply("{apiVersion: v1, kind: Node, metadata: {name: w9}, status: {nodeInfo: {kubeletVersion: v1.36.3+build}}}");
        var file = Path.Combine(scene.Folder, "nodes.db");
        await EtcdTools.Ctl(scene.Etcd, "snapshot", "save", file);

        using var database = new FilePageSource(file);
        var survey = SnapshotSurvey.Read(database, "/registry", [], TestContext.Current.CancellationToken);

        Assert.Equal([new Version(1, 36, 3)], survey.KubeletReleases);
    }
}
