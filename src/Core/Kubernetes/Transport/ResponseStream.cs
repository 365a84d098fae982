using Daytwo.Streams;

namespace Daytwo.Kubernetes.Transport;

/// <summary>A body on its way: bounds its arrival in time, and reports a broken connection as what it means.</summary>
internal sealed class ResponseStream(Stream inner, Uri server, Deadline deadline) : ForwardStream(FileAccess.Read)
{
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        try
        {
            if (!cancellationToken.CanBeCanceled || cancellationToken == deadline.Callers)
            {
                return await inner.ReadAsync(buffer, deadline.Token).ConfigureAwait(false);
            }

            using var both = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, deadline.Token);
            return await inner.ReadAsync(buffer, both.Token).ConfigureAwait(false);
        }
        catch (Exception e) when (ConnectionFailure.IsOne(e, cancellationToken) && ConnectionFailure.IsOne(e, deadline.Callers))
        {
            throw new ApiUnreachableException($"the answer of {server} broke off: {ConnectionFailure.Cause(e)}", e);
        }
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            inner.Dispose();
        }

        base.Dispose(disposing);
    }
}
