using System.Net;

namespace Daytwo.Cloud.Aws;

/// <summary>What the error codes of AWS mean to us. The HTTP status decides where a code is unknown.</summary>
public static class AwsRefusals
{
    /// <summary>Precedes a text of a thousand and more characters that only AWS can read.</summary>
    private const string Encoded = "Encoded authorization failure message";

    public static CloudException Describe(AwsRequest request, string code, string message, HttpStatusCode status, Exception? cause = null)
    {
        var text = message.Split(Encoded)[0].Trim().TrimEnd('.');
        var reason = text.Length > 0 ? $"{code} ({text})" : code;
        return new CloudException(
            $"{request.Service} did not {request.What}: {reason}. {Remedy(code, request)}".TrimEnd(),
            code,
            IsTransient(code, status),
            cause);
    }

    private static bool IsTransient(string code, HttpStatusCode status) => code switch
    {
        "RequestLimitExceeded" or "Throttling" or "ThrottlingException" or "RequestThrottled" => true,

        // An instance is found only some time after its launch, and changed only when it is in the right state.
        "InvalidInstanceID.NotFound" or "IncorrectInstanceState" or "IncorrectState" => true,

        // The instance that the token has started is not visible yet.
        "IdempotentParameterMismatch" => true,

        // AWS looks at new accounts for some hours.
        "PendingVerification" => true,
        _ => status is >= HttpStatusCode.InternalServerError or HttpStatusCode.TooManyRequests or HttpStatusCode.RequestTimeout,
    };

    private static string Remedy(string code, AwsRequest request) => code switch
    {
        "UnauthorizedOperation" or "AccessDenied" or "AccessDeniedException" => $"Allow this identity {request.Rights}.",
        "AuthFailure.ServiceLinkedRoleCreationNotPermitted" =>
            "Create the role for spot instances once: aws iam create-service-linked-role --aws-service-name spot.amazonaws.com.",
        "AuthFailure" or "InvalidClientTokenId" or "SignatureDoesNotMatch" =>
            "Check access key, secret key and region, and the clock of this machine.",
        "ExpiredToken" or "ExpiredTokenException" => "Renew the credentials.",
        "RequestExpired" => "Set the clock of this machine (chrony, ntp), or renew the credentials.",
        "IdempotentParameterMismatch" => "An earlier request has started an instance, which EC2 does not list yet.",
        "VcpuLimitExceeded" or "InstanceLimitExceeded" or "MaxSpotInstanceCountExceeded" =>
            "Request a higher quota in AWS Service Quotas, or end other instances.",
        "InsufficientInstanceCapacity" or "Unsupported" => "Use another instance type or zone.",
        "InsufficientFreeAddressesInSubnet" => "Use another subnet.",
        ICloudRoutes.TableFull => "Request more routes per route table in AWS Service Quotas, or remove other routes.",
        "InvalidIPAddress.InUse" => "Use another address.",
        "DependencyViolation" => "Something else uses it; end that first.",
        "InvalidInstanceID.NotFound" => "It is too new to be found yet, or it terminated more than an hour ago.",
        "AWS.SimpleQueueService.NonExistentQueue" or "QueueDoesNotExist" => "Correct the URL of the queue.",
        _ when code.EndsWith(".NotFound", StringComparison.Ordinal) => "Correct the id, or the region.",
        _ => "",
    };
}
