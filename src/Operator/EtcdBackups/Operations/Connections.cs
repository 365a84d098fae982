using Daytwo.Crds.Backups;
using Daytwo.Crds.Stores;
using Daytwo.Etcd;
using Daytwo.Storage;
using Daytwo.Storage.S3;

namespace Daytwo.Operator.EtcdBackups.Operations;

/// <summary>Connects to what a spec names.</summary>
public static class Connections
{
    /// <param name="silence">How long a stream may bring nothing; null for as long as a snapshot may take.</param>
    public static EtcdClient OpenEtcd(SourceSpec source, BackupSecrets secrets, TimeProvider time, TimeSpan? silence = null)
    {
        var options = new EtcdClientOptions
        {
            Endpoints = [.. (source.Endpoints?.Urls ?? []).Select(u => new Uri(u))],
            Tls = secrets.Tls,
            Time = time,
        };
        return new EtcdClient(silence is { } limit ? options with { StallTimeout = limit } : options);
    }

    /// <exception cref="StoreException">The spec names no usable store.</exception>
    public static IObjectStore OpenStore(StoreSpec spec, BackupSecrets secrets, TimeProvider time)
    {
        try
        {
            return spec switch
            {
                { S3: { } s3 } => ObjectStores.Open(Settings(s3, secrets), time),
                { Filesystem: { } files } => ObjectStores.Open(DirectoryAddress.Of(files.Directory)),
                _ => throw new FormatException("spec.store names no store; set s3 or filesystem"),
            };
        }
        catch (FormatException e)
        {
            throw new StoreException(StoreFailure.Misconfigured, e.Message, e);
        }
    }

    /// <summary>Does one piece of work in the store of a backup.</summary>
    public static async Task<T> InStore<T>(
        EtcdBackupSpec spec, SecretReader secrets, TimeProvider time, Func<IObjectStore, Task<T>> work, CancellationToken ct)
    {
        using var access = await secrets.ReadForStore(spec, ct);
        await using var store = OpenStore(spec.Store, access, time);
        return await work(store);
    }

    public static S3Settings Settings(S3StoreSpec spec, BackupSecrets secrets) => new()
    {
        Address = BucketAddress.Of(spec.Bucket, spec.Prefix ?? ""),
        Region = spec.Region,
        Endpoint = spec.Endpoint is { } endpoint ? new Uri(endpoint) : null,
        PathStyle = spec.ForcePathStyle,
        CertificateAuthorityPem = secrets.StoreAuthorities,
        Credentials = secrets.Credentials,
        Encryption = spec.ServerSideEncryption switch
        {
            null => S3Encryption.BucketDefault,
            { Type: ServerSideEncryptionType.Kms } kms => S3Encryption.Kms(kms.KmsKeyID),
            _ => S3Encryption.ServerKey,
        },
    };

    public static RetentionLock Lock(ObjectLockSpec wanted, DateTimeOffset now) => new(
        wanted.Mode == ObjectLockMode.Compliance ? RetentionLockMode.Compliance : RetentionLockMode.Governance, now + wanted.RetainFor);
}
