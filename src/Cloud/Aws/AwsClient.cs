using Amazon.Runtime;
using Daytwo.Aws;

namespace Daytwo.Cloud.Aws;

/// <summary>The SDK's client of a service, with our connections, and with failures as <see cref="CloudException"/>s.</summary>
internal sealed class AwsClient<TClient> : IDisposable
    where TClient : AmazonServiceClient
{
    private readonly AwsConnection _connection;
    private readonly Func<TClient> _create;
    private TClient? _client;

    /// <exception cref="CloudException">The certificates to trust cannot be read.</exception>
    public AwsClient(AwsSettings settings, ClientConfig config, Func<AWSCredentials, TClient> create)
    {
        _connection = settings.Connect();
        _connection.Configure(config);

        // EC2 reports a lack of capacity as an error of its own (500). The SDK would wait and repeat the request instead of returning it.
        config.MaxErrorRetry = 0;
        config.MaxStaleConnectionRetries = 0;
        _create = () => create(new LateCredentials(_connection));
    }

    public async Task<T> Send<T>(AwsRequest request, Func<TClient, Task<T>> send, CancellationToken ct)
    {
        try
        {
            // Created with the first request, because the SDK may have to ask the machine for its region.
            return await send(LazyInitializer.EnsureInitialized(ref _client, _create));
        }
        catch (Exception e) when (e is not OperationCanceledException || !ct.IsCancellationRequested)
        {
            throw AwsFailures.Describe(e, request);
        }
    }

    public void Dispose()
    {
        _client?.Dispose();
        _connection.Dispose();
    }

    /// <summary>Looked up with each request. Without them, the SDK's EC2 client looks while it is constructed, and blocks.</summary>
    private sealed class LateCredentials(AwsConnection connection) : AWSCredentials
    {
        public override ImmutableCredentials GetCredentials() => GetCredentialsAsync().GetAwaiter().GetResult();

        public override async Task<ImmutableCredentials> GetCredentialsAsync() =>
            await (await connection.Credentials(CancellationToken.None)).GetCredentialsAsync();
    }
}
