namespace Daytwo.Tests.Support.Sweeping;

/// <summary>
/// A clock that stands still while any work is under way, and jumps to the next timer when there is none. Waits cost no time, and no limit
/// ends early because the machine is slow.
/// </summary>
/// <remarks>
/// Work is what runs on the thread pool, so no other test may run at the same time. Wrap waits for sockets and processes in
/// <see cref="Hold"/>.
/// </remarks>
internal sealed class IdleClock(DateTimeOffset start) : TimeProvider
{
    /// <summary>Real time. It only ends a test that hangs.</summary>
    private static readonly TimeSpan Watchdog = TimeSpan.FromMinutes(5);

    /// <summary>Threads of the pool that the test runner blocks.</summary>
    private static int _blocked = int.MaxValue;

    private readonly Lock _gate = new();
    private readonly List<IdleTimer> _timers = [];
    private long _now;
    private int _holds;

    public TimeSpan Passed => TimeSpan.FromTicks(GetTimestamp());

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Interlocked.Read(ref _now);

    public override DateTimeOffset GetUtcNow() => start + Passed;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new IdleTimer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>Keeps the clock still until the work has ended. The work must not wait for this clock.</summary>
    public async Task<T> Hold<T>(Func<Task<T>> work)
    {
        Interlocked.Increment(ref _holds);
        try
        {
            return await work();
        }
        finally
        {
            Interlocked.Decrement(ref _holds);
        }
    }

    /// <summary>Runs the work and moves the clock until it has ended. Call it on a thread that is not the pool's.</summary>
    /// <exception cref="TimeoutException">It has not ended within the limit, by this clock.</exception>
    public T Drive<T>(Func<Task<T>> work, TimeSpan limit)
    {
        CountBlockedThreads();
        var (begun, running) = (System.GetTimestamp(), Task.Run(work));
        var spin = default(SpinWait);
        while (!running.IsCompleted)
        {
            if (Passed > limit || System.GetElapsedTime(begun) > Watchdog)
            {
                throw new TimeoutException($"the scenario has not ended after {Passed} of its clock");
            }

            if (IsIdle() && !running.IsCompleted && TakeNext() is { } timer)
            {
                timer.Fire();
                spin.Reset();
            }
            else
            {
                spin.SpinOnce();
            }
        }

        return running.GetAwaiter().GetResult();
    }

    private static int BusyThreads()
    {
        ThreadPool.GetMaxThreads(out var max, out _);
        ThreadPool.GetAvailableThreads(out var available, out _);
        return max - available;
    }

    /// <summary>Threads that stay busy while nothing of ours runs are not ours. Usually there are none.</summary>
    private static void CountBlockedThreads()
    {
        var (begun, fewest, spin) = (System.GetTimestamp(), int.MaxValue, default(SpinWait));
        var expected = _blocked == int.MaxValue ? 0 : _blocked;
        while (fewest > expected && System.GetElapsedTime(begun) < TimeSpan.FromSeconds(10))
        {
            fewest = Math.Min(fewest, BusyThreads());
            spin.SpinOnce();
        }

        _blocked = fewest;
    }

    private bool IsIdle()
    {
        var completed = ThreadPool.CompletedWorkItemCount;
        return BusyThreads() <= _blocked
            && ThreadPool.PendingWorkItemCount == 0
            && Volatile.Read(ref _holds) == 0
            && BusyThreads() <= _blocked
            && ThreadPool.CompletedWorkItemCount == completed;
    }

    private IdleTimer? TakeNext()
    {
        lock (_gate)
        {
            if (_timers.MinBy(timer => timer.Due) is not { } next)
            {
                return null;
            }

            Interlocked.Exchange(ref _now, Math.Max(_now, next.Due));
            _timers.Remove(next);
            if (next.Period > TimeSpan.Zero)
            {
                next.Due += next.Period.Ticks;
                _timers.Add(next);
            }

            return next;
        }
    }

    private sealed class IdleTimer(IdleClock clock, Action elapsed) : ITimer
    {
        private bool _disposed;

        public long Due { get; set; }

        public TimeSpan Period { get; private set; }

        public void Fire() => elapsed();

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (clock._gate)
            {
                clock._timers.Remove(this);
                if (!_disposed && dueTime != Timeout.InfiniteTimeSpan)
                {
                    (Due, Period) = (clock._now + dueTime.Ticks, period);
                    clock._timers.Add(this);
                }

                return !_disposed;
            }
        }

        public void Dispose()
        {
            lock (clock._gate)
            {
                _disposed = true;
                clock._timers.Remove(this);
            }
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
