using System.Net;

namespace Daytwo.Storage.S3;

/// <summary>
/// What the error codes of S3 and similar servers mean to us. The HTTP status decides where the code is unknown or missing.
/// </summary>
internal static class S3ErrorCodes
{
    /// <summary>The first that fits counts: the name of a missing permission or of a user may contain any of the later words.</summary>
    private static readonly (string Words, StoreFailure Failure)[] Refusals =
    [
        ("not authorized to perform", StoreFailure.Denied),
        ("object lock", StoreFailure.Locked),
        ("WORM", StoreFailure.Locked),
        ("retention", StoreFailure.Locked),
        ("invalid signature", StoreFailure.CredentialsInvalid),
        ("no such key", StoreFailure.CredentialsInvalid),
        ("quota", StoreFailure.Full),
    ];

    public static StoreFailure Classify(string? code, string message, HttpStatusCode status) => code switch
    {
        "AccessDenied" or "AllAccessDisabled" or "AccountProblem" => OfRefusal(message),
        "ObjectLocked" => StoreFailure.Locked,
        "InvalidObjectState" => StoreFailure.Archived,
        "KMS.DisabledException" => StoreFailure.Denied,
        "NoSuchKey" or "NoSuchVersion" or "NoSuchUpload" or "NotFound" => StoreFailure.NotFound,
        "NoSuchBucket" => StoreFailure.NoSuchBucket,
        "ExpiredToken" or "TokenRefreshRequired" or "ExpiredTokenException" => StoreFailure.CredentialsExpired,
        "InvalidAccessKeyId" or "SignatureDoesNotMatch" or "InvalidToken" or "AuthorizationHeaderMalformed"
            or "XAdminUserNotFound" => StoreFailure.CredentialsInvalid,
        "RequestTimeTooSkewed" => StoreFailure.ClockSkewed,
        "SlowDown" or "Throttling" or "ThrottlingException" or "TooManyRequests" or "BandwidthLimitExceeded" => StoreFailure.Throttled,
        "QuotaExceeded"
        or "InsufficientCapacity"
        or "XMinioStorageFull"
        or "XMinioAdminBucketQuotaExceeded"
        or "InsufficientStorage"
        or "StorageFull"
        or "EntityTooLarge" => StoreFailure.Full,
        "PreconditionFailed" => StoreFailure.Exists,
        "InternalError" or "ServiceUnavailable" or "ConditionalRequestConflict" or "OperationAborted" => StoreFailure.Unavailable,
        "BadDigest" or "XAmzContentSHA256Mismatch" or "XAmzContentChecksumMismatch" or "InvalidDigest" => StoreFailure.Corrupt,
        "RequestTimeout" => StoreFailure.Timeout,
        "PermanentRedirect" or "IllegalLocationConstraintException" or "InvalidBucketName" or "InvalidArgument" or "InvalidRequest"
            or "NotImplemented" or "KMS.NotFoundException" => StoreFailure.Misconfigured,
        _ => OfStatus(status),
    };

    public static string Remedy(StoreFailure failure) => failure switch
    {
        StoreFailure.NotFound => "The object is gone.",
        StoreFailure.NoSuchBucket => "Create the bucket, or correct its name.",
        StoreFailure.CredentialsExpired => "Renew the credentials.",
        StoreFailure.CredentialsInvalid => "Check access key, secret key and region.",
        StoreFailure.ClockSkewed => "Set the clock of this machine (chrony, ntp).",
        StoreFailure.Throttled => "Try again later.",
        StoreFailure.Full => "Free space, raise the quota, or keep fewer snapshots.",
        StoreFailure.Locked => "A retention lock protects it until the lock expires.",
        StoreFailure.Exists => "Another run finished first.",
        StoreFailure.Corrupt => "Bytes changed in transit; check the network.",
        StoreFailure.Misconfigured => "Check endpoint, region, path style, encryption and lock settings.",
        StoreFailure.Unavailable => "Check the server's log, and whether its disk is full.",
        _ => "",
    };

    private static StoreFailure OfStatus(HttpStatusCode status) => status switch
    {
        HttpStatusCode.Forbidden or HttpStatusCode.Unauthorized => StoreFailure.Denied,
        HttpStatusCode.NotFound => StoreFailure.NotFound,
        HttpStatusCode.PreconditionFailed => StoreFailure.Exists,

        // Another request is changing the same object, and only the next attempt shows who won. versitygw also sends it when it cannot
        // create a folder.
        HttpStatusCode.Conflict => StoreFailure.Unavailable,
        HttpStatusCode.RequestTimeout => StoreFailure.Timeout,
        HttpStatusCode.TooManyRequests => StoreFailure.Throttled,
        HttpStatusCode.InsufficientStorage => StoreFailure.Full,
        HttpStatusCode.NotImplemented or HttpStatusCode.RequestEntityTooLarge => StoreFailure.Misconfigured,
        >= HttpStatusCode.MultipleChoices and < HttpStatusCode.BadRequest => StoreFailure.Misconfigured,
        >= HttpStatusCode.InternalServerError => StoreFailure.Unavailable,
        _ => StoreFailure.Unexpected,
    };

    /// <summary>Servers use the code of a missing permission for other causes, too, and name those only in words.</summary>
    private static StoreFailure OfRefusal(string message) =>
        Refusals.Where(refusal => message.Contains(refusal.Words, StringComparison.OrdinalIgnoreCase))
            .Select(refusal => refusal.Failure)
            .FirstOrDefault(StoreFailure.Denied);
}
