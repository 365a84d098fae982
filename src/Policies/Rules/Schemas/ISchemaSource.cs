using Daytwo.Kubernetes.Discovery;
using Daytwo.Kubernetes.Transport;

namespace Daytwo.Rules.Schemas;

/// <summary>Where schemas come from. Its methods throw <see cref="IOException"/> when they get no usable answer.</summary>
public interface ISchemaSource
{
    /// <summary>Why a resource may be missing there, and what to do.</summary>
    string WhyMissing { get; }

    /// <param name="path">What follows <c>/openapi/v3/</c>; empty for the index.</param>
    ValueTask<ApiResponse> OpenApi(string path, CancellationToken ct);

    ValueTask<ResourceCatalog> Discover(CancellationToken ct);
}

/// <summary>The schemas that an API publishes. By default, every authenticated user may read them.</summary>
public sealed class ClusterSchemas(IApiTransport transport) : ISchemaSource
{
    public string WhyMissing => "the cluster publishes no schema for it; check its name, or install its CRD";

    public ValueTask<ApiResponse> OpenApi(string path, CancellationToken ct) =>
        transport.Send(new ApiRequest(HttpMethod.Get, $"/openapi/v3/{path}".TrimEnd('/')), ct);

    public async ValueTask<ResourceCatalog> Discover(CancellationToken ct)
    {
        var answer = await new DiscoveryClient(transport).Discover(ct).ConfigureAwait(false);
        return answer.Succeeded(out var catalog) ? catalog : throw new IOException(answer.Error.Message);
    }
}
