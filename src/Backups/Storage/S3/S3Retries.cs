using System.Security.Cryptography;
using Amazon.Runtime;
using Amazon.S3.Internal;
using Daytwo.Platforms;

namespace Daytwo.Storage.S3;

/// <summary>The SDK's standard retries, with the same pauses on the platform's clock.</summary>
internal sealed class S3Retries(IClientConfig config) : AmazonS3StandardRetryPolicy(config)
{
    public override Task WaitBeforeRetryAsync(IExecutionContext executionContext)
    {
        var request = executionContext.RequestContext;
        var jittered = RandomNumberGenerator.GetInt32(1000) * Math.Pow(2, request.Retries - 1);
        var pause = TimeSpan.FromMilliseconds(Math.Min(jittered, MaxBackoffInMilliseconds));
        return Task.Delay(pause, Platform.Current.Time, request.CancellationToken);
    }
}
