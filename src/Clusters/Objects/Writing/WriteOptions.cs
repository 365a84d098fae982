using System.Text;
using System.Text.Json.Nodes;
using Daytwo.ApiModel.Schema;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Objects.Writing;

/// <summary>Adds to writes what only a recovery needs.</summary>
/// <param name="manager">The field manager.</param>
internal sealed class WriteOptions(IApiTransport api, string manager) : IApiTransport
{
    /// <summary>Whether the API refuses fields that it does not know, instead of dropping them.</summary>
    public bool IsStrict { get; init; }

    /// <summary>
    /// An object to send in the very bytes that Go writes; null for any. Controllers compare the data of ControllerRevisions byte for byte.
    /// </summary>
    public JsonObject? Exact { get; init; }

    public KubernetesClient Client => new(this);

    public ValueTask<ApiResponse> Send(ApiRequest request, CancellationToken ct)
    {
        var query = $"fieldManager={Uri.EscapeDataString(manager)}{(IsStrict ? "&fieldValidation=Strict" : "")}";
        var path = $"{request.Path}{(request.Path.Contains('?', StringComparison.Ordinal) ? '&' : '?')}{query}";
        return api.Send(request with { Path = path, Body = Exact is null ? request.Body : Encoding.UTF8.GetBytes(GoText.Json(Exact)) }, ct);
    }
}
