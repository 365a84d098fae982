namespace Daytwo.Runtime;

/// <summary>Notices that the API answers again after it could not be reached, so that nobody waits out a back-off from before.</summary>
internal sealed class ApiOutage
{
    private int _away;

    /// <summary>Called by the request that got the first answer. Handlers must be quick and must not throw.</summary>
    public event Action? Ended;

    public void Unreachable() => Volatile.Write(ref _away, 1);

    public void Answered()
    {
        if (Volatile.Read(ref _away) != 0 && Interlocked.Exchange(ref _away, 0) != 0)
        {
            Ended?.Invoke();
        }
    }
}
