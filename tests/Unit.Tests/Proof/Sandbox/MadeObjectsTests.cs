using System.Text.Json.Nodes;
using Daytwo.Cli.Proof.Sandbox;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Unit.Tests.Proof.Sandbox;

public sealed class MadeObjectsTests
{
    [Fact]
    public async Task Object_that_is_stored_while_the_run_is_interrupted_is_removed_and_no_further_one_is_made()
    {
        using var interrupt = new CancellationTokenSource();
        var api = new InterruptedApi(interrupt);
        var made = new MadeObjects(new KubernetesClient(api), "run");

        await made.Create(ConfigMap.Resource.Type, "a", new JsonObject(), interrupt.Token);
        await Assert.ThrowsAsync<OperationCanceledException>(() => made.Create(ConfigMap.Resource.Type, "a", [], interrupt.Token));

        Assert.Empty(await made.RemoveAll(TimeProvider.System));
        Assert.Equal([HttpMethod.Post, HttpMethod.Delete], api.Methods);
    }

    /// <summary>Ctrl-C comes after the first request has arrived, and before its answer.</summary>
    private sealed class InterruptedApi(CancellationTokenSource interrupt) : IApiTransport
    {
        public List<HttpMethod> Methods { get; } = [];

        public async ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
        {
            Methods.Add(request.Method);
            await interrupt.CancelAsync();
            ct.ThrowIfCancellationRequested();
            return new ApiResponse(200, new MemoryStream("""{"metadata":{"name":"one","uid":"1"}}"""u8.ToArray()));
        }
    }
}
