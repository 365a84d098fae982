namespace Daytwo.Simulation.Scheduling;

/// <summary>The only clock of a run. It fires one timer, lets all work end that follows from it, and then moves on to the next.</summary>
/// <remarks>
/// Guarantee: the same timers give the same order of all work. The thread pool has one thread (<see cref="OneThread"/>), and the driver
/// is always running or queued on it, so nothing depends on how fast this machine is.
/// </remarks>
internal sealed class Scheduler
{
    /// <summary>Later than the dates of the real files in which machines keep their disks, so no file looks newer than a service.</summary>
    public static readonly DateTimeOffset Start = new(2046, 5, 7, 12, 0, 0, TimeSpan.Zero);

    private readonly PriorityQueue<Action, (TimeSpan Due, long Order)> _timers = new();
    private long _order;
    private TimeSpan _skipped;
    private TimeSpan _jumpedAt = TimeSpan.FromDays(-1);

    /// <summary>The time since the start, without the jumps.</summary>
    public TimeSpan Now { get; private set; }

    /// <summary>The true date.</summary>
    public DateTimeOffset Date => Start + Now + _skipped;

    /// <summary>Right after a jump, every report looks old.</summary>
    public TimeSpan SinceJump => Now - _jumpedAt;

    public void After(TimeSpan delay, Action fire) => _timers.Enqueue(fire, (Now + delay, _order++));

    /// <summary>Moves the date of all machines. Timers keep the time that they have left.</summary>
    public void Jump(TimeSpan idle) => (_skipped, _jumpedAt) = (_skipped + idle, Now);

    public async Task Drive(Task story)
    {
        while (true)
        {
            while (ThreadPool.PendingWorkItemCount > 0)
            {
                await Task.Yield();
            }

            if (story.IsCompleted)
            {
                await story;
                return;
            }

            if (!_timers.TryDequeue(out var fire, out var when))
            {
                throw new InvalidOperationException("the story waits for something that no timer will bring");
            }

            Now = when.Due;
            OneThread.NoteProgress();
            fire();
        }
    }
}
