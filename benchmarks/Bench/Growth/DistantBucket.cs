using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Daytwo.Bench.Growth;

/// <summary>
/// A bucket in memory on loopback that lists, reads and deletes as S3 does, each time after a delay. A real S3 server would take half of
/// the processors, which one at a distance does not.
/// </summary>
internal sealed class DistantBucket(TimeSpan delay) : IHttpApplication<HttpContext>, IDisposable
{
    public const string Name = "distant";

    private const int Page = 1_000;

    private KestrelServer? _server;
    private string[] _listed = [];

    public ConcurrentDictionary<string, byte[]> Objects { get; } = new(StringComparer.Ordinal);

    /// <returns>Its endpoint.</returns>
    public async Task<string> Start(CancellationToken ct)
    {
        var (options, port) = (new KestrelServerOptions(), LocalCluster.Processes.FreePort.Take());
        options.Listen(IPAddress.Loopback, port);
        var sockets = new SocketTransportFactory(Options.Create(new SocketTransportOptions()), NullLoggerFactory.Instance);
        _server = new KestrelServer(Options.Create(options), sockets, NullLoggerFactory.Instance);
        await _server.StartAsync(this, ct);
        return $"http://127.0.0.1:{port}";
    }

    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    public async Task ProcessRequestAsync(HttpContext context)
    {
        await Task.Delay(delay, TimeProvider.System);
        var (request, response) = (context.Request, context.Response);
        var key = request.Path.Value![(Name.Length + 1)..].TrimStart('/');
        if (request.Method == HttpMethods.Delete)
        {
            Objects.TryRemove(key, out _);
            response.StatusCode = StatusCodes.Status204NoContent;
        }
        else if ((key.Length == 0 ? List(request.Query["continuation-token"]) : Objects.GetValueOrDefault(key)) is { } content)
        {
            response.ContentLength = content.Length;
            await response.Body.WriteAsync(request.Method == HttpMethods.Head ? default : content.AsMemory());
        }
        else
        {
            response.StatusCode = StatusCodes.Status404NotFound;
        }
    }

    public void DisposeContext(HttpContext context, Exception? exception)
    {
    }

    public void Dispose() => _server?.Dispose();

    /// <param name="token">How many objects the earlier pages had; null for the first page.</param>
    private byte[] List(string? token)
    {
        _listed = token is null ? [.. Objects.Keys.Order(StringComparer.Ordinal)] : _listed;
        var start = int.Parse(token ?? "0", System.Globalization.CultureInfo.InvariantCulture);
        var contents = _listed.Skip(start).Take(Page).Select(key =>
            $"<Contents><Key>{key}</Key><Size>{Objects[key].Length}</Size><LastModified>2026-01-01T00:00:00Z</LastModified></Contents>");
        var next = start + Page < _listed.Length
            ? $"<IsTruncated>true</IsTruncated><NextContinuationToken>{start + Page}</NextContinuationToken>"
            : "<IsTruncated>false</IsTruncated>";
        return Encoding.UTF8.GetBytes($"<ListBucketResult>{next}{string.Concat(contents)}</ListBucketResult>");
    }
}
