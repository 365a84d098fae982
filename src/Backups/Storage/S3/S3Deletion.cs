using Amazon.S3.Model;

namespace Daytwo.Storage.S3;

/// <summary>
/// Deletes an object for good. In a bucket that keeps versions a plain delete only hides the newest, so every version is deleted, oldest
/// first: a failure in between never makes an older one visible again.
/// </summary>
internal static class S3Deletion
{
    /// <exception cref="StoreException"><see cref="StoreFailure.Locked"/>, if possible with the end of the lock.</exception>
    public static async Task Delete(S3Store store, ObjectKey key, GetObjectMetadataResponse head, CancellationToken ct)
    {
        try
        {
            await DeleteVersions(store, key, head, ct);
        }
        catch (StoreException e) when (e is { Failure: StoreFailure.Locked, LockedUntil: null })
        {
            throw (await store.Locks(ct))?.DefaultEnd(S3Store.Utc(head.LastModified)) is { } until ? store.Locked(key, until) : e;
        }
    }

    /// <returns>The full keys that another tool's plain delete has only hidden; none when the server does not tell.</returns>
    public static async Task<IEnumerable<string>> Hidden(S3Store store, string fullPrefix, CancellationToken ct)
    {
        try
        {
            var all = await S3Listing.Read(store.Address, start => ReadVersions(store, null, fullPrefix, start, ct)).ToListAsync(ct);
            var deleted = all.Where(version => version is { IsDeleteMarker: true, IsLatest: true }).Select(version => version.Key);
            return deleted.Intersect(all.Where(version => version.IsDeleteMarker != true).Select(version => version.Key));
        }
        catch (StoreException)
        {
            return [];
        }
    }

    private static async Task DeleteVersions(S3Store store, ObjectKey key, GetObjectMetadataResponse head, CancellationToken ct)
    {
        var versions = head.VersionId is null ? await DeletePlainly(store, key, ct) : await Versions(store, key, ct);
        foreach (var version in Enumerable.Reverse(versions))
        {
            await DeleteVersion(store, key, version.VersionId, ct);
        }
    }

    /// <summary>An object written while the bucket kept no versions shows none. The bucket may keep them at other times.</summary>
    /// <returns>The versions that the deletion has only hidden.</returns>
    private static async Task<List<S3ObjectVersion>> DeletePlainly(S3Store store, ObjectKey key, CancellationToken ct)
    {
        var response = await DeleteVersion(store, key, null, ct);
        if (bool.TryParse(response.DeleteMarker, out var isMarker) && isMarker)
        {
            return await Versions(store, key, ct);
        }

        try
        {
            // MinIO does not mention its marker where versioning is suspended.
            var left = store.ListsNoVersions ? [] : await Versions(store, key, ct);
            return left.Any(version => version.IsDeleteMarker == true) ? left : [];
        }
        catch (StoreException e) when (!e.IsTransient)
        {
            // A bucket without versions needs no right to list them, and some servers cannot.
            store.ListsNoVersions = true;
            return [];
        }
    }

    private static async Task<List<S3ObjectVersion>> Versions(S3Store store, ObjectKey key, CancellationToken ct) =>
        await S3Listing.Read(store.Address, start => ReadVersions(store, key, store.FullKey(key), start, ct))
            .Where(version => version.Key == store.FullKey(key)).ToListAsync(ct);

    private static Task<DeleteObjectResponse> DeleteVersion(S3Store store, ObjectKey key, string? version, CancellationToken ct)
    {
        var request = new DeleteObjectRequest { BucketName = store.Settings.Address.Bucket, Key = store.FullKey(key), VersionId = version };
        return store.Call(
            key, version is null ? S3Rights.Delete : S3Rights.DeleteVersion, (s3, token) =>
            s3.DeleteObjectAsync(request, token), ct);
    }

    /// <returns>The versions and delete markers, newest first as S3 lists them. Objects from
    /// before the bucket kept versions have the id "null".</returns>
    private static async Task<(IEnumerable<S3ObjectVersion>?, S3PageStart?)> ReadVersions(
        S3Store store, ObjectKey? key, string fullPrefix, S3PageStart? start, CancellationToken ct)
    {
        var request = new ListVersionsRequest
        {
            BucketName = store.Settings.Address.Bucket,
            Prefix = fullPrefix,
            KeyMarker = start?.Key,
            VersionIdMarker = start?.Token,
        };
        var page = await store.Call(key, S3Rights.ListVersions, (s3, token) => s3.ListVersionsAsync(request, token), ct);
        page.Versions?.ForEach(version => version.Key = S3Listing.Decode(version.Key, page.Encoding));
        return (page.Versions, page.IsTruncated == true ? new S3PageStart(page.NextVersionIdMarker, page.NextKeyMarker) : null);
    }
}
