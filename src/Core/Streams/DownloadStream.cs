namespace Daytwo.Streams;

/// <summary>The body of an HTTP answer. <see cref="HttpClient.Timeout"/> covers only the headers, so a body could stall for ever.</summary>
/// <remarks>Guarantee: a failure of the network is an <see cref="HttpIOException"/>, so callers can tell it from one of their disk.</remarks>
/// <param name="longestSilence">How long each read may wait.</param>
internal sealed class DownloadStream(Stream body, TimeSpan longestSilence) : ForwardStream(FileAccess.Read)
{
    public override int Read(byte[] buffer, int offset, int count) => ReadAsync(buffer, offset, count, default).GetAwaiter().GetResult();

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        using var silence = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        silence.CancelAfter(longestSilence);
        try
        {
            return await body.ReadAsync(buffer, silence.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw new HttpIOException(HttpRequestError.ResponseEnded, $"the download stalled for {longestSilence.TotalSeconds:0} s", e);
        }
        catch (IOException e) when (e is not HttpIOException)
        {
            throw new HttpIOException(HttpRequestError.ConnectionError, e.Message, e);
        }
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            body.Dispose();
        }

        base.Dispose(disposing);
    }
}
