using System.Net;

namespace Daytwo.Etcd.Grpc;

/// <summary>Sits below the gRPC library, for the two things that need the HTTP messages themselves.</summary>
internal sealed class GrpcHandler(Uri endpoint, TimeSpan callTimeout, HttpMessageHandler inner) : DelegatingHandler(inner)
{
    public bool HasSpokenHttp2 { get; private set; }

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
        request.Method == HttpMethod.Post ? Call(request, cancellationToken) : base.SendAsync(request, cancellationToken);

    private async Task<HttpResponseMessage> Call(HttpRequestMessage request, CancellationToken ct)
    {
        // The library tells etcd the time limit only for a deadline, which runs on the real clock. Streams have no limit.
        if (request.RequestUri!.AbsolutePath is not ("/etcdserverpb.Maintenance/Snapshot" or "/etcdserverpb.Watch/Watch"))
        {
            request.Headers.TryAddWithoutValidation("grpc-timeout", $"{(long)Math.Ceiling(callTimeout.TotalSeconds)}S");
        }

        var response = await base.SendAsync(request, ct).ConfigureAwait(false);
        HasSpokenHttp2 = true;

        // The library would report another program's answer as a gRPC status, as if etcd had refused the call.
        var (status, type) = (response.StatusCode, response.Content.Headers.ContentType?.MediaType ?? "none");
        if (response.Headers.Contains("grpc-status")
            || (status == HttpStatusCode.OK && type.StartsWith("application/grpc", StringComparison.Ordinal)))
        {
            return response;
        }

        response.Dispose();
        throw GrpcFailures.Protocol(
            endpoint, $"the server answered with HTTP {(int)status} (content type {type}) instead of gRPC; is this etcd's client port?");
    }
}
