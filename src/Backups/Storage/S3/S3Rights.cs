using Daytwo.Aws;

namespace Daytwo.Storage.S3;

/// <summary>The permissions that requests need, by the names that policies use.</summary>
internal static class S3Rights
{
    public const string ListBucket = "s3:ListBucket";
    public const string ListVersions = "s3:ListBucketVersions";
    public const string ListUploads = "s3:ListBucketMultipartUploads";

    /// <summary>Without the second, S3 responds to a request for a missing object as if it were forbidden.</summary>
    public const string Get = "s3:GetObject and s3:ListBucket";
    public const string Put = "s3:PutObject";
    public const string PutLocked = "s3:PutObject and s3:PutObjectRetention";
    public const string Delete = "s3:DeleteObject";
    public const string DeleteVersion = "s3:DeleteObjectVersion";
    public const string GetLocks = "s3:GetBucketObjectLockConfiguration";
    public const string AbortUpload = "s3:AbortMultipartUpload";

    /// <summary>
    /// What to allow: first what was refused, then everything that backups need, so that the next run does not lack the next right.
    /// </summary>
    public static string Remedy(string refused, S3Settings settings)
    {
        var keys = settings.Encryption is S3Encryption.KmsEncryption ? "; on the key kms:GenerateDataKey and kms:Decrypt" : "";
        var user = settings.Credentials switch
        {
            S3Credentials.StaticCredentials key => key.AccessKeyId,
            _ => AwsEnvironment.OfProcess is { HasKey: true } environment ? environment.Variable("AWS_ACCESS_KEY_ID") : null,
        };
        return (user is null ? "" : $"The user of the access key {user} was refused. ")
            + $"Allow this identity {refused}. Backups need: on the bucket {ListBucket} and {ListUploads}; on its objects s3:GetObject, {Put}, {Delete} and {AbortUpload}{keys}. "
            + $"With versioning also {ListVersions} on the bucket and {DeleteVersion} on its objects; with Object Lock also {GetLocks} on the bucket, "
            + "s3:GetObjectRetention and s3:GetObjectLegalHold on its objects, and s3:PutObjectRetention if Daytwo sets the locks.";
    }
}
