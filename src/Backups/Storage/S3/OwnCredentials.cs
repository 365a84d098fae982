using System.Text.RegularExpressions;
using Daytwo.Aws;

namespace Daytwo.Storage.S3;

/// <summary>The credentials of a user or a machine, for a store that somebody else has described.</summary>
/// <remarks>The server learns the id of the key, and the token of temporary credentials. It never learns the secret key.</remarks>
public static partial class OwnCredentials
{
    /// <returns>The endpoint that would get them, if that is neither Amazon S3 nor the one that their owner has configured.</returns>
    /// <exception cref="StoreException">A setting of the environment cannot be used.</exception>
    public static Uri? ForeignEndpoint(S3Settings settings)
    {
        if (settings is not { Credentials: S3Credentials.AmbientCredentials, Endpoint: { } endpoint } || IsAmazonS3(endpoint))
        {
            return null;
        }

        try
        {
            return AwsEnvironment.OfProcess.Endpoint("S3") == endpoint ? null : endpoint;
        }
        catch (AwsAccessException e)
        {
            throw new StoreException(StoreFailure.Misconfigured, e.Message, e);
        }
    }

    /// <summary>The settings with all that this process would take from its environment, for a process that has none.</summary>
    /// <exception cref="StoreException">There are no credentials, or a setting of the environment cannot be used.</exception>
    public static async Task<S3Settings> Resolve(S3Settings settings, TimeProvider time, CancellationToken ct)
    {
        await using var store = (S3Store)ObjectStores.Open(settings, time);
        return store.Settings with { Credentials = await store.FindCredentials(ct) };
    }

    /// <summary>Other names below amazonaws.com lead to the servers of Amazon's customers.</summary>
    internal static bool IsAmazonS3(Uri endpoint) => endpoint.Scheme == Uri.UriSchemeHttps && AmazonS3Host().IsMatch(endpoint.Host);

    [GeneratedRegex(@"(^|\.)s3(-fips|-accelerate)?(\.dualstack)?([.-][a-z]{2}(-[a-z]+)+-[0-9])?(\.vpce)?\.amazonaws\.com(\.cn)?\z")]
    private static partial Regex AmazonS3Host();
}
