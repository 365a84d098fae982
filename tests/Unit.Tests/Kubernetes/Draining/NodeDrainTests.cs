using System.Text.Json;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Draining;
using Daytwo.Kubernetes.Json;

namespace Daytwo.Unit.Tests.Kubernetes.Draining;

/// <summary>A drain by a command, of the node w1. Each text of pods answers one list, and the last one all further lists.</summary>
public sealed class NodeDrainTests
{
    private const string Owned = "'namespace': 'shop', 'ownerReferences': [{'kind': 'StatefulSet', 'uid': 'set', 'controller': true}]";
    private const string Db = "{'metadata': {'name': 'db', 'uid': 'first', " + Owned + "}}";
    private const string Successor = "{'metadata': {'name': 'db', 'uid': 'second', " + Owned + "}}";
    private const string Alone = "{'metadata': {'name': 'shell', 'namespace': 'shop'}}";
    private const string Evicted = "{'metadata': {'name': 'cache', 'deletionTimestamp': '2026-01-01T00:00:00Z', " + Owned + "}, "
        + "'spec': {'volumes': [{'emptyDir': {}}]}}";

    private const string Volume = "{'metadata': {'name': 'pv-1'}, 'spec': {'claimRef': {'uid': '1'}, 'nodeAffinity': {'required': "
        + "{'nodeSelectorTerms': [{'matchFields': [{'operator': 'In', 'values': ['w1']}]}]}}}}";

    private readonly List<string> _progress = [];
    private CannedApi? _api;
    private string _volumes = "";
    private (int, string) _node = (200, """{"metadata": {"name": "w1"}, "spec": {"unschedulable": true}}""");
    private (int, string) _eviction = (200, """{"kind": "Status", "status": "Success"}""");

    private string Writes => string.Join(' ', _api!.Requests.Select(request => request.Method).Where(method => method != "GET"));

    [Theory]
    [InlineData(""), InlineData(Successor)]
    public async Task Node_is_cordoned_and_then_its_pods_are_evicted_once(string afterwards)
    {
        await Drain([Db, Db, Db, afterwards]);
        Assert.Equal(("PATCH POST", 2), (Writes, _progress.Count));
        Assert.Contains("\"value\":true", _api!.Requests.Single(request => request.Method == "PATCH").Body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Alone, ""), InlineData(Db, "PATCH")]
    public async Task Pod_that_must_not_go_stops_the_drain_before_any_eviction(string atFirst, string writes)
    {
        var error = await Assert.ThrowsAsync<DrainException>(() => Drain([atFirst, Db + "," + Alone]));
        Assert.Equal((writes, true), (Writes, error.Message.Contains("shop/shell", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Drain_stops_when_somebody_uncordons_the_node()
    {
        _node = (200, """{"metadata": {"name": "w1"}}""");
        await Assert.ThrowsAsync<DrainException>(() => Drain([Db]));
        Assert.Equal("PATCH", Writes);
    }

    [Theory]
    [InlineData(429, "TooManyRequests", true), InlineData(404, "NotFound", false), InlineData(409, "Conflict", false)]
    public async Task Pod_that_stays_is_asked_until_the_limit_and_named_with_its_refusal(int code, string reason, bool isRefusal)
    {
        _eviction = CannedApi.Refusal(code, reason);
        var error = await Assert.ThrowsAsync<DrainException>(() => Drain([Db]));
        Assert.Equal(("PATCH POST POST POST", true), (Writes, error.Message.Contains("shop/db", StringComparison.Ordinal)));
        Assert.Equal(isRefusal, error.Message.Contains("refused", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true, false, ""), InlineData(true, true, "PATCH"), InlineData(false, false, "PATCH")]
    public async Task Local_volume_keeps_a_node_that_loses_its_disk_without_consent(bool losesDisk, bool consents, string writes)
    {
        _volumes = Volume;
        var error = await Record.ExceptionAsync(() => Drain([""], losesDisk, consents));
        Assert.Equal((writes, writes.Length == 0), (Writes, error is DrainException));
    }

    [Theory]
    [InlineData(Db, "", null), InlineData(Evicted, "", "shop/cache"), InlineData("", Volume, "pv-1")]
    public async Task Node_that_is_off_loses_its_volumes_and_the_data_of_evicted_pods(string pods, string volumes, string? lost)
    {
        _volumes = volumes;
        var loss = await NodeDrain.LossOfDisk(Client([pods]), "w1", TestContext.Current.CancellationToken);
        Assert.Equal(lost is null, loss is null);
        Assert.Contains(lost ?? "", loss ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Deletion_spares_a_successor_of_the_same_name()
    {
        var pod = JsonSerializer.Deserialize(Db.Replace('\'', '"'), KubernetesJson.Default.PlacedPod)!;
        Assert.Null(await DrainedPods.Delete(Client([]), pod, TestContext.Current.CancellationToken));
        Assert.Contains("\"uid\":\"first\"", Assert.Single(_api!.Requests).Body, StringComparison.Ordinal);
    }

    private static (int, string) List(string items) => (200, $"{{'metadata': {{}}, 'items': [{items}]}}".Replace('\'', '"'));

    private Task Drain(string[] pods, bool losesDisk = false, bool consents = false) =>
        new NodeDrain(Client(pods), new HurriedClock(), _progress.Add) { LosesDisk = losesDisk }
            .Run("w1", new() { DeleteLocalData = consents }, TimeSpan.FromSeconds(2), TestContext.Current.CancellationToken);

    private KubernetesClient Client(string[] pods)
    {
        var lists = 0;
        _api = new CannedApi(request => request.Path.Split('?')[0] switch
        {
            "/api/v1/pods" => List(pods[Math.Min(lists++, pods.Length - 1)]),
            "/api/v1/persistentvolumes" => List(_volumes),
            "/api/v1/nodes/w1" => _node,
            _ => _eviction,
        });
        return new KubernetesClient(_api);
    }
}
