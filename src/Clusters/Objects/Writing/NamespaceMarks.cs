using System.Text.Json.Nodes;
using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Kinds;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;
using Daytwo.Kubernetes.Results;
using Daytwo.Objects.Recovery;

namespace Daytwo.Objects.Writing;

/// <summary>Puts annotations on namespaces that exist, and takes the <see cref="RecoveryMark"/> off.</summary>
/// <remarks>Both may be refused, since a team can often create all that is in a namespace and not change the namespace itself.</remarks>
public sealed class NamespaceMarks(KubernetesClient client)
{
    /// <summary>Whole, because typed metadata leaves out kubectl's annotation, and a patch must know whether there is any.</summary>
    private static readonly Resource<DynamicObject> Namespaces = DynamicObject.Resource(Namespace.Resource.Type);

    /// <returns>False when it exists and has no mark.</returns>
    /// <exception cref="ApiErrorException">The API refuses to show it.</exception>
    public async Task<bool> Put(string name, string annotation, string mark, CancellationToken ct)
    {
        if ((await client.Get(Namespaces, null, name, ct)).OrNull() is not { Metadata: var meta, Json: var json })
        {
            return true;
        }

        JsonPatchOperation[] patch = json.Map("metadata").Map("annotations") is not null
            ? [JsonPatchOperation.Add(Field(annotation), mark)]
            :
            [
                JsonPatchOperation.Test("/metadata/resourceVersion", meta.ResourceVersion),
                JsonPatchOperation.Add("/metadata/annotations", new JsonObject { [annotation] = mark }),
            ];
        return (await client.JsonPatch(Namespaces, null, name, patch, null, ct)).Error is null;
    }

    /// <exception cref="ApiErrorException">The API refuses to show it.</exception>
    public async Task Remove(string name, CancellationToken ct)
    {
        if ((await client.Get(Namespaces, null, name, ct)).OrNull()?.Metadata.Annotations?.ContainsKey(RecoveryMark.Annotation) == true)
        {
            await client.JsonPatch(Namespaces, null, name, [JsonPatchOperation.Remove(Field(RecoveryMark.Annotation))], null, ct);
        }
    }

    private static string Field(string annotation) => "/metadata/annotations/" + JsonPatchOperation.Escape(annotation);
}
