namespace Daytwo.Platforms;

/// <summary>Cancels one request when its time is over, or when its caller cancels.</summary>
public sealed class TimeLimit : CancellationTokenSource
{
    private readonly CancellationTokenRegistration _caller;

    public TimeLimit(TimeSpan limit, CancellationToken caller)
        : base(limit, Platform.Current.Time) =>
        _caller = caller.UnsafeRegister(static source => ((TimeLimit)source!).Cancel(), this);

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _caller.Dispose();
        }

        base.Dispose(disposing);
    }
}
