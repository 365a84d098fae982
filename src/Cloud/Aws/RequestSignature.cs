using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Amazon.Runtime;

namespace Daytwo.Cloud.Aws;

/// <summary>Signs a request to AWS (Signature Version 4), for services whose SDK is not worth its size.</summary>
internal static class RequestSignature
{
    private const string Algorithm = "AWS4-HMAC-SHA256";

    /// <summary>Signs a POST to the root of a service with all headers that it has, and adds the headers that AWS needs.</summary>
    public static void Add(
        HttpRequestMessage request, byte[] body, string region, string service, ImmutableCredentials key, DateTimeOffset now)
    {
        var time = now.UtcDateTime.ToString("yyyyMMdd'T'HHmmss'Z'", CultureInfo.InvariantCulture);
        request.Headers.Add("X-Amz-Date", time);
        if (key.UseToken)
        {
            request.Headers.Add("X-Amz-Security-Token", key.Token);
        }

        var headers = new SortedDictionary<string, string>(StringComparer.Ordinal) { ["host"] = request.RequestUri!.Authority };
        foreach (var (name, values) in request.Headers)
        {
            headers[name.ToLowerInvariant()] = string.Join(',', values);
        }

        var names = string.Join(';', headers.Keys);
        var canonical = $"POST\n/\n\n{string.Concat(headers.Select(header => $"{header.Key}:{header.Value}\n"))}\n{names}\n{Hash(body)}";
        var scope = $"{time[..8]}/{region}/{service}/aws4_request";
        var signing = scope.Split('/').Aggregate(Encoding.UTF8.GetBytes("AWS4" + key.SecretKey), Keyed);
        var signature = Convert.ToHexStringLower(Keyed(signing, $"{Algorithm}\n{time}\n{scope}\n{Hash(Encoding.UTF8.GetBytes(canonical))}"));
        request.Headers.TryAddWithoutValidation(
            "Authorization", $"{Algorithm} Credential={key.AccessKey}/{scope}, SignedHeaders={names}, Signature={signature}");
    }

    private static byte[] Keyed(byte[] key, string text) => HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(text));

    private static string Hash(byte[] text) => Convert.ToHexStringLower(SHA256.HashData(text));
}
