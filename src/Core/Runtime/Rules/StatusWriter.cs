using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Json;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Runtime.Controllers;

namespace Daytwo.Runtime.Rules;

/// <summary>Writes the status of objects of one kind.</summary>
/// <param name="manager">Owns the fields that it writes, and removes those that it no longer writes.</param>
public sealed class StatusWriter<T, TStatus>(KubernetesClient client, Resource<T> resource, JsonTypeInfo<TStatus> json, string manager)
    where T : class, IObject
{
    private readonly ApplyRequest _request = new(manager, Force: true, Subresource: "status");

    /// <summary>Whether a write fails if the object has changed since it was read.</summary>
    public bool RequiresVersion { get; init; }

    /// <summary>Writes to the object with this UID only.</summary>
    public async ValueTask<StepOutcome> Write(ReconcileContext context, T target, TStatus status, CancellationToken ct)
    {
        var meta = target.Metadata;
        var exactly = new JsonObject { ["name"] = meta.Name, ["uid"] = meta.Uid };
        if (RequiresVersion)
        {
            exactly["resourceVersion"] = meta.ResourceVersion;
        }

        var body = new JsonObject
        {
            ["apiVersion"] = resource.Type.ApiVersion,
            ["kind"] = resource.Type.Kind,
            ["metadata"] = exactly,
            ["status"] = JsonSerializer.SerializeToNode(status, json),
        };
        var result = await Apply();
        // When an apply removes the last field of an object, kube-apiserver turns that object into null, and then refuses it.
        if (result.Error?.Kind == ApiErrorKind.Invalid && RemoveEmptyObjects(body["status"]))
        {
            result = await Apply();
        }

        return StepOutcome.Of(context.Wrote(resource, result).Error);

        async Task<ApiResult<T>> Apply() =>
            await client.Apply(resource, meta.Namespace, meta.Name, body, KubernetesJson.Default.JsonObject, _request, ct);
    }

    /// <returns>Whether there were any.</returns>
    private static bool RemoveEmptyObjects(JsonNode? node)
    {
        var removed = false;
        foreach (var (name, value) in (node as JsonObject)?.ToArray() ?? [])
        {
            removed |= RemoveEmptyObjects(value);
            removed |= value is JsonObject { Count: 0 } && node!.AsObject().Remove(name);
        }

        return removed;
    }
}
