namespace Daytwo.Kubernetes.Transport;

/// <summary>Ends a request when its time is over, its caller gives up or its connection is abandoned, whichever is first.</summary>
internal sealed class Deadline : IDisposable
{
    private readonly CancellationTokenSource _source;
    private readonly CancellationTokenRegistration _registration;
    private readonly CancellationTokenRegistration _abandonment;

    public Deadline(TimeSpan timeout, TimeProvider time, CancellationToken abandoned, CancellationToken callers)
    {
        Callers = callers;
        _source = new CancellationTokenSource(timeout, time);
        _registration = callers.UnsafeRegister(static source => ((CancellationTokenSource)source!).Cancel(), _source);
        _abandonment = abandoned.UnsafeRegister(static source => ((CancellationTokenSource)source!).Cancel(), _source);
    }

    public CancellationToken Callers { get; }

    public CancellationToken Token => _source.Token;

    /// <summary>From now on time does not end it.</summary>
    public void Lift() => _source.CancelAfter(Timeout.InfiniteTimeSpan);

    public void Dispose()
    {
        _registration.Dispose();
        _abandonment.Dispose();
        _source.Dispose();
    }
}
