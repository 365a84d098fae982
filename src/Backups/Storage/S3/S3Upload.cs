using System.Net;
using System.Security.Cryptography;
using Amazon.S3;
using Amazon.S3.Model;

namespace Daytwo.Storage.S3;

/// <summary>Writes an object in one request, and holds what single and multipart uploads have in common.</summary>
internal sealed class S3Upload(S3Store store, ObjectKey key, PutOptions options)
{
    /// <summary>The permission that an upload needs.</summary>
    public string Right => options.Lock is null ? S3Rights.Put : S3Rights.PutLocked;

    /// <summary>Over TLS the payload is left out of the signature: TLS protects it, and the digest in the manifest proves it.</summary>
    public bool SkipsPayloadSignature => store.Settings.Endpoint is null || store.Settings.Endpoint.Scheme == Uri.UriSchemeHttps;

    /// <summary>How the server is to encrypt, and with which key of its key management; null where the bucket decides.</summary>
    public (ServerSideEncryptionMethod? Method, string? KeyId) Encryption =>
        store.Settings.Encryption switch
        {
            S3Encryption.ServerKeyEncryption => (ServerSideEncryptionMethod.AES256, null),
            S3Encryption.KmsEncryption kms => (ServerSideEncryptionMethod.AWSKMS, kms.KeyId),
            _ => (null, null),
        };

    public ObjectLockMode? LockMode =>
        options.Lock?.Mode switch
        {
            null => null,
            RetentionLockMode.Compliance => ObjectLockMode.Compliance,
            _ => ObjectLockMode.Governance,
        };

    public DateTime? LockedUntil => options.Lock?.Until.UtcDateTime;

    /// <summary>The SHA-256 of what is to be locked; null when no lock is asked for.</summary>
    public string? Sha256(PartBuffer bytes) => options.Lock is null ? null : bytes.Digest(HashAlgorithmName.SHA256);

    /// <summary>Runs a request; with <see cref="PutOptions.Persistent"/> for some minutes while the store has trouble.</summary>
    /// <param name="isStart">Whether nothing is stored yet.</param>
    public Task<T> Run<T>(Func<Task<T>> request, bool isStart, CancellationToken ct) =>
        options.Persistent ? StoreRetry.Run(request, store.Time, ct, isStart) : request();

    /// <summary>
    /// Uploads bytes, with their MD5 once the server has refused them without. Buckets that lock by default demand a digest, which every
    /// server with locks understands; others refuse some digests, so none is sent before it is asked for.
    /// </summary>
    /// <param name="send">Sends the bytes with this MD5, if any.</param>
    public async Task<T> WithDigest<T>(PartBuffer bytes, Func<string?, Task<T>> send)
    {
        if (options.Lock is not null)
        {
            return await send(null);
        }

        try
        {
            return await send(store.WantsDigests ? bytes.Digest(HashAlgorithmName.MD5) : null);
        }
        catch (StoreException e) when (!store.WantsDigests && LacksDigest(e))
        {
            store.WantsDigests = true;
            return await send(bytes.Digest(HashAlgorithmName.MD5));
        }
    }

    /// <summary>
    /// Runs an upload that replaces nothing if so asked. It looks first, because some servers refuse the condition, and others ignore it.
    /// </summary>
    /// <param name="upload">Uploads with this If-None-Match header, if any.</param>
    /// <exception cref="StoreException"><see cref="StoreFailure.Exists"/>.</exception>
    public async Task Conditionally(Func<string?, Task> upload, CancellationToken ct)
    {
        if (!options.OnlyIfAbsent)
        {
            await upload(null);
            return;
        }

        if (await Run(() => store.Find(key, ct).AsTask(), isStart: false, ct) is not null)
        {
            throw new StoreException(StoreFailure.Exists, $"{store.FullKey(key)} in {store.Address} already exists.");
        }

        try
        {
            await upload("*");
        }
        catch (StoreException e) when (IsNotImplemented(e))
        {
            await upload(null);
        }
    }

    public Task Send(PartBuffer bytes, CancellationToken ct) =>
        Conditionally(ifNoneMatch => Run(() => Send(bytes, ifNoneMatch, ct), isStart: true, ct), ct);

    private Task<PutObjectResponse> Send(PartBuffer bytes, string? ifNoneMatch, CancellationToken ct)
    {
        var (encryption, keyId) = Encryption;
        var request = new PutObjectRequest
        {
            BucketName = store.Settings.Address.Bucket,
            Key = store.FullKey(key),
            ContentType = options.ContentType,
            ServerSideEncryptionMethod = encryption,
            ServerSideEncryptionKeyManagementServiceKeyId = keyId,
            ObjectLockMode = LockMode,
            ObjectLockRetainUntilDate = LockedUntil,
            IfNoneMatch = ifNoneMatch,
            UseChunkEncoding = false,
            DisablePayloadSigning = SkipsPayloadSignature,
            AutoCloseStream = false,
            ChecksumSHA256 = Sha256(bytes),
        };
        return WithDigest(bytes, md5 => store.Call(
                key,
                Right,
                async (s3, token) =>
                {
                    using var content = new PartStream(bytes);
                    request.InputStream = content;
                    request.MD5Digest = md5;
                    return await s3.PutObjectAsync(request, token);
                },
                ct));
    }

    private static bool IsNotImplemented(StoreException e) =>
        e.InnerException is AmazonS3Exception refusal
        && (refusal.ErrorCode == "NotImplemented" || refusal.StatusCode == HttpStatusCode.NotImplemented);

    /// <summary>Servers have several codes for it; S3's is InvalidRequest, as for much else.</summary>
    private static bool LacksDigest(StoreException e) =>
        e.InnerException is AmazonS3Exception { StatusCode: HttpStatusCode.BadRequest } refusal
        && (refusal.ErrorCode is "InvalidRequest" or "MissingContentMD5"
            || refusal.Message.Contains("MD5", StringComparison.OrdinalIgnoreCase)
            || refusal.Message.Contains("checksum", StringComparison.OrdinalIgnoreCase));
}
