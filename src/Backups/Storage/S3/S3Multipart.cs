using Amazon.S3;
using Amazon.S3.Model;

namespace Daytwo.Storage.S3;

/// <summary>One multipart upload. Its parts become an object all at once, on completion.</summary>
internal sealed class S3Multipart
{
    private readonly S3Store _store;
    private readonly ObjectKey _key;
    private readonly S3Upload _upload;
    private readonly string _uploadId;
    private readonly List<PartETag> _parts = [];

    private S3Multipart(S3Store store, ObjectKey key, S3Upload upload, string uploadId) =>
        (_store, _key, _upload, _uploadId) = (store, key, upload, uploadId);

    public int PartsSent { get; private set; }

    public static async Task<S3Multipart> Begin(S3Store store, ObjectKey key, PutOptions options, CancellationToken ct)
    {
        var upload = new S3Upload(store, key, options);
        var (encryption, keyId) = upload.Encryption;
        var request = new InitiateMultipartUploadRequest
        {
            BucketName = store.Settings.Address.Bucket,
            Key = store.FullKey(key),
            ContentType = options.ContentType,
            ServerSideEncryptionMethod = encryption,
            ServerSideEncryptionKeyManagementServiceKeyId = keyId,
            ObjectLockMode = upload.LockMode,
            ObjectLockRetainUntilDate = upload.LockedUntil,
            ChecksumAlgorithm = options.Lock is null ? null : ChecksumAlgorithm.SHA256,
        };
        var response = await upload.Run(
            () =>
            store.Call(key, upload.Right, (s3, token) => s3.InitiateMultipartUploadAsync(request, token), ct), isStart: true, ct);
        return new S3Multipart(store, key, upload, response.UploadId);
    }

    /// <summary>Sends the next part. The part must not change until the task completes.</summary>
    public async Task Send(PartBuffer part, CancellationToken ct)
    {
        var number = ++PartsSent;
        if (number > PartSizes.MaxParts)
        {
            throw new StoreException(
                StoreFailure.Full,
                $"{_store.FullKey(_key)} in {_store.Address} needs more than {PartSizes.MaxParts} parts: it is larger than announced.");
        }

        var checksum = _upload.Sha256(part);
        var response = await _upload.Run(
            () => _upload.WithDigest(part, md5 => _store.Call(
                _key,
                S3Rights.Put,
                async (s3, token) =>
                {
                    using var content = new PartStream(part);
                    return await s3.UploadPartAsync(Request(number, content, checksum, md5), token);
                },
                ct)),
            isStart: number == 1,
            ct);
        _parts.Add(new PartETag(number, response.ETag) { ChecksumSHA256 = checksum });
    }

    /// <exception cref="StoreException"><see cref="StoreFailure.Exists"/> when it had to be absent and is not.</exception>
    public async Task Complete(long size, CancellationToken ct)
    {
        try
        {
            await _upload.Conditionally(ifNoneMatch => Complete(ifNoneMatch, ct), ct);
        }
        catch (StoreException e) when (e.Failure == StoreFailure.NotFound)
        {
            // When the response to a successful attempt was lost, the next attempt finds no upload.
            if (await _store.Find(_key, ct) is not { } found || found.Size != size)
            {
                throw;
            }
        }
    }

    /// <summary>Frees the parts, if the store can be reached.</summary>
    public async Task Abort(CancellationToken ct)
    {
        try
        {
            await _store.Abort(new UnfinishedWrite(_key, _uploadId, default), ct);
        }
        catch (Exception e) when (e is StoreException or OperationCanceledException)
        {
            // ListUnfinished finds the upload later. The failure that led here is the one to report.
        }
    }

    private UploadPartRequest Request(int number, Stream content, string? checksum, string? md5) => new()
    {
        BucketName = _store.Settings.Address.Bucket,
        Key = _store.FullKey(_key),
        UploadId = _uploadId,
        PartNumber = number,
        InputStream = content,
        PartSize = content.Length,
        UseChunkEncoding = false,
        DisablePayloadSigning = _upload.SkipsPayloadSignature,
        ChecksumSHA256 = checksum,
        MD5Digest = md5,
    };

    /// <summary>All bytes are there by now, so this is repeated for some minutes in any case.</summary>
    private Task<CompleteMultipartUploadResponse> Complete(string? ifNoneMatch, CancellationToken ct)
    {
        var request = new CompleteMultipartUploadRequest
        {
            BucketName = _store.Settings.Address.Bucket,
            Key = _store.FullKey(_key),
            UploadId = _uploadId,
            PartETags = [.. _parts.OrderBy(p => p.PartNumber)],
            IfNoneMatch = ifNoneMatch,
        };
        return StoreRetry.Run(
            () =>
            _store.Call(_key, S3Rights.Put, (s3, token) => s3.CompleteMultipartUploadAsync(request, token), ct), _store.Time, ct);
    }
}
