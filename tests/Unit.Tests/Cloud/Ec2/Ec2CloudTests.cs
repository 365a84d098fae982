using System.Net;
using System.Net.Sockets;
using Amazon.Runtime;
using Daytwo.Cloud;
using Daytwo.Cloud.Aws;
using Daytwo.Cloud.Ec2;

namespace Daytwo.Unit.Tests.Cloud.Ec2;

/// <summary>What goes wrong before EC2 answers. <c>LocalCloud.Tests</c> has the rest.</summary>
public sealed class Ec2CloudTests
{
    private static readonly InstanceLaunch Launch = new() { Token = "t", Type = "m7i.large", SubnetId = "subnet-1", ImageId = "ami-1" };

    [Fact]
    public async Task User_data_that_is_too_long_is_refused_without_a_request()
    {
        using var cloud = new Ec2Cloud(Nowhere());

        var refusal = await Assert.ThrowsAsync<CloudException>(
            () => cloud.Launch(Launch with { UserData = new string('x', 16385) }, default));

        Assert.Equal(
            "EC2 did not start m7i.large in subnet-1: InvalidParameterValue "
            + "(the user data has 16385 bytes, and 16384 are allowed: let it download what it needs).",
            refusal.Message);
    }

    [Fact]
    public async Task Server_that_is_not_there_is_a_transient_error()
    {
        using var cloud = new Ec2Cloud(Nowhere());

        var failure = await Assert.ThrowsAsync<CloudException>(() => cloud.Launch(Launch, default));

        Assert.StartsWith("EC2 did not start m7i.large in subnet-1: no connection: Connection refused", failure.Message, StringComparison.Ordinal);
        Assert.Equal((null, true), (failure.Code, failure.IsTransient));
    }

    [Fact]
    public async Task Cancelled_request_ends_as_cancelled()
    {
        using var cloud = new Ec2Cloud(Nowhere());

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cloud.Launch(Launch, new CancellationToken(canceled: true)));
    }

    [Fact]
    public void Certificates_that_cannot_be_read_are_an_error_at_once() =>
        Assert.Contains(
            "the certificate authority given for AWS",
            Assert.Throws<CloudException>(() => new Ec2Cloud(Nowhere() with { CertificateAuthorityPem = "nothing" })).Message,
            StringComparison.Ordinal);

    [Fact]
    public void Missing_credentials_and_region_are_named()
    {
        Assert.Contains("AWS_ACCESS_KEY_ID", Describe("Failed to resolve AWS credentials."), StringComparison.Ordinal);
        Assert.Contains("AWS_REGION", Describe("No RegionEndpoint or ServiceURL configured"), StringComparison.Ordinal);

        static string Describe(string message) =>
            AwsFailures.Describe(new AmazonClientException(message, new HttpRequestException()), Ec2Requests.List).Message;
    }

    [Fact]
    public void Secret_key_is_not_printed() =>
        Assert.DoesNotContain("hidden", $"{new AwsSettings { Key = new AwsKey("key", "hidden", "hidden") }}", StringComparison.Ordinal);

    /// <summary>A port that nobody listens on: it was free, and is not given out again soon.</summary>
    private static AwsSettings Nowhere()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return new AwsSettings { Endpoint = new Uri($"http://{listener.LocalEndpoint}"), Key = new AwsKey("key", "secret") };
    }
}
