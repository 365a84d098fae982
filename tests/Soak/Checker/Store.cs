using System.Net;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;

namespace Daytwo.Soak.Checker;

/// <summary>The snapshots in the lab's bucket.</summary>
internal sealed class Store(string secret) : IDisposable
{
    public const string Address = "s3://backups/lab";
    public const string Manifest = "manifest.json";

    private const string Bucket = "backups";
    private const string Prefix = "lab/snapshots/";

    private readonly AmazonS3Client _client = new(
        new BasicAWSCredentials("lab", secret),
        new AmazonS3Config { ServiceURL = Lab.StoreUrl, AuthenticationRegion = "lab", ForcePathStyle = true, MaxErrorRetry = 0 });

    /// <summary>A snapshot exists exactly when its manifest does.</summary>
    public async Task<IReadOnlyList<(string Id, DateTimeOffset StoredAt)>> Snapshots(CancellationToken ct)
    {
        var found = new List<(string, DateTimeOffset)>();
        var listing = _client.Paginators.ListObjectsV2(new ListObjectsV2Request { BucketName = Bucket, Prefix = Prefix });
        await foreach (var item in listing.S3Objects.WithCancellation(ct))
        {
            if (item.Key[Prefix.Length..].Split('/') is [var id, Manifest])
            {
                found.Add((id, item.LastModified!.Value.ToUniversalTime()));
            }
        }

        return found;
    }

    /// <returns>Null when the store says that there is no such file.</returns>
    public async Task<byte[]?> Read(string id, string file, CancellationToken ct)
    {
        try
        {
            using var response = await _client.GetObjectAsync(Bucket, $"{Prefix}{id}/{file}", ct);
            using var content = new MemoryStream();
            await response.ResponseStream.CopyToAsync(content, ct);
            return content.ToArray();
        }
        catch (AmazonS3Exception e) when (e.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    public void Dispose() => _client.Dispose();
}
