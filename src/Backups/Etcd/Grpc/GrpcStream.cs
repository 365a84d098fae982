using System.Runtime.CompilerServices;
using Daytwo.Etcd.Tls;
using Grpc.Core;

namespace Daytwo.Etcd.Grpc;

/// <summary>The messages of a streaming answer. One reader at a time.</summary>
/// <remarks>
/// All reads together may wait for the stall timeout, until <see cref="Progressed"/> grants it anew: only the reader knows whether what
/// arrives is progress, or a server that keeps the call open with messages that hold nothing.
/// </remarks>
internal sealed class GrpcStream<T>(
    Uri endpoint, string method, AsyncServerStreamingCall<T> call, EtcdHandshake handshake, EtcdClientOptions options) : IDisposable
    where T : class
{
    private readonly CancellationTokenSource _stop = new(Timeout.InfiniteTimeSpan, options.Time);
    private TimeSpan _patience = options.StallTimeout;

    public Uri Endpoint => endpoint;

    /// <summary>What was read since the last time is progress.</summary>
    public void Progressed() => _patience = options.StallTimeout;

    /// <summary>The next message; null after the last, once the trailers said that all went well.</summary>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public async ValueTask<T?> Read(CancellationToken ct)
    {
        // Only the time spent waiting counts as a stall, not what the caller does between two reads.
        var began = options.Time.GetTimestamp();
        _stop.CancelAfter(_patience);
        using var cancelled = ct.UnsafeRegister(static stop => ((CancellationTokenSource)stop!).Cancel(), _stop);
        try
        {
            return await call.ResponseStream.MoveNext(_stop.Token).ConfigureAwait(false) ? call.ResponseStream.Current : null;
        }
        catch (RpcException e)
        {
            ct.ThrowIfCancellationRequested();
            throw _stop.IsCancellationRequested
                ? GrpcFailures.Stalled(endpoint, options.StallTimeout, e)
                : GrpcFailures.Of(endpoint, e, method, handshake, options.MaxMessageBytes);
        }
        finally
        {
            _stop.CancelAfter(Timeout.InfiniteTimeSpan);
            var left = _patience - options.Time.GetElapsedTime(began);
            _patience = left > TimeSpan.Zero ? left : TimeSpan.Zero;
        }
    }

    public void Dispose()
    {
        call.Dispose();
        _stop.Dispose();
    }
}
