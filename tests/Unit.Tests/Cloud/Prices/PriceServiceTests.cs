using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Prices;
using Daytwo.Unit.Tests.Storage.S3;

namespace Daytwo.Unit.Tests.Cloud.Prices;

public sealed class PriceServiceTests
{
    /// <summary>Shortened from what AWS returns for a type on demand, and for the same type in capacity that was reserved.</summary>
    [Theory]
    [InlineData("0.0960000000", "0.096")]
    [InlineData("0.0000000000", null)]
    public void Price_of_a_type_is_read_from_its_product(string dollars, string? price)
    {
        var prices = new Dictionary<string, decimal>();

        PriceService.Add(prices, """
            {"product":{"productFamily":"Compute Instance","attributes":{"instanceType":"m5.large","regionCode":"us-east-1"},"sku":"A"},
             "serviceCode":"AmazonEC2",
             "terms":{"OnDemand":{"A.JRTCKXETXF":{"priceDimensions":{"A.JRTCKXETXF.6YS6EN2CT7":{"unit":"Hrs","endRange":"Inf",
               "pricePerUnit":{"USD":"DOLLARS"}}},"offerTermCode":"JRTCKXETXF"}}}}
            """.Replace("DOLLARS", dollars, StringComparison.Ordinal));

        Assert.Equal(price, prices.TryGetValue("m5.large", out var found) ? $"{found:0.###}" : null);
    }

    [Theory]
    [InlineData("eu-west-3", "eu-central-1")]
    [InlineData("ap-southeast-2", "ap-south-1")]
    [InlineData("sa-east-1", "us-east-1")]
    public void Prices_come_from_the_nearest_region_that_has_the_service(string region, string home) =>
        Assert.Equal(home, PriceService.HomeOf(region));

    [Fact]
    public async Task Request_is_signed_for_the_region_that_has_the_service()
    {
        string? authorization = null;
        await using var server = new ScriptedS3(request =>
        {
            authorization = request.Headers["Authorization"];
            return ScriptedS3.Answer.Xml("""{"PriceList":[]}""");
        });
        var settings = new AwsSettings { Endpoint = new Uri(server.Url), Key = new AwsKey("key", "secret", "session") };
        using var prices = new PriceService(settings, new FakeTimeProvider(new DateTimeOffset(2015, 8, 30, 12, 36, 0, TimeSpan.Zero)));

        await prices.Read("eu-west-3", TestContext.Current.CancellationToken);

        Assert.StartsWith(
            "AWS4-HMAC-SHA256 Credential=key/20150830/eu-central-1/pricing/aws4_request, "
            + "SignedHeaders=host;x-amz-content-sha256;x-amz-date;x-amz-security-token;x-amz-target, Signature=",
            authorization,
            StringComparison.Ordinal);
    }
}
