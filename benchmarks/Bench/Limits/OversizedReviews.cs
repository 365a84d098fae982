using System.Net.Http.Headers;
using Daytwo.Bench.Compare;
using Daytwo.Bench.Measuring;
using Daytwo.Bench.Webhooks;

namespace Daytwo.Bench.Limits;

/// <summary>Reviews that a webhook replica refuses, or does not mutate. Each goes to a replica of its own.</summary>
internal static class OversizedReviews
{
    /// <returns>For each review, the time until its answer, and the replica's peak memory.</returns>
    public static async Task<IReadOnlyList<(string Name, double Seconds, double PeakMiB)>> Send(
        Setting setting, string folder, CancellationToken ct)
    {
        (string Name, string Status, string Refusal)[] reviews =
        [
            ("review", $"\"{new string('a', 8 << 20)}\"", "413"),
            ("review-depth", Nested(1 << 20), "400"),
            ("mutation-depth", Nested(9_000), "200 levels"),
            ("mutation-values", $"[{string.Join(',', Enumerable.Repeat('0', 3_500_000))}]", "250,000"),
            ("mutation-objects", $"[{string.Join(',', Enumerable.Repeat("{}", 2_400_000))}]", "250,000"),
        ];
        var measured = new List<(string, double, double)>();
        foreach (var (name, status, refusal) in reviews)
        {
            await using var api = await EmbeddedApi.Start(setting, folder, name, ct);
            await using var replica = await WebhookReplica.Start(setting, api.Kubeconfig, BenchRules.AsTheTwin, folder, ct);
            var review = BenchRules.Review.Replace("\"status\":{}", $"\"status\":{{\"a\":{status}}}", StringComparison.Ordinal);
            var answer = "";
            var seconds = await Seconds.Of(async () => answer = await Post(replica.Address + "/mutate/ignore", review, ct));
            if (!answer.Contains(refusal, StringComparison.Ordinal))
            {
                throw new InvalidOperationException($"the answer to {name} should name '{refusal}': {answer}");
            }

            measured.Add((name, seconds, LiveProcess.PeakMiB(replica.Id)));
        }

        return measured;
    }

    private static string Nested(int levels) => new string('[', levels) + new string(']', levels);

    /// <returns>The status code and the body.</returns>
    private static async Task<string> Post(string url, string review, CancellationToken ct)
    {
        // The replica on loopback has made its own certificate.
        using var handler = new HttpClientHandler
        {
            ServerCertificateCustomValidationCallback = (request, _, _, _) => request.RequestUri!.IsLoopback,
        };
        using var client = new HttpClient(handler) { DefaultRequestHeaders = { ExpectContinue = true } };
        using var content = new StringContent(review, new MediaTypeHeaderValue("application/json"));
        using var response = await client.PostAsync(new Uri(url), content, ct);
        return $"{(int)response.StatusCode} {await response.Content.ReadAsStringAsync(ct)}";
    }
}
