using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Cluster.Tests.Objects.Twins;

/// <summary>Says of every pod that it runs. A pod ends only when a test says so: work that is done twice then shows.</summary>
internal sealed class PlayedKubelet : IAsyncDisposable
{
    private static readonly Resource<DynamicObject> Pods = DynamicObject.Resource(new("", "v1", "pods", "Pod", Namespaced: true));

    private readonly KubernetesClient _client;
    private readonly CancellationTokenSource _end = new();
    private readonly Task _running;

    public PlayedKubelet(KubernetesClient client)
    {
        _client = client;
        _running = Run();
    }

    /// <summary>Lets the first running pod of a Job succeed.</summary>
    public async Task Finish(string ns, string app)
    {
        var running = await Eventually.Get(
            () => List(new ListRequest { Namespace = ns, LabelSelector = $"app={app}", FieldSelector = "status.phase=Running" }),
            pods => pods.Length > 0,
            _ => $"no pod of {app} runs in {ns}");
        await Say(running.MinBy(pod => pod.Metadata.Name, StringComparer.Ordinal)!, "Succeeded", isReady: false);
    }

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _end.Dispose();
    }

    private async Task Run()
    {
        while (true)
        {
            foreach (var pod in await List(new ListRequest { FieldSelector = "status.phase=Pending" }))
            {
                await Say(pod, "Running", isReady: (string?)pod.Json["spec"]!["containers"]![0]!["image"] != Scene.BrokenImage);
            }

            await Task.Delay(500, _end.Token);
        }
    }

    private async Task<DynamicObject[]> List(ListRequest request) =>
        [.. (await _client.List(Pods, request, _end.Token)).Required().RequireAll()];

    /// <summary>A pod that has gone meanwhile needs no status.</summary>
    private async Task Say(DynamicObject pod, string phase, bool isReady)
    {
        var ready = new JsonObject { ["type"] = "Ready", ["status"] = isReady ? "True" : "False", ["lastTransitionTime"] = "2020-01-01T00:00:00Z" };
        JsonPatchOperation[] patch =
            [JsonPatchOperation.Add("/status/phase", phase), JsonPatchOperation.Add("/status/conditions", new JsonArray(ready))];
        await _client.JsonPatch(Pods, pod.Metadata.Namespace, pod.Metadata.Name, patch, "status", _end.Token);
    }
}
