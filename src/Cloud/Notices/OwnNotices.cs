using System.Net;
using System.Text.Json;
using Daytwo.Platforms;

namespace Daytwo.Cloud.Notices;

/// <summary>What EC2's metadata service announces to an instance about itself.</summary>
/// <param name="service">Its address, which is the same on every instance of EC2.</param>
public sealed class OwnNotices(Uri service, TimeProvider time) : IDisposable
{
    public static Uri Usual { get; } = new("http://169.254.169.254");

    /// <summary>As often as AWS advises.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    /// <summary>The longest that there is: six hours.</summary>
    private const string TokenSeconds = "21600";

    private const int MaxAnswerBytes = 1 << 20;

    private readonly HttpClient _http = new(Platform.Current.HttpHandler(new SocketsHttpHandler { UseProxy = false }))
    {
        BaseAddress = service,
        Timeout = TimeSpan.FromSeconds(2),
        MaxResponseContentBufferSize = MaxAnswerBytes,
    };

    private string _token = "";

    /// <summary>Returns when EC2 has announced that it takes the instance back.</summary>
    /// <returns>When it does.</returns>
    /// <exception cref="CloudException">The service does not answer.</exception>
    public async Task<DateTimeOffset> Interruption(CancellationToken ct)
    {
        while (true)
        {
            try
            {
                if (await Ask(ct) is { } at)
                {
                    return at;
                }
            }
            catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
            {
                throw new CloudException(
                    $"the answer of {_http.BaseAddress} is larger than the limit of {MaxAnswerBytes >> 20} MiB: "
                    + "check that it is the metadata service of EC2",
                    null,
                    isTransient: true,
                    e);
            }
            catch (Exception e) when (
                e is HttpRequestException or JsonException || (e is OperationCanceledException && !ct.IsCancellationRequested))
            {
                throw new CloudException($"the EC2 metadata service does not say whether this instance will be interrupted: {e.Message}", null, isTransient: true, e);
            }

            await Task.Delay(PollInterval, time, ct);
        }
    }

    public void Dispose() => _http.Dispose();

    /// <returns>Null while nothing is announced.</returns>
    private async Task<DateTimeOffset?> Ask(CancellationToken ct)
    {
        using var answer = await Get("latest/meta-data/spot/instance-action", ct);
        if (answer.StatusCode == HttpStatusCode.Unauthorized)
        {
            // The token is missing, or has expired.
            using var request = new HttpRequestMessage(HttpMethod.Put, "latest/api/token");
            request.Headers.Add("X-aws-ec2-metadata-token-ttl-seconds", TokenSeconds);
            using var issued = await _http.SendAsync(request, ct);
            _token = await issued.EnsureSuccessStatusCode().Content.ReadAsStringAsync(ct);
            return null;
        }

        if (answer.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }

        using var notice = JsonDocument.Parse(await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync(ct));
        return notice.RootElement.GetProperty("time").GetDateTimeOffset();
    }

    private async Task<HttpResponseMessage> Get(string path, CancellationToken ct)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.TryAddWithoutValidation("X-aws-ec2-metadata-token", _token);
        return await _http.SendAsync(request, ct);
    }
}
