using System.Net;
using Amazon.S3;
using Amazon.S3.Model;
using Daytwo.Platforms;

namespace Daytwo.Storage.S3;

/// <summary>
/// An object being read. When the connection breaks or stalls, the download resumes where it was, from the same version of the object, as
/// often as the store's settings allow.
/// </summary>
internal sealed class S3ObjectStream(S3Store store, ObjectKey key, ByteRange? range) : ReadOnlyStream
{
    private long _position = range?.Offset ?? 0;
    private long _end = range is { } r ? r.Offset + Math.Min(r.Length, long.MaxValue - r.Offset) : long.MaxValue;
    private string? _etag;
    private GetObjectResponse? _response;
    private bool _endIsKnown;
    private long _unwanted;
    private int _resumptions;

    public override DateTimeOffset? LockedUntil =>
        _response is { } opened ? store.LockEnd(opened.ObjectLockRetainUntilDate, opened.ObjectLockLegalHoldStatus) : null;

    public async Task Open(CancellationToken ct)
    {
        try
        {
            // Always a range, even the whole: without one the SDK takes the entity tag for an MD5, which other servers do not promise.
            await Open(new Amazon.S3.Model.ByteRange(_end == long.MaxValue ? $"bytes={_position}-" : $"bytes={_position}-{_end - 1}"), ct);
        }
        catch (StoreException e)
            when (_position == 0 && e.InnerException is AmazonS3Exception { StatusCode: HttpStatusCode.RequestedRangeNotSatisfiable })
        {
            // An empty object has no ranges.
            _end = 0;
        }
        catch (StoreException e) when (e.Failure == StoreFailure.Exists)
        {
            throw new StoreException(
                StoreFailure.Unavailable, $"{store.FullKey(key)} in {store.Address} was replaced while it was read. Read it again.", e);
        }
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (_position < _end && !buffer.IsEmpty)
        {
            try
            {
                var count = await ReadSome(buffer, cancellationToken);
                if (count > 0)
                {
                    _position += count;
                    return count;
                }

                if (!_endIsKnown)
                {
                    _end = _position;
                    return 0;
                }

                throw new EndOfStreamException($"the response ended {_end - _position} bytes early");
            }
            catch (Exception e) when (e is IOException or HttpRequestException or OperationCanceledException)
            {
                cancellationToken.ThrowIfCancellationRequested();
                await Resume(e, cancellationToken);
            }
        }

        return 0;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _response?.Dispose();
        }

        base.Dispose(disposing);
    }

    private async Task Open(Amazon.S3.Model.ByteRange range, CancellationToken ct)
    {
        var request = new GetObjectRequest
        {
            BucketName = store.Settings.Address.Bucket,
            Key = store.FullKey(key),
            EtagToMatch = _etag,
            ByteRange = range,
        };
        _response = await store.Call(key, S3Rights.Get, (s3, token) => s3.GetObjectAsync(request, token), ct);
        _etag = _response.ETag;

        // Servers that know no ranges send the whole object; rclone sends a range under the same status. Proxies may leave out the length.
        var isWhole = _response.HttpStatusCode == HttpStatusCode.OK && string.IsNullOrEmpty(_response.ContentRange);
        _unwanted = isWhole ? _position : 0;
        _endIsKnown = _response.ContentLength > 0;
        _end = _endIsKnown ? Math.Min(_end, _position - _unwanted + _response.ContentLength) : _end;
    }

    private async ValueTask<int> ReadSome(Memory<byte> buffer, CancellationToken ct)
    {
        while (true)
        {
            using var limit = new TimeLimit(store.Settings.IdleTimeout, ct);
            var wanted = _unwanted > 0 ? _unwanted : _end - _position;
            var count = await _response!.ResponseStream.ReadAsync(buffer[..(int)Math.Min(buffer.Length, wanted)], limit.Token);
            if (_unwanted == 0 || count == 0)
            {
                return count;
            }

            _unwanted -= count;
        }
    }

    private async Task Resume(Exception failure, CancellationToken ct)
    {
        _response?.Dispose();
        _response = null;
        if (_resumptions++ >= store.Settings.Retries)
        {
            throw S3Failures.Describe(failure, store.Request(key, S3Rights.Get));
        }

        await Task.Delay(TimeSpan.FromMilliseconds(100 << Math.Min(_resumptions, 6)), store.Time, ct);
        await Open(ct);
    }
}
