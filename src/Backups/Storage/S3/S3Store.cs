using System.Runtime.CompilerServices;
using Amazon.S3;
using Amazon.S3.Model;
using Daytwo.Aws;

namespace Daytwo.Storage.S3;

/// <summary>Objects in a folder of an S3 bucket.</summary>
internal sealed class S3Store : IObjectStore
{
    private readonly S3Settings _settings;
    private readonly TimeProvider _time;
    private readonly AwsConnection _connection;
    private readonly S3ResponseHandler _responses;
    private readonly SemaphoreSlim _creating = new(1);
    private volatile S3Client? _client;
    private volatile S3BucketLocks? _locks;

    /// <exception cref="AwsAccessException">A setting of the environment cannot be used, or the CAs cannot be read.</exception>
    public S3Store(S3Settings given, AwsEnvironment environment, TimeProvider time)
    {
        var settings = _settings = given.CompletedBy(environment);
        _time = time;
        _responses = new S3ResponseHandler(settings);
        _connection = new AwsConnection(environment, settings.Target, _responses);
        Address = settings.Endpoint is { } endpoint
            ? $"{settings.Address} at {endpoint.GetLeftPart(UriPartial.Path).TrimEnd('/')}"
            : settings.Address.ToString();
    }

    public string Address { get; }

    internal S3Settings Settings => _settings;

    internal TimeProvider Time => _time;

    /// <summary>Whether the server refused an upload for its missing digest.</summary>
    internal bool WantsDigests { get; set; }

    /// <summary>Whether the server refused to list versions of an object that showed none.</summary>
    internal bool ListsNoVersions { get; set; }

    /// <summary>The key that requests would be signed with now. The store is not asked.</summary>
    /// <exception cref="StoreException">There is none.</exception>
    internal async Task<S3Credentials> FindCredentials(CancellationToken ct)
    {
        try
        {
            var key = await (await _connection.Credentials(ct)).GetCredentialsAsync().WaitAsync(ct);
            return S3Credentials.Static(key.AccessKey, key.SecretKey, key.UseToken ? key.Token : null);
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            throw S3Failures.Describe(e, new S3Request(Address, _settings, Key: null, Right: ""));
        }
    }

    public ValueTask<ObjectWriter> Create(ObjectKey key, PutOptions options, CancellationToken ct) =>
        ValueTask.FromResult<ObjectWriter>(new S3ObjectWriter(this, key, options));

    public async ValueTask<StoredObject?> Find(ObjectKey key, CancellationToken ct) =>
        await Head(key, ct) is { } head
            ? new StoredObject(key, head.ContentLength, Utc(head.LastModified))
            {
                LockedUntil = await LockEnd(head, ct),
                Archive = S3Archives.Of(head, _settings, FullKey(key)),
            }
            : null;

    public async ValueTask<Stream> OpenRead(ObjectKey key, ByteRange? range, CancellationToken ct)
    {
        var stream = new S3ObjectStream(this, key, range);
        try
        {
            await stream.Open(ct);
            return stream;
        }
        catch
        {
            await stream.DisposeAsync();
            throw;
        }
    }

    public async IAsyncEnumerable<StoredObject> List(string prefix, [EnumeratorCancellation] CancellationToken ct)
    {
        await foreach (var found in S3Listing.Read(Address, start => ReadInOrder(prefix, start, ct)))
        {
            yield return found;
        }
    }

    public async ValueTask Delete(ObjectKey key, CancellationToken ct)
    {
        if (await Head(key, ct) is not { } head)
        {
            return;
        }

        if (await LockEnd(head, ct) is { } until)
        {
            throw Locked(key, until);
        }

        await S3Deletion.Delete(this, key, head, ct);
    }

    public async ValueTask<DateTimeOffset?> ReadClock(CancellationToken ct)
    {
        // Every response carries the time, also that there is no such object.
        await Head(ObjectKey.Of("clock"), ct);
        return _responses.ServerTime;
    }

    public async ValueTask<bool?> HasLocks(CancellationToken ct) => (await Locks(ct))?.AreEnabled;

    public async ValueTask<IReadOnlyList<ObjectKey>> ListHidden(string prefix, CancellationToken ct)
    {
        var hidden = await S3Deletion.Hidden(this, FullPrefix + prefix, ct);
        return [.. hidden.Select(fullKey => TryRelative(fullKey, out var key) ? key : (ObjectKey?)null).OfType<ObjectKey>()];
    }

