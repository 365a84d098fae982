using Daytwo.Aws;
using Daytwo.Storage.FileSystem;
using Daytwo.Storage.S3;

namespace Daytwo.Storage;

/// <summary>Opens stores. Opening touches neither disk nor network; the first use does.</summary>
public static class ObjectStores
{
    public static IObjectStore Open(DirectoryAddress address) => new DirectoryStore(address);

    /// <summary>
    /// What <paramref name="settings"/> leave open is taken from where the AWS command line takes
    /// it: AWS_* variables, then the user's profile.
    /// </summary>
    /// <exception cref="StoreException"><see cref="StoreFailure.Misconfigured"/>: the certificate
    /// authority cannot be read, or a variable cannot be used.</exception>
    public static IObjectStore Open(S3Settings settings, TimeProvider time)
    {
        try
        {
            return new S3Store(settings, AwsEnvironment.OfProcess, time);
        }
        catch (AwsAccessException e)
        {
            throw new StoreException(StoreFailure.Misconfigured, e.Message, e);
        }
    }
}
