namespace Daytwo.Simulation.Scheduling;

/// <summary>Runs all tasks of this process on one thread, and notices when one of them blocks it.</summary>
internal static class OneThread
{
    private static readonly TimeSpan LongestStep = TimeSpan.FromMinutes(3);
    private static long _steps;

    public static void NoteProgress() => _steps++;

    public static int Run(Func<Task<int>> work)
    {
        if (!ThreadPool.SetMinThreads(1, 1) || !ThreadPool.SetMaxThreads(1, 1))
        {
            throw new InvalidOperationException("the thread pool cannot be limited to one thread");
        }

        var running = Task.Run(work);
        for (var seen = -1L; Task.WaitAny([running], LongestStep) < 0; seen = Volatile.Read(ref _steps))
        {
            if (Volatile.Read(ref _steps) == seen)
            {
                throw new TimeoutException("virtual time stands still: a task blocks the only thread, or never waits");
            }
        }

        return running.GetAwaiter().GetResult();
    }
}
