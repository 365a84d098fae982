using System.Text;
using System.Text.Json.Nodes;
using Daytwo.Kubernetes.Configuration;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Cluster.Tests.Webhooks;

/// <summary>Pretends to create objects at one apiserver, far more often than kubectl could.</summary>
internal sealed class DryRuns(string kubeconfig) : IDisposable
{
    private readonly HttpApiTransport _transport = new(
        ConnectionLoader.Load(new ConnectionRequest { KubeconfigPath = kubeconfig }, Surroundings.OfProcess, TimeProvider.System),
        TimeProvider.System);

    /// <param name="resource">Of the core group, such as pods.</param>
    /// <returns>Whether the API took it, and its answer.</returns>
    public async Task<(bool Passed, string Text)> Create(string ns, string resource, JsonObject body)
    {
        var ct = TestContext.Current.CancellationToken;
        var request = new ApiRequest(HttpMethod.Post, $"/api/v1/namespaces/{ns}/{resource}?dryRun=All")
        {
            Body = Encoding.UTF8.GetBytes(body.ToJsonString()),
            ContentType = "application/json",
        };
        await using var response = await _transport.Send(request, ct);
        using var reader = new StreamReader(response.Body);
        return (response.StatusCode == 201, await reader.ReadToEndAsync(ct));
    }

    public static JsonObject Named(string name) => new() { ["metadata"] = new JsonObject { ["name"] = name } };

    public void Dispose() => _transport.Dispose();
}