    public async IAsyncEnumerable<UnfinishedWrite> ListUnfinished([EnumeratorCancellation] CancellationToken ct)
    {
        await foreach (var found in S3Listing.Read(Address, start => ReadUploads(start, ct)))
        {
            yield return found;
        }
    }

    public async ValueTask Abort(UnfinishedWrite write, CancellationToken ct)
    {
        var request = new AbortMultipartUploadRequest
        {
            BucketName = _settings.Address.Bucket,
            Key = FullKey(write.Key),
            UploadId = write.Token,
        };
        try
        {
            await Call(write.Key, S3Rights.AbortUpload, (s3, token) => s3.AbortMultipartUploadAsync(request, token), ct);
        }
        catch (StoreException e) when (e.Failure == StoreFailure.NotFound)
        {
            // Completed or aborted meanwhile.
        }
    }

    public ValueTask DisposeAsync()
    {
        _client?.Dispose();
        _connection.Dispose();
        _responses.Dispose();
        _creating.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <returns>Null when the server has trouble.</returns>
    internal async ValueTask<S3BucketLocks?> Locks(CancellationToken ct) => _locks ??= await S3BucketLocks.Ask(this, ct);

    internal StoreException Locked(ObjectKey key, DateTimeOffset until) =>
        new(StoreFailure.Locked, $"{FullKey(key)} in {Address} is {LockText.Of(until)}.") { LockedUntil = until };

    internal string FullKey(ObjectKey key) => FullPrefix + key.Value;

    /// <summary>
    /// Sends one request and turns its failures into <see cref="StoreException"/>s, except for the caller's cancellation.
    /// </summary>
    /// <param name="right">The permission that the request needs, one of <see cref="S3Rights"/>.</param>
    internal async Task<T> Call<T>(
        ObjectKey? key, string right, Func<AmazonS3Client, CancellationToken, Task<T>> request, CancellationToken ct)
    {
        try
        {
            var s3 = await Client(region: null, ct);
            try
            {
                return await request(s3, ct);
            }
            catch (AmazonS3Exception e) when (IsAboutRegion(e) && _responses.BucketRegion is { } region && region != s3.Region)
            {
                return await request(await Client(region, ct), ct);
            }
        }
        catch (Exception e) when (e is not StoreException && !(e is OperationCanceledException && ct.IsCancellationRequested))
        {
            ct.ThrowIfCancellationRequested();
            throw S3Failures.Describe(e, Request(key, right));
        }
    }

    internal S3Request Request(ObjectKey? key, string right) => new(Address, _settings, key is { } k ? FullKey(k) : null, right);

    /// <summary>When the lock on an object ends; null when it is not locked now, or we may not see the lock.</summary>
    internal DateTimeOffset? LockEnd(DateTime? retainUntil, ObjectLockLegalHoldStatus? hold) =>
        hold == ObjectLockLegalHoldStatus.On ? DateTimeOffset.MaxValue
        : Utc(retainUntil) is var until && until > _time.GetUtcNow() ? until
        : null;

    internal static DateTimeOffset Utc(DateTime? time) => time is { } t ? new DateTimeOffset(t.ToUniversalTime()) : default;

    private string FullPrefix => _settings.Address.Prefix.Length == 0 ? "" : _settings.Address.Prefix + "/";

    private bool TryRelative(string fullKey, out ObjectKey key)
    {
        key = default;
        return fullKey.StartsWith(FullPrefix, StringComparison.Ordinal) && ObjectKey.TryParse(fullKey[FullPrefix.Length..], out key);
    }

    /// <summary>Where the bucket does not tell whether it has locks, an object that shows one is not deleted.</summary>
    private async ValueTask<DateTimeOffset?> LockEnd(GetObjectMetadataResponse head, CancellationToken ct) =>
        LockEnd(head.ObjectLockRetainUntilDate, head.ObjectLockLegalHoldStatus) is { } until && await HasLocks(ct) != false ? until : null;

    private async ValueTask<GetObjectMetadataResponse?> Head(ObjectKey key, CancellationToken ct)
    {
        var request = new GetObjectMetadataRequest { BucketName = _settings.Address.Bucket, Key = FullKey(key) };
        try
        {
            return await Call(key, S3Rights.Get, (s3, token) => s3.GetObjectMetadataAsync(request, token), ct);
        }
        catch (StoreException e) when (e.Failure == StoreFailure.NotFound)
        {
            return null;
        }
    }

    /// <summary>A page; or all that is left, sorted, where the server has an order of its own, as rclone does.</summary>
    private async Task<(IEnumerable<StoredObject>?, S3PageStart?)> ReadInOrder(string prefix, S3PageStart? start, CancellationToken ct)
    {
        var (items, next) = await ReadPage(prefix, start, ct);
        StoredObject[] page = [.. items ?? []];
        if (page.Zip(page.Skip(1)).All(pair => string.CompareOrdinal(pair.First.Key.Value, pair.Second.Key.Value) <= 0))
        {
            return (page, next);
        }

        var rest = next is null ? [] : await S3Listing.Read(Address, later => ReadPage(prefix, later ?? next, ct)).ToListAsync(ct);
        return (page.Concat(rest).OrderBy(found => found.Key.Value, StringComparer.Ordinal), null);
    }

    private async Task<(IEnumerable<StoredObject>?, S3PageStart?)> ReadPage(string prefix, S3PageStart? start, CancellationToken ct)
    {
        var request = new ListObjectsV2Request
        {
            BucketName = _settings.Address.Bucket,
            Prefix = FullPrefix + prefix,
            ContinuationToken = start?.Token,
            StartAfter = start?.Key,
        };
        var page = await Call(null, S3Rights.ListBucket, (s3, token) => s3.ListObjectsV2Async(request, token), ct);
        return (page.S3Objects?.SelectMany(Objects), Next());

        IEnumerable<StoredObject> Objects(S3Object found)
        {
            var fullKey = S3Listing.Decode(found.Key, page.Encoding);
            return TryRelative(fullKey, out var key)
                ?
                [
                    new StoredObject(key, found.Size ?? 0, Written(found.LastModified))
                    {
                        Archive = S3Archives.Of(found.StorageClass, _settings, fullKey),
                    },
                ]
                : [];
        }

        S3PageStart? Next() => page switch
        {
            { NextContinuationToken: { Length: > 0 } token } when page.IsTruncated != false => new S3PageStart(token, null),
            { IsTruncated: true } => new S3PageStart(
                null, page.S3Objects?.LastOrDefault() is { } last ? S3Listing.Decode(last.Key, page.Encoding) : null),
            _ => null,
        };
    }

    private async Task<(IEnumerable<UnfinishedWrite>?, S3PageStart?)> ReadUploads(S3PageStart? start, CancellationToken ct)
    {
        var request = new ListMultipartUploadsRequest
        {
            BucketName = _settings.Address.Bucket,
            Prefix = FullPrefix,
            KeyMarker = start?.Key,
            UploadIdMarker = start?.Token,
        };
        ListMultipartUploadsResponse page;
        try
        {
            page = await Call(null, S3Rights.ListUploads, (s3, token) => s3.ListMultipartUploadsAsync(request, token), ct);
        }
        catch (StoreException e) when (e.InnerException is AmazonS3Exception { ErrorCode: "NoSuchUpload" })
        {
            // rclone's answer for a bucket that has never had one.
            return (null, null);
        }

        return (page.MultipartUploads?.SelectMany(Writes),
            page.IsTruncated == true ? new S3PageStart(page.NextUploadIdMarker, page.NextKeyMarker) : null);

        IEnumerable<UnfinishedWrite> Writes(MultipartUpload upload) =>
            TryRelative(S3Listing.Decode(upload.Key, page.EncodingType), out var key)
                ? [new UnfinishedWrite(key, upload.UploadId, Written(upload.Initiated))]
                : [];
    }

    /// <summary>What has no date counts as new, so that no sweep takes it for old.</summary>
    private DateTimeOffset Written(DateTime? date) => date is null ? _time.GetUtcNow() : Utc(date);

    /// <summary>A HEAD is refused without a code.</summary>
    private static bool IsAboutRegion(AmazonS3Exception e) =>
        (int)e.StatusCode is >= 300 and < 400
        || e.ErrorCode is "AuthorizationHeaderMalformed" or "IllegalLocationConstraintException" or "BadRequest";

    /// <param name="region">The region that the server named; null for that of the settings, or the one named before.</param>
    private async ValueTask<S3Client> Client(string? region, CancellationToken ct)
    {
        if (_client is { } ready && (region ?? ready.Region) == ready.Region)
        {
            return ready;
        }

        await _creating.WaitAsync(ct);
        try
        {
            if (_client is null || (region is not null && _client.Region != region))
            {
                // The SDK looks for region and credentials synchronously, on whatever thread it is called. A client that is replaced may
                // still be in use.
                _client = await Task.Run(
                    () =>
                    S3Client.Create(region is null ? _settings : _settings with { Region = region }, _connection, ct), ct);
            }

            return _client;
        }
        finally
        {
            _creating.Release();
        }
    }
}
