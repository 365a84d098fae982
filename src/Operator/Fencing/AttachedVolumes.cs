using Daytwo.Kubernetes;
using Daytwo.Kubernetes.Objects;
using Daytwo.Kubernetes.Requests;

namespace Daytwo.Operator.Fencing;

/// <summary>Reads which volumes no other machine can have yet.</summary>
internal static class AttachedVolumes
{
    private const int PageSize = 500;

    private static readonly Resource<DynamicObject> Attachments =
        DynamicObject.Resource(new ResourceType("storage.k8s.io", "v1", "volumeattachments", "VolumeAttachment", Namespaced: false));

    /// <returns>The names of the Node's VolumeAttachments. The API cannot select them.</returns>
    public static async Task<IReadOnlyList<string>> On(KubernetesClient client, string node, CancellationToken ct)
    {
        var (found, request) = (new List<string>(), new ListRequest { Limit = PageSize });
        do
        {
            // The embedded API lacks this kind.
            var page = (await client.List(Attachments, request, ct)).OrNull();
            found.AddRange(from one in page?.RequireAll() ?? [] where (string?)one.Json["spec"]?["nodeName"] == node select one.Metadata.Name);
            request = request with { Continue = page?.Continue };
        }
        while (!string.IsNullOrEmpty(request.Continue));

        return found;
    }
}
