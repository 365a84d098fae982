using System.Net;
using Amazon.Runtime;
using Amazon.SecurityToken;
using Daytwo.Aws;

namespace Daytwo.Cloud.Aws;

/// <summary>Turns what the SDK throws into <see cref="CloudException"/>s.</summary>
public static class AwsFailures
{
    public static CloudException Describe(Exception error, AwsRequest request)
    {
        switch (error)
        {
            case CloudException described:
                return described;
            case AmazonServiceException { StatusCode: >= HttpStatusCode.BadRequest } e and not AmazonSecurityTokenServiceException:
                return AwsRefusals.Describe(
                    request, string.IsNullOrEmpty(e.ErrorCode) ? $"status {(int)e.StatusCode}" : e.ErrorCode, e.Message, e.StatusCode, e);
        }

        var access = AwsAccessException.From(error);
        var isDamagedAnswer = access.Failure == AccessFailure.Unexpected && error is AmazonServiceException;
        return new($"{request.Service} did not {request.What}: {access.Message}", null, access.IsTransient || isDamagedAnswer, error);
    }
}
