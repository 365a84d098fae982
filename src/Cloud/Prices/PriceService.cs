using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Amazon;
using Amazon.Runtime.Signing;
using Daytwo.Aws;
using Daytwo.Cloud.Aws;

namespace Daytwo.Cloud.Prices;

/// <summary>The price list of AWS: what instances cost on demand in a region, with Linux.</summary>
internal sealed class PriceService(AwsSettings settings, TimeProvider time) : IDisposable
{
    private const string Target = "AWSPriceListService.GetProducts";

    private static readonly AwsRequest Request = new("AWS", "GetProducts", "list its prices") { Rights = "pricing:GetProducts" };

    private static readonly (string Field, string Value)[] Linux =
    [
        ("operatingSystem", "Linux"),
        ("preInstalledSw", "NA"),
        ("tenancy", "Shared"),
        ("capacitystatus", "Used"),
        ("marketoption", "OnDemand"),
    ];

    private readonly AwsConnection _connection = settings.Connect();

    /// <returns>Dollars per hour, by type. Types that the region lacks, or sells in another currency, are not there.</returns>
    /// <exception cref="CloudException">AWS refuses or does not answer.</exception>
    public async Task<IReadOnlyDictionary<string, decimal>> Read(string region, CancellationToken ct)
    {
        var prices = new Dictionary<string, decimal>(StringComparer.Ordinal);
        string? next = null;
        do
        {
            try
            {
                using var page = await Page(region, next, ct);
                foreach (var product in page.RootElement.GetProperty("PriceList").EnumerateArray())
                {
                    Add(prices, product.GetString()!);
                }

                next = page.RootElement.TryGetProperty("NextToken", out var token) ? token.GetString() : null;
            }
            catch (Exception e) when (e is not OperationCanceledException || !ct.IsCancellationRequested)
            {
                throw AwsFailures.Describe(e, Request);
            }
        }
        while (!string.IsNullOrEmpty(next));

        return prices;
    }

    public void Dispose() => _connection.Dispose();

    /// <summary>The region whose service has the prices of another one.</summary>
    internal static string HomeOf(string region) => region.Split('-')[0] switch
    {
        "ap" => "ap-south-1",
        "eu" => "eu-central-1",
        "cn" => "cn-northwest-1",
        _ => "us-east-1",
    };

    /// <param name="product">A product as the service describes it: JSON in a JSON string.</param>
    internal static void Add(Dictionary<string, decimal> prices, string product)
    {
        using var document = JsonDocument.Parse(product);
        var type = document.RootElement.GetProperty("product").GetProperty("attributes").GetProperty("instanceType").GetString()!;
        var dollars =
            from term in document.RootElement.GetProperty("terms").GetProperty("OnDemand").EnumerateObject()
            from dimension in term.Value.GetProperty("priceDimensions").EnumerateObject()
            where dimension.Value.GetProperty("unit").ValueEquals("Hrs")
            let units = dimension.Value.GetProperty("pricePerUnit")
            where units.TryGetProperty("USD", out _)
            select decimal.Parse(units.GetProperty("USD").GetString()!, CultureInfo.InvariantCulture);
        // Capacity that is reserved otherwise is listed with a price of 0.
        if (dollars.FirstOrDefault(price => price > 0) is > 0 and var price)
        {
            prices[type] = price;
        }
    }

    private async Task<JsonDocument> Page(string region, string? next, CancellationToken ct)
    {
        var home = HomeOf(region);
        var filters = Linux.Append(("regionCode", region)).Select(filter => (JsonNode)new JsonObject
        {
            ["Type"] = "TERM_MATCH",
            ["Field"] = filter.Item1,
            ["Value"] = filter.Item2,
        });
        var question = new JsonObject
        {
            ["ServiceCode"] = "AmazonEC2",
            ["FormatVersion"] = "aws_v1",
            ["Filters"] = new JsonArray([.. filters]),
        };
        if (next is not null)
        {
            question["NextToken"] = next;
        }

        var body = Encoding.UTF8.GetBytes(question.ToJsonString());
        using var request = new HttpRequestMessage(HttpMethod.Post, settings.Endpoint ?? new Uri(
            $"https://api.pricing.{home}.amazonaws.com{(home.StartsWith("cn", StringComparison.Ordinal) ? ".cn" : "")}/"));
        request.Headers.Add("X-Amz-Target", Target);
        await Sign(request, body, home, ct);
        request.Content = new ByteArrayContent(body) { Headers = { ContentType = new MediaTypeHeaderValue("application/x-amz-json-1.1") } };
        using var response = await _connection.Client.SendAsync(request, ct);
        var answer = await JsonDocument.ParseAsync(await response.Content.ReadAsStreamAsync(ct), cancellationToken: ct);
        if (response.StatusCode == HttpStatusCode.OK)
        {
            return answer;
        }

        using (answer)
        {
            var code = Text("__type")?.Split('#')[^1] ?? $"status {(int)response.StatusCode}";
            throw AwsRefusals.Describe(Request, code, Text("message") ?? Text("Message") ?? "", response.StatusCode);
        }

        string? Text(string name) => answer.RootElement.TryGetProperty(name, out var value) ? value.GetString() : null;
    }

    /// <summary>The SDK's client for prices is not worth its size for one request.</summary>
    private async Task Sign(HttpRequestMessage request, byte[] body, string region, CancellationToken ct)
    {
        var signed = await AWSSigV4Signer.SignAsync(
            new() { HttpMethod = request.Method, RequestUri = request.RequestUri, Content = body, Headers = { ["X-Amz-Target"] = Target } },
            new()
            {
                Credentials = await _connection.Credentials(ct),
                Region = RegionEndpoint.GetBySystemName(region),
                Service = "pricing",
                SignedAt = time.GetUtcNow().UtcDateTime,
            },
            ct);
        foreach (var (name, value) in signed.Headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }
    }
}
