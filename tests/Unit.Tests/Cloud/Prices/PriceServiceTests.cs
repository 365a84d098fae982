using Amazon.Runtime;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Prices;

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

    /// <summary>The example <c>post-vanilla</c> of AWS's test suite for signatures.</summary>
    [Fact]
    public void Request_is_signed_as_aws_expects()
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "https://example.amazonaws.com/");

        RequestSignature.Add(
            request,
            [],
            "us-east-1",
            "service",
            new ImmutableCredentials("AKIDEXAMPLE", "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY", null),
            new DateTimeOffset(2015, 8, 30, 12, 36, 0, TimeSpan.Zero));

        Assert.Equal(
            "AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/20150830/us-east-1/service/aws4_request, SignedHeaders=host;x-amz-date, "
            + "Signature=5da7c1a2acd57cee7505fc6676e4e544621c30862966e37dddb68e92efbe5d6b",
            request.Headers.GetValues("Authorization").Single());
    }
}
