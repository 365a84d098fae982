using System.Net;
using Daytwo.Cloud;
using Daytwo.Cloud.Aws;

namespace Daytwo.Unit.Tests.Cloud.Aws;

public sealed class AwsRefusalsTests
{
    [Theory]
    [InlineData("RequestLimitExceeded", HttpStatusCode.BadRequest, true)]
    [InlineData("SomethingNew", HttpStatusCode.InternalServerError, true)]
    [InlineData("SomethingNew", HttpStatusCode.BadRequest, false)]
    [InlineData("InvalidInstanceID.NotFound", HttpStatusCode.BadRequest, true)]
    [InlineData("AuthFailure", HttpStatusCode.Unauthorized, false)]
    public void Retry_helps_when_the_cause_passes(string code, HttpStatusCode status, bool isTransient) =>
        Assert.Equal(isTransient, Refuse(code, status).IsTransient);

    [Theory]
    [InlineData("UnauthorizedOperation", "UnauthorizedOperation (no). Allow this identity ec2:TerminateInstances.")]
    [InlineData("SomethingNew", "SomethingNew (no).")]
    public void Message_names_request_cause_and_remedy(string code, string message) =>
        Assert.Equal($"EC2 did not terminate i-1: {message}", Refuse(code, HttpStatusCode.BadRequest).Message);

    private static CloudException Refuse(string code, HttpStatusCode status) =>
        AwsRefusals.Describe(new AwsRequest("EC2", "TerminateInstances", "terminate i-1"), code, "no.", status);
}
