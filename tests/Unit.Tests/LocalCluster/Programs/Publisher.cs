using System.IO.Pipelines;
using System.Net;
using System.Security.Cryptography;
using System.Text;

namespace Daytwo.Unit.Tests.LocalCluster.Programs;

/// <summary>A publisher of releases in memory: addresses end in these names. One without files cannot be reached.</summary>
internal sealed class Publisher : HttpMessageHandler
{
    private readonly Dictionary<string, byte[]> _files = new(StringComparer.Ordinal);

    /// <summary>The value of <c>Authorization</c> without which it refuses.</summary>
    public string? Login { get; init; }

    /// <summary>Whether it sends headers, and then nothing.</summary>
    public bool Stalls { get; init; }

    public Publisher With(string end, byte[] content)
    {
        _files[end] = content;
        return this;
    }

    public Publisher WithChecksumOf(string end, byte[] content, string? name = null) =>
        With(end, Encoding.ASCII.GetBytes(Convert.ToHexStringLower(SHA256.HashData(content)) + (name is null ? "" : "  " + name) + "\n"));

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (_files.Count == 0)
        {
            throw new HttpRequestException("Name or service not known");
        }

        if (Login != request.Headers.Authorization?.ToString())
        {
            return Task.FromResult(new HttpResponseMessage(HttpStatusCode.Unauthorized));
        }

        if (Stalls)
        {
            var silent = new StreamContent(new Pipe().Reader.AsStream());
            return Task.FromResult(new HttpResponseMessage(HttpStatusCode.OK) { Content = silent });
        }

        var found = _files.FirstOrDefault(f => request.RequestUri!.AbsolutePath.EndsWith(f.Key, StringComparison.Ordinal));
        return Task.FromResult(found.Value is null
            ? new HttpResponseMessage(HttpStatusCode.NotFound)
            : new HttpResponseMessage(HttpStatusCode.OK) { Content = new ByteArrayContent(found.Value) });
    }
}
