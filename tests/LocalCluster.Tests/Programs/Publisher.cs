using System.Net;
using System.Security.Cryptography;
using System.Text;

namespace Daytwo.LocalCluster.Tests.Programs;

/// <summary>A publisher of releases in memory: addresses end in these names. One without files cannot be reached.</summary>
internal sealed class Publisher : HttpMessageHandler
{
    private readonly Dictionary<string, byte[]> _files = new(StringComparer.Ordinal);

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

        var found = _files.FirstOrDefault(f => request.RequestUri!.AbsolutePath.EndsWith(f.Key, StringComparison.Ordinal));
        return Task.FromResult(found.Value is null
            ? new HttpResponseMessage(HttpStatusCode.NotFound)
            : new HttpResponseMessage(HttpStatusCode.OK) { Content = new ByteArrayContent(found.Value) });
    }
}
