using System.Runtime.InteropServices;
using Daytwo.Simulation.Judges;
using Daytwo.Simulation.Machines;
using Daytwo.Simulation.Networking;

namespace Daytwo.Simulation.Scheduling;

/// <summary>A simulated process, and the clock that it sees.</summary>
/// <remarks>
/// Guarantee: a killed process runs no further line, not even of a <c>finally</c>. All that it can wait for ends with one of its timers,
/// and those never fire again. The timers of a frozen process fire when it is thawed. Code under test must not use a
/// <see cref="PeriodicTimer"/>, whose finalizer would wake the dead process on another thread.
/// </remarks>
internal sealed class Process : TimeProvider
{
    private static readonly AsyncLocal<Process?> Running = new();

    private readonly Scheduler _scheduler;
    private readonly ExecutionContext _context;
    private readonly List<Action> _atEnd = [];
    private readonly List<Action> _held = [];

    /// <param name="computer">Null for people and judges, who are on no machine.</param>
    public Process(World world, Computer? computer, string name)
    {
        (World, Computer, Name, _scheduler) = (world, computer, name, world.Scheduler);
        var caller = Running.Value;
        Running.Value = this;
        _context = ExecutionContext.Capture()!;
        Running.Value = caller;
    }

    public static Process Current => Running.Value ?? throw new InvalidOperationException("this code runs in no simulated process");

    public World World { get; }

    public Computer? Computer { get; }

    public string Name { get; }

    public bool IsAlive { get; private set; } = true;

    public bool IsFrozen { get; private set; }

    /// <summary>Whether it runs code of Daytwo, which judges hold responsible for what it does.</summary>
    public bool IsDaytwo { get; init; }

    public Readings Readings => field ??= new Readings(World);

    public Dictionary<PosixSignal, Action<PosixSignalContext>> Handlers { get; } = [];

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;

    public override long GetTimestamp() => _scheduler.Now.Ticks;

    public override DateTimeOffset GetUtcNow() => _scheduler.Date + (Computer?.ClockError ?? TimeSpan.Zero);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Timer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    public Task Sleep(TimeSpan time, CancellationToken ct = default) => Task.Delay(time, this, ct);

    public Task Sleep(double seconds, CancellationToken ct = default) => Sleep(TimeSpan.FromSeconds(seconds), ct);

    /// <summary>Starts work in this process. An exception that escapes from it ends the run.</summary>
    public void Start(Func<Task> work) => After(TimeSpan.Zero, () => _ = Guard(work));

    public void After(TimeSpan delay, Action fire) => _scheduler.After(delay, () => Enter(fire));

    public void AtEnd(Action release) => _atEnd.Add(release);

    public void Signal(PosixSignal signal) => After(TimeSpan.Zero, () =>
    {
        if (Handlers.TryGetValue(signal, out var handle))
        {
            handle(new PosixSignalContext(signal));
        }
        else
        {
            Kill();
        }
    });

    public void Kill()
    {
        if (IsAlive)
        {
            IsAlive = false;
            _atEnd.ForEach(release => release());
        }
    }

    public void Freeze() => IsFrozen = true;

    public void Thaw()
    {
        IsFrozen = false;
        _held.ForEach(fire => After(TimeSpan.Zero, fire));
        _held.Clear();
    }

    public override string ToString() => Computer is null ? Name : $"{Computer.Name}/{Name}";

    private void Enter(Action fire)
    {
        if (IsAlive && IsFrozen)
        {
            _held.Add(fire);
        }
        else if (IsAlive)
        {
            ExecutionContext.Run(_context, static action => ((Action)action!)(), fire);
        }
    }

    private async Task Guard(Func<Task> work)
    {
        try
        {
            await work();
            World.Tally.Checked(Rule.NothingCrashes);
        }
        catch (Exception e)
        {
            World.Check(Rule.NothingCrashes, $"{this} ended with {e}");
        }
    }

    private sealed class Timer(Process owner, Action callback) : ITimer
    {
        /// <summary>Null once disposed, so that a timeout that lies far ahead keeps no memory alive.</summary>
        private Action? _callback = callback;
        private int _setting;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            var setting = ++_setting;
            if (dueTime != Timeout.InfiniteTimeSpan)
            {
                owner.After(dueTime, () => Fire(setting, period));
            }

            return _callback is not null;
        }

        public void Dispose() => _callback = null;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private void Fire(int setting, TimeSpan period)
        {
            if (setting != _setting || _callback is not { } fire)
            {
                return;
            }

            if (period > TimeSpan.Zero)
            {
                Change(period, period);
            }

            fire();
        }
    }
}
