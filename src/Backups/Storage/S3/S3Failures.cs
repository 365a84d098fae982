using System.Net;
using Amazon.S3;
using Daytwo.Aws;

namespace Daytwo.Storage.S3;

/// <summary>What was asked of a server, for the text that says why it failed.</summary>
/// <param name="Address">The store, with its endpoint.</param>
/// <param name="Key">Full key in the bucket; null when the request is about the bucket.</param>
/// <param name="Right">The permission it needs, one of <see cref="S3Rights"/>.</param>
internal sealed record S3Request(string Address, S3Settings Settings, string? Key, string Right)
{
    public string Where => Key is null ? Address : $"{Key} in {Address}";
}

/// <summary>Turns what the SDK throws into <see cref="StoreException"/>s.</summary>
internal static class S3Failures
{
    public static StoreException Describe(Exception error, S3Request request) => error switch
    {
        StoreException e => e,
        AmazonS3Exception { StatusCode: not 0 } e => OfResponse(e, request),
        _ => OfTransport(error, request),
    };

    private static StoreException OfResponse(AmazonS3Exception e, S3Request request)
    {
        var failure = S3ErrorCodes.Classify(e.ErrorCode, e.Message, e.StatusCode);
        var archive = failure == StoreFailure.Archived && request.Key is { } key ? S3Archives.Of(e, request.Settings, key) : null;
        var remedy =
            e.StatusCode == HttpStatusCode.RequestEntityTooLarge
                ? "A proxy limits the size of requests; let it accept at least 8 MiB (nginx: client_max_body_size)."
            : failure == StoreFailure.Denied ? S3Rights.Remedy(request.Right, request.Settings)
            : archive?.Remedy ?? S3ErrorCodes.Remedy(failure);
        return new StoreException(failure, $"{request.Where}: {Quote(e)} {remedy}", e) { Archive = archive };
    }

    private static string Quote(AmazonS3Exception e)
    {
        var code = string.IsNullOrEmpty(e.ErrorCode) ? $"status {(int)e.StatusCode}" : e.ErrorCode;
        var text = e.Message.Trim().TrimEnd('.');
        return text.Length == 0 || text.StartsWith("Error making request", StringComparison.Ordinal)
            ? $"the server responded with {code}."
            : $"the server responded with {code} ({text}).";
    }

    private static StoreException OfTransport(Exception error, S3Request request)
    {
        for (var e = error; e is not null; e = e.InnerException)
        {
            if (e is StoreException described)
            {
                return described;
            }
        }

        var access = AwsAccessException.From(error);
        var failure = access.Failure switch
        {
            AccessFailure.Misconfigured => StoreFailure.Misconfigured,
            AccessFailure.CertificateUntrusted => StoreFailure.CertificateUntrusted,
            AccessFailure.CredentialsMissing => StoreFailure.CredentialsMissing,
            AccessFailure.CredentialsInvalid => StoreFailure.CredentialsInvalid,
            AccessFailure.Unreachable => StoreFailure.Unreachable,
            AccessFailure.Timeout => StoreFailure.Timeout,
            AccessFailure.Unavailable => StoreFailure.Unavailable,
            _ => StoreFailure.Unexpected,
        };
        var hint = failure is StoreFailure.Unreachable or StoreFailure.CertificateUntrusted ? PathStyleHint(request.Settings) : "";
        return new StoreException(failure, $"{request.Where}: {access.Message}{hint}", error);
    }

    /// <summary>Few servers of one's own have a name and a certificate for each bucket.</summary>
    private static string PathStyleHint(S3Settings settings) =>
        settings is { PathStyle: false, Endpoint: { HostNameType: UriHostNameType.Dns } endpoint }
            ? $" The bucket is looked for at {settings.Address.Bucket}.{endpoint.Host}; most servers other than AWS need path style "
                + "instead (--s3-path-style, or forcePathStyle: true)."
            : "";
}
