using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Objects.RoundTrips;

namespace Daytwo.Cluster.Tests.Objects.Twins;

/// <summary>After an accident and its recovery, a cluster goes on as its twin does, which had none.</summary>
public sealed class TwinTests : IAsyncLifetime
{
    private const int SideBySide = 4;

    private const string Probes = """
        {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: probes.twin.example.com},
         spec: {group: twin.example.com, scope: Cluster, names: {kind: Probe, plural: probes},
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
        """;

    private static readonly TimeSpan GoingOn = TimeSpan.FromMinutes(2);

    private readonly PlainTripCluster _subject = new();
    private readonly ClusterWithoutBackups _twin = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _subject.DisposeAsync();
        await _twin.DisposeAsync();
    }

    [Fact]
    public Task Cluster_goes_on_as_its_twin() => Play([6, 9, 16]);

    [Theory, Trait("tier", "long")]
    [InlineData(101)]
    [InlineData(121)]
    public Task Many_clusters_go_on_as_their_twins(int first) => Play([.. Enumerable.Range(first, 20)]);

    private static Task Each<T>(IEnumerable<T> items, Func<T, Task> work) => Parallel.ForEachAsync(
        items, new ParallelOptions { MaxDegreeOfParallelism = SideBySide, CancellationToken = Ct }, async (item, _) => await work(item));

    /// <summary>The one excuse: the object is not back, and the command has said how to get it.</summary>
    private static bool IsNamed(string difference, JsonNode report) =>
        difference.EndsWith("→ (none)", StringComparison.Ordinal)
        && (report["related"]?.AsArray() ?? []).Any(row =>
            difference.StartsWith($"{((string)row!["resource"]!).Split('.')[0][..^1]}/{row["name"]} ", StringComparison.OrdinalIgnoreCase));

    /// <summary>The scenes of a batch share the waiting.</summary>
    private async Task Play(int[] seeds)
    {
        Helm.Require();
        Scene[] scenes = [.. seeds.Select(seed => new Scene(seed))];
        await Task.WhenAll(Prepare(_subject), Prepare(_twin));
        await using var ofSubject = new PlayedKubelet(_subject.Client);
        await using var ofTwin = new PlayedKubelet(_twin.Client);
        await Each(scenes, scene => Task.WhenAll(new Stage(scene, _subject, ofSubject).Begin(), new Stage(scene, _twin, ofTwin).Begin()));
        await Each(scenes, AwaitLikeness);
        await AwaitCollector();

        await _subject.Store("snapshots");
        await Each(scenes, scene => new Stage(scene, _subject, ofSubject).Suffer());
        var reports = new ConcurrentDictionary<Scene, ProcessResult>();
        await Each(scenes.Where(scene => scene.Stored == Stored.SnapshotBefore), Recover);
        await Task.WhenAll(_subject.Store("snapshots"), _subject.Store("continuous"));
        await Each(scenes.Where(scene => scene.Stored != Stored.SnapshotBefore), Recover);
        await Task.Delay(GoingOn, Ct);

        var faults = new ConcurrentBag<string>();
        await Each(scenes, Judge);
        Assert.True(faults.IsEmpty, string.Join("\n\n", faults));

        async Task Prepare(TripCluster cluster)
        {
            await cluster.Start();
            await cluster.Apply(string.Join("\n---\n", scenes.Select(scene => scene.Ground).Append("apiVersion: v1\nkind: Node\nmetadata: {name: n1}")));
            await cluster.Apply(Probes);
            await cluster.Kubectl.Succeeds("wait", "--for=condition=Established", "crd", "--all", "--timeout=60s");
        }

        async Task Recover(Scene scene) =>
            reports[scene] = await _subject.Backup(["recover", .. scene.Selection, "--backup", scene.Backup, "--yes", "-o", "json"]);

        async Task Judge(Scene scene)
        {
            var ran = reports[scene];
            var report = ran.Output.Length > 0 ? JsonNode.Parse(ran.Output)! : new JsonObject();
            string[] unnamed = [.. (await Differences(scene)).Where(difference => !IsNamed(difference, report))];
            if (ran.Code != 0 || unnamed.Length > 0)
            {
                faults.Add($"{scene}: exit code {ran.Code}: {report["summary"]} {ran.Error}\n{string.Join('\n', unnamed.Take(20))}");
            }
        }
    }

    /// <summary>
    /// The garbage collector finds new kinds every 30 seconds, and never collects what belonged to one that is gone before. A deletion in
    /// the foreground ends only once it watches the kind that was defined last.
    /// </summary>
    private async Task AwaitCollector()
    {
        await _subject.Apply("{apiVersion: twin.example.com/v1, kind: Probe, metadata: {name: last}}");
        await _subject.Kubectl.Succeeds("delete", "probes.twin.example.com/last", "--cascade=foreground", "--timeout=120s");
    }

    private Task AwaitLikeness(Scene scene) =>
        Eventually.Get(() => Differences(scene), found => found.Length == 0, found => string.Join('\n', found));

    private async Task<string[]> Differences(Scene scene) =>
        [.. NamespaceDump.Differences(await SceneDump.Of(scene, _twin.Kubectl), await SceneDump.Of(scene, _subject.Kubectl))];
}
