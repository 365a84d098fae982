using Amazon;
using Amazon.Runtime;
using Amazon.Runtime.Internal;
using Amazon.S3;
using Daytwo.Aws;

namespace Daytwo.Storage.S3;

/// <summary>
/// The SDK's client, except that it signs for the region as the server writes it. The SDK converts regions to lower case, which servers
/// refuse that call theirs <c>GRA</c>.
/// </summary>
internal sealed class S3Client : AmazonS3Client
{
    // Eight times the SDK's own: fewer steps per part, and still no large object.
    private const int CopyBufferSize = 64 * 1024;

    private readonly RegionEndpoint? _signingRegion;

    private S3Client(AWSCredentials credentials, AmazonS3Config config, S3Settings settings)
        : base(credentials, config)
    {
        Region = (settings.Endpoint is null ? config.RegionEndpoint?.SystemName : settings.Region) ?? AwsTarget.DefaultRegion;
        _signingRegion = settings.Endpoint is null ? null : RegionEndpoint.GetBySystemName(Region);
    }

    public string Region { get; }

    /// <exception cref="AmazonClientException">No credentials were found.</exception>
    public static async Task<S3Client> Create(S3Settings settings, AwsConnection connection, CancellationToken ct)
    {
        var config = new AmazonS3Config
        {
            ForcePathStyle = settings.PathStyle,
            MaxErrorRetry = settings.Retries,
            RetryMode = RequestRetryMode.Standard,

            // Some servers refuse the checksums that the SDK adds on its own. We add them where they are needed (Object Lock).
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
            BufferSize = CopyBufferSize,
        };
        connection.Configure(config, settings.Region);
        return new S3Client(await connection.Credentials(ct), config, settings);
    }

    protected override void CustomizeRuntimePipeline(RuntimePipeline pipeline)
    {
        base.CustomizeRuntimePipeline(pipeline);
        pipeline.AddHandlerBefore<Signer>(new RegionHandler(this));
        pipeline.ReplaceHandler<RetryHandler>(new RetryHandler(new S3Retries(Config)));
    }

    private sealed class RegionHandler(S3Client client) : PipelineHandler
    {
        public override Task<T> InvokeAsync<T>(IExecutionContext executionContext)
        {
            if (client._signingRegion is { } region)
            {
                executionContext.RequestContext.Request.AlternateEndpoint = region;
            }

            return base.InvokeAsync<T>(executionContext);
        }
    }
}
