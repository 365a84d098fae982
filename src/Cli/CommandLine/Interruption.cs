using System.Runtime.InteropServices;
using Daytwo.Platforms;

namespace Daytwo.Cli.CommandLine;

/// <summary>
/// Ctrl-C, SIGTERM and a terminal that is closed. The first signal asks the command to end and gives it time to clean up; the next
/// one, or the end of that time, ends the program.
/// </summary>
internal sealed class Interruption : IDisposable
{
    /// <summary>Enough to remove an unfinished upload.</summary>
    private static readonly TimeSpan CleanupTime = TimeSpan.FromSeconds(40);

    /// <summary><c>timeout</c> sends its signal twice: to the process, and to its group.</summary>
    private static readonly TimeSpan EchoTime = TimeSpan.FromSeconds(2);

    private static readonly PosixSignal[] Stopping = [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP];

    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _asked = new();
    private readonly TaskCompletionSource _patienceOver = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly IDisposable[] _signals;
    private readonly TimeProvider _time;
    private ITimer? _deadline;
    private long _askedAt;

    public Interruption(TimeProvider time)
    {
        _time = time;
        _signals = [.. Stopping.Select(signal => Platform.Current.OnSignal(signal, Stop))];
    }

    /// <summary>Cancelled by the first signal.</summary>
    public CancellationToken Asked => _asked.Token;

    /// <summary>Ends when the command gets no more time.</summary>
    public Task PatienceOver => _patienceOver.Task;

    /// <summary>Awaits work that leaves the cluster half changed when it is interrupted, and then says what to do.</summary>
    /// <exception cref="CliException">It was interrupted.</exception>
    public static async Task Advise(Task work, string advice, CancellationToken ct)
    {
        try
        {
            await work;
        }
        catch (Exception e) when (ct.IsCancellationRequested)
        {
            throw new CliException("interrupted: " + advice, ExitCode.Interrupted, e);
        }
    }

    public void Dispose()
    {
        Array.ForEach(_signals, signal => signal.Dispose());
        _deadline?.Dispose();
        _asked.Dispose();
    }

    internal void Stop(PosixSignalContext signal)
    {
        signal.Cancel = true;
        lock (_gate)
        {
            if (_deadline is not null)
            {
                if (Insists(signal.Signal))
                {
                    _patienceOver.TrySetResult();
                }

                return;
            }

            _askedAt = _time.GetTimestamp();
            _deadline = _time.CreateTimer(_ => _patienceOver.TrySetResult(), null, CleanupTime, Timeout.InfiniteTimeSpan);
        }

        _asked.Cancel();
    }

    /// <summary>Whether a further signal means that somebody will not wait for the cleanup. Closing the terminal does not.</summary>
    private bool Insists(PosixSignal signal) =>
        signal == PosixSignal.SIGINT || (signal == PosixSignal.SIGTERM && _time.GetElapsedTime(_askedAt) > EchoTime);
}
