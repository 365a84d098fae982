using Daytwo.Aws;

namespace Daytwo.Cloud.Aws;

/// <summary>Hands the SDK an answer only once it is complete: the SDK reads synchronously, and would block the thread.</summary>
internal sealed class WholeAnswers : DelegatingHandler
{
    /// <summary>Many times the longest answer: a page of a thousand instances.</summary>
    private const int MaxBytes = 64 << 20;

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var response = await base.SendAsync(request, cancellationToken);
        try
        {
            await response.Content.LoadIntoBufferAsync(MaxBytes, cancellationToken);
            return response;
        }
        catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            response.Dispose();
            throw new AwsAccessException(
                AccessFailure.Unexpected,
                $"the answer of {request.RequestUri?.Authority} is larger than the limit of {MaxBytes >> 20} MiB. Check the endpoint.",
                e);
        }
        catch
        {
            response.Dispose();
            throw;
        }
    }
}
