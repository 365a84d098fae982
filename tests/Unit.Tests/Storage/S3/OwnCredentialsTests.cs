using Daytwo.Storage.S3;

namespace Daytwo.Unit.Tests.Storage.S3;

public sealed class OwnCredentialsTests
{
    [Theory]
    [InlineData("https://s3.amazonaws.com", true)]
    [InlineData("https://s3-eu-west-1.amazonaws.com", true)]
    [InlineData("https://s3-fips.dualstack.us-gov-west-1.amazonaws.com", true)]
    [InlineData("https://s3.cn-north-1.amazonaws.com.cn", true)]
    [InlineData("https://bucket.vpce-1a2b3c4d-5e6f.s3.us-east-1.vpce.amazonaws.com", true)]
    [InlineData("http://s3.amazonaws.com", false)]
    [InlineData("https://s3.amazonaws.com.example.com", false)]
    [InlineData("https://s3-us-east-1.us-east-1.elb.amazonaws.com", false)]
    [InlineData("https://ec2-192-0-2-1.compute-1.amazonaws.com", false)]
    public void Only_the_names_of_S3_count_as_Amazon(string endpoint, bool counts) =>
        Assert.Equal(counts, OwnCredentials.IsAmazonS3(new Uri(endpoint)));
}
