using System.Net;
using Amazon.S3;
using Amazon.S3.Model;

namespace Daytwo.Storage.S3;

/// <summary>What a bucket says about Object Lock.</summary>
/// <param name="AreEnabled">Null when it does not tell.</param>
/// <param name="Default">The lock of every new object; null for none.</param>
internal sealed record S3BucketLocks(bool? AreEnabled, DefaultRetention? Default = null)
{
    /// <returns>Null when the server has trouble, so that asking again may help.</returns>
    public static async Task<S3BucketLocks?> Ask(S3Store store, CancellationToken ct)
    {
        var request = new GetObjectLockConfigurationRequest { BucketName = store.Settings.Address.Bucket };
        try
        {
            // A server that does not know the question may answer with a listing, which reads as an empty configuration.
            var response = await store.Call(null, S3Rights.GetLocks, (s3, token) => s3.GetObjectLockConfigurationAsync(request, token), ct);
            var configuration = response.ObjectLockConfiguration;
            return new S3BucketLocks(configuration?.ObjectLockEnabled == ObjectLockEnabled.Enabled, configuration?.Rule?.DefaultRetention);
        }
        catch (StoreException e) when (MeansNone(e))
        {
            return new S3BucketLocks(AreEnabled: false);
        }
        catch (StoreException e)
        {
            return e.IsTransient ? null : new S3BucketLocks(AreEnabled: null);
        }
    }

    /// <summary>Some servers apply the default lock of a bucket without showing it on the objects.</summary>
    public DateTimeOffset? DefaultEnd(DateTimeOffset written) =>
        Default is null ? null : written.AddYears(Default.Years ?? 0).AddDays(Default.Days ?? 0);

    private static bool MeansNone(StoreException e) => e.Failure == StoreFailure.NotFound || e.InnerException is AmazonS3Exception
    {
        StatusCode: HttpStatusCode.NotImplemented or HttpStatusCode.MethodNotAllowed,
    };
}
