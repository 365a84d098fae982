using Daytwo.ApiModel.Offline;
using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Transport;
using Daytwo.Rules.Schemas;

namespace Daytwo.Cli.Rules;

/// <summary>The schemas that are known without a cluster: those built into this binary, and those of CRDs in the given files.</summary>
internal sealed class OfflineSchemas(OfflineApi api) : ISchemaSource
{
    public string WhyMissing => api.RefusedDefinitions is [var refused, ..]
        ? $"its schema is not built in, and an API would reject a CRD in the files: {refused}"
        : "its schema is not built in; add its CRD with another -f, or name a cluster with --context or --kubeconfig";

    public ValueTask<ApiResponse> OpenApi(string path, CancellationToken ct) => ValueTask.FromResult(
        api.OpenApi(path) is { } document ? new ApiResponse(200, new MemoryStream(document)) : new ApiResponse(404, Stream.Null));

    public ValueTask<ResourceCatalog> Discover(CancellationToken ct) => ValueTask.FromResult(api.Catalog);
}
