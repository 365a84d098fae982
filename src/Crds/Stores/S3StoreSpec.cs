using System.Text.Json.Serialization;
using Daytwo.Crds.Schema;

namespace Daytwo.Crds.Stores;

/// <summary>A bucket of Amazon S3 or a compatible server.</summary>
[Rule(
    "has(self.prefix) == has(oldSelf.prefix) && (!has(self.prefix) || self.prefix == oldSelf.prefix)",
    "prefix cannot be changed, because existing snapshots would be orphaned: create another EtcdBackup for the new location",
    FieldPath = ".prefix")]
public sealed record S3StoreSpec
{
    /// <summary>Name of an existing bucket.</summary>
    [Required, Length(3, 63)]
    [Rule(StoreRules.BucketHasShape, StoreRules.BucketHasShapeMessage, Computed = true)]
    [Rule(
        "self == oldSelf",
        "bucket cannot be changed, because existing snapshots would be orphaned: create another EtcdBackup for the new location")]
    public string Bucket { get => field ?? ""; init; }

    /// <summary>
    /// Folder in the bucket, such as prod/etcd, without a leading or trailing slash. Give each EtcdBackup its own. Defaults to the bucket's
    /// root.
    /// </summary>
    [Length(1, 512)]
    [Rule(StoreRules.PrefixIsRelative, StoreRules.PrefixIsRelativeMessage, Computed = true)]
    [Rule(StoreRules.PrefixStaysInside, StoreRules.PrefixStaysInsideMessage, Computed = true)]
    [Rule(StoreRules.PrefixHasSafeCharacters, StoreRules.PrefixHasSafeCharactersMessage, Computed = true)]
    public string? Prefix { get; init; }

    /// <summary>Region of the bucket.</summary>
    [Default, Length(1, 64)]
    [Rule(StoreRules.RegionHasShape, StoreRules.RegionHasShapeMessage, Computed = true)]
    public string Region { get => field ?? "us-east-1"; init; }

    /// <summary>
    /// URL of an S3-compatible server, such as https://minio.example.com:9000. Defaults to the AWS endpoint of the region.
    /// </summary>
    [Length(1, 256)]
    [Rule(StoreRules.EndpointHasShape, StoreRules.EndpointHasShapeMessage, Computed = true)]
    public string? Endpoint { get; init; }

    /// <summary>Uses path-style URLs (bucket in the path, not the host name), as most S3-compatible servers need.</summary>
    [Default]
    public bool ForcePathStyle { get; init; }

    /// <summary>Secret with the key ca.crt: the CAs to trust for the endpoint, instead of the system's.</summary>
    public SecretReference? CaSecret { get; init; }

    /// <summary>
    /// Secret with the keys AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and, for temporary credentials, AWS_SESSION_TOKEN.
    /// Read again for each run. Defaults to the credentials of the operator's environment (web identity, instance role).
    /// </summary>
    public SecretReference? CredentialsSecret { get; init; }

    /// <summary>Encryption by the S3 server, in addition to spec.encryption. Defaults to the setting of the bucket.</summary>
    public ServerSideEncryptionSpec? ServerSideEncryption { get; init; }

    /// <summary>
    /// Protects each snapshot from deletion for a time. Recommended: otherwise anyone who can edit this EtcdBackup can delete all
    /// snapshots. The bucket must have Object Lock enabled.
    /// </summary>
    public ObjectLockSpec? ObjectLock { get; init; }
}

/// <summary>Encryption by the S3 server.</summary>
[Rule(
    "self.type == 'SSE-KMS' || !has(self.kmsKeyID)",
    "kmsKeyID needs type SSE-KMS: set type to SSE-KMS, or remove kmsKeyID",
    FieldPath = ".kmsKeyID")]
public sealed record ServerSideEncryptionSpec
{
    /// <summary>SSE-S3: a key of the S3 server. SSE-KMS: a key of the key management service.</summary>
    [Required]
    public ServerSideEncryptionType Type { get; init; }

    /// <summary>ARN, id or alias of the key for SSE-KMS. Defaults to the account's default key.</summary>
    [Length(1, 2048)]
    public string? KmsKeyID { get; init; }
}

/// <summary>Where the key of the server-side encryption comes from.</summary>
public enum ServerSideEncryptionType
{
    [JsonStringEnumMemberName("SSE-S3")]
    S3,

    [JsonStringEnumMemberName("SSE-KMS")]
    Kms,
}

/// <summary>Object Lock for each stored object.</summary>
public sealed record ObjectLockSpec
{
    /// <summary>Governance: privileged users can remove the lock. Compliance: no one can.</summary>
    [Required]
    public ObjectLockMode Mode { get; init; }

    /// <summary>How long each snapshot stays locked, such as 7d. Retention cannot delete it earlier.</summary>
    [Required, Duration]
    [Rule(NoMonths.Rule, NoMonths.Message, Computed = true, OptionalOldSelf = true)]
    public TimeSpan RetainFor { get; init; }
}

/// <summary>Whether an Object Lock can be removed.</summary>
public enum ObjectLockMode
{
    Governance,
    Compliance,
}
