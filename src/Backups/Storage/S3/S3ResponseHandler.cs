using System.Net;
using System.Net.Http.Headers;
using Daytwo.Aws;
using Daytwo.Platforms;

namespace Daytwo.Storage.S3;

/// <summary>
/// Hands a response to the SDK only once it has arrived in full. The SDK reads responses synchronously, and the thread that it would block
/// may be the one that receives the rest: the process would hang forever. Errors reach the SDK as S3 itself writes them, whatever the
/// habits of the server. The bytes of an object pass as they come; <see cref="S3ObjectStream"/> reads them asynchronously.
/// </summary>
internal sealed class S3ResponseHandler(S3Settings settings) : DelegatingHandler
{
    /// <summary>Many times the longest response: a page of a thousand objects with the longest keys.</summary>
    private const int MaxLength = 64 * 1024 * 1024;

    private const int UsualLength = 4 << 20;

    /// <summary>How long to wait for the body of an error. Its status is known by then, and says enough.</summary>
    private static readonly TimeSpan ErrorBodyTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The server's time when it last responded; null when it sent none.</summary>
    public DateTimeOffset? ServerTime { get; private set; }

    /// <summary>The bucket's region as the server last named it when it refused a request.</summary>
    public string? BucketRegion { get; private set; }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var limit = request.Content is null ? settings.IdleTimeout : settings.RequestTimeout;
        using var timeout = new TimeLimit(limit, cancellationToken);
        HttpResponseMessage? response = null;
        try
        {
            response = await base.SendAsync(request, timeout.Token);
            ServerTime = response.Headers.Date;
            if (response.IsSuccessStatusCode && IsObject(request))
            {
                return response;
            }

            if (!response.IsSuccessStatusCode)
            {
                timeout.CancelAfter(limit < ErrorBodyTimeout ? limit : ErrorBodyTimeout);
            }

            await Receive(response, request.Method == HttpMethod.Head, timeout.Token);
            cancellationToken.ThrowIfCancellationRequested();
            return response;
        }
        catch (Exception e)
        {
            response?.Dispose();
            if (timeout.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
            {
                throw new IOException($"The server did not respond within {limit.TotalSeconds} s.", new TimeoutException(null, e));
            }

            throw;
        }
    }

    /// <summary>Every read of an object asks for a range. A HEAD announces the length of an object without sending it.</summary>
    private static bool IsObject(HttpRequestMessage request) => request.Method == HttpMethod.Head || request.Headers.Range is not null;

    private async Task Receive(HttpResponseMessage response, bool hasNoBody, CancellationToken timeout)
    {
        var body = hasNoBody ? [] : await Read(response, timeout);
        var error = S3Error.Parse(body);
        if (error is null && response.IsSuccessStatusCode)
        {
            Replace(response, body, response.Content.Headers.ContentType);
            return;
        }

        error ??= S3Error.Of(response.StatusCode);
        BucketRegion = Header(response, "x-amz-bucket-region") ?? error["Region"] ?? BucketRegion;
        if ((int)response.StatusCode is >= 300 and < 400)
        {
            error = error.With(
                "Message", (response.Headers.Location?.Authority ?? error["Endpoint"]) is { } place ? $"the bucket is at {place}" : null);

            // The SDK follows a temporary redirect, but only to servers of AWS.
            response.StatusCode = settings.Endpoint is null ? response.StatusCode : HttpStatusCode.MovedPermanently;
        }

        response.StatusCode = error.StatusForSdk(response.StatusCode);
        Replace(response, hasNoBody ? [] : error.ToBytes(), new MediaTypeHeaderValue("application/xml"));
    }

    /// <returns>The whole body; of an error, what arrived before the connection broke or the time was up.</returns>
    private static async Task<byte[]> Read(HttpResponseMessage response, CancellationToken timeout)
    {
        var body = new MemoryStream();
        try
        {
            var stream = await response.Content.ReadAsStreamAsync(timeout);
            var buffer = new byte[16 * 1024];
            while (await stream.ReadAsync(buffer, timeout) is > 0 and var count)
            {
                if (Math.Max(body.Length + count, response.Content.Headers.ContentLength ?? 0) > MaxLength)
                {
                    // Not an IOException, which the SDK would answer by asking again.
                    throw new AwsAccessException(
                        AccessFailure.Unexpected, $"the response is larger than the limit of {MaxLength >> 20} MiB. Check the endpoint.");
                }

                if (body.Length > UsualLength)
                {
                    // Doubling up to the limit would take twice the limit.
                    body.Capacity = MaxLength;
                }

                body.Write(buffer, 0, count);
            }
        }
        catch (Exception e) when (
            !response.IsSuccessStatusCode && e is IOException or HttpRequestException or OperationCanceledException or AwsAccessException)
        {
            // The status is enough to act on.
        }

        // Servers send white space while they work, but XML allows none before its declaration.
        return body.GetBuffer().AsSpan(0, (int)body.Length).TrimStart(" \t\r\n"u8).ToArray();
    }

    private static void Replace(HttpResponseMessage response, byte[] body, MediaTypeHeaderValue? type)
    {
        var content = new ByteArrayContent(body);
        content.Headers.ContentType = type;
        response.Content.Dispose();
        response.Content = content;
    }

    private static string? Header(HttpResponseMessage response, string name) =>
        response.Headers.TryGetValues(name, out var values) ? values.FirstOrDefault(v => v.Length > 0) : null;
}
