using System.Text.Json.Nodes;
using Daytwo.Cluster.Tests.Kubernetes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;
using Daytwo.LocalCluster;
using Daytwo.LocalCluster.Processes;
using Daytwo.LocalCluster.Servers;

namespace Daytwo.Cluster.Tests.Draining;

/// <summary>A real apiserver, controller manager and scheduler. It plays the kubelets, and uses none of Daytwo's types to look.</summary>
internal sealed class DrainedCluster : IAsyncDisposable
{
    private const string Pods = "/api/v1/namespaces/default/pods";

    private static readonly Dictionary<string, string> Paths = new()
    {
        ["nodes"] = "/api/v1/nodes",
        ["persistentvolumes"] = "/api/v1/persistentvolumes",
        ["persistentvolumeclaims"] = "/api/v1/namespaces/default/persistentvolumeclaims",
        ["pods"] = Pods,
        ["replicasets"] = "/apis/apps/v1/namespaces/default/replicasets",
        ["poddisruptionbudgets"] = "/apis/policy/v1/namespaces/default/poddisruptionbudgets",
    };

    private readonly ScratchFolder _folder = new();
    private readonly Stack<IAsyncDisposable> _programs = [];
    private HttpApiTransport? _transport;

    public KubernetesClient Client => new(_transport!);

    /// <summary>Until then, pods with the label <c>fate: ail</c> run and are not ready.</summary>
    public bool IsCured { get; set; }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async Task Start()
    {
        var (time, folder) = (TimeProvider.System, _folder.Path);
        var etcd = await EtcdCluster.Start(Programs.Require("etcd"), folder, 1, time, Ct);
        _programs.Push(etcd);
        var api = await ApiServer.Start(
            Programs.Require("kube-apiserver"), etcd, folder, time, Ct, null, "--disable-admission-plugins=TaintNodesByCondition,ServiceAccount");
        _programs.Push(api);
        _programs.Push(await ControlLoop.StartScheduler(Programs.Require("kube-scheduler"), api, folder, time, Ct));
        // Without the controller for Nodes, these need no heartbeats.
        string[] flags =
        [
            $"--kubeconfig={api.Kubeconfig}", "--secure-port=0", "--leader-elect=false", "--kube-api-qps=500", "--kube-api-burst=1000",
            "--controllers=disruption,replicaset,persistentvolume-binder",
        ];
        _programs.Push(ChildProcess.Start(Programs.Require("kube-controller-manager").Path, flags, Path.Combine(folder, "manager.log")));
        _transport = new HttpApiTransport(ConnectedApi.Connection(api.Kubeconfig), time);
    }

    public Task Create(IEnumerable<(string Plural, JsonObject Value)> objects) => Parallel.ForEachAsync(
        objects, Ct, async (one, _) => Assert.Equal(201, await Send(HttpMethod.Post, Paths[one.Plural], one.Value.ToJsonString())));

    public async Task<JsonNode[]> List(string plural)
    {
        await using var answer = await _transport!.Send(new ApiRequest(HttpMethod.Get, Paths[plural]), Ct);
        return [.. (await JsonNode.ParseAsync(answer.Body, cancellationToken: Ct))!["items"]!.AsArray().OfType<JsonNode>()];
    }

    public async Task Cordon(string node) =>
        Assert.Equal(200, await Send(HttpMethod.Patch, $"/api/v1/nodes/{node}", """{"spec": {"unschedulable": true}}"""));

    public async Task<bool> Evict(string pod) => 201 == await Send(
        HttpMethod.Post, $"{Pods}/{pod}/eviction", $$"""{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "{{pod}}"} }""");

    /// <summary>Starts the pods that get a node and ends evicted ones, until controllers and scheduler have nothing left to do.</summary>
    /// <param name="replicas">Of all ReplicaSets.</param>
    public async Task<JsonNode[]> Settle(int replicas)
    {
        var (last, calm) = ("", 0);
        for (var round = 0; round < 300; round++)
        {
            // First, because a budget forgets a ReplicaSet whose last pod ends before the next one is there.
            await Task.Delay(TimeSpan.FromSeconds(3), Ct);
            var (pods, budgets) = (await List("pods"), await List("poddisruptionbudgets"));
            await Parallel.ForEachAsync(pods.Where(pod => pod["spec"]!["nodeName"] is not null), Ct, async (pod, _) => await Run(pod));
            var state = string.Join(' ', pods.Concat(budgets).Select(one => one["metadata"]!["resourceVersion"]));
            var isComplete = pods.Count(pod => pod["metadata"]!["ownerReferences"] is not null) == replicas
                && pods.All(pod => pod["status"]!["conditions"] is not null)
                && budgets.All(budget => budget["status"]!["observedGeneration"] is not null && budget["status"]!["disruptedPods"] is null);
            (last, calm) = (state, isComplete && state == last ? calm + 1 : 0);
            if (calm == 2)
            {
                return pods;
            }
        }

        throw new TimeoutException("the cluster does not come to rest");
    }

    public async ValueTask DisposeAsync()
    {
        _transport?.Dispose();
        while (_programs.TryPop(out var program))
        {
            await program.DisposeAsync();
        }

        _folder.Dispose();
    }

    private async Task Run(JsonNode pod)
    {
        if (pod["metadata"]!["deletionTimestamp"] is not null)
        {
            await Send(HttpMethod.Delete, $"{Pods}/{pod["metadata"]!["name"]}", """{"gracePeriodSeconds": 0}""");
            return;
        }

        var (phase, ready) = $"{pod["metadata"]!["labels"]!["fate"]}" switch
        {
            "end" => ("Failed", "False"),
            "ail" when !IsCured => ("Running", "False"),
            _ => ("Running", "True"),
        };
        if (pod["status"]!["conditions"]?.AsArray().Any(one => $"{one!["type"]}={one["status"]}" == $"Ready={ready}") != true)
        {
            var status = $$"""{"status": {"phase": "{{phase}}", "conditions": [{"type": "Ready", "status": "{{ready}}"}]} }""";
            await Send(HttpMethod.Patch, $"{Pods}/{pod["metadata"]!["name"]}/status", status);
        }
    }

    private async Task<int> Send(HttpMethod method, string path, string body)
    {
        var type = method == HttpMethod.Patch ? "application/merge-patch+json" : "application/json";
        var request = new ApiRequest(method, path) { Body = System.Text.Encoding.UTF8.GetBytes(body), ContentType = type };
        await using var answer = await _transport!.Send(request, Ct);
        return answer.StatusCode;
    }
}
