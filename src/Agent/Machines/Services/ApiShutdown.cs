using System.Globalization;
using Daytwo.Agent.Machines.Commands;
using Daytwo.Agent.Machines.Files;
using Daytwo.Agent.Machines.Processes;
using Daytwo.Waiting;

namespace Daytwo.Agent.Machines.Services;

/// <summary>
/// An apiserver that is asked to stop closes its port and sends its clients away, but by default waits a minute for its watches, and then
/// breaks them all the same. This breaks them earlier.
/// </summary>
internal static class ApiShutdown
{
    /// <summary>For the requests under way, where the API is down meanwhile.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    /// <summary>For the requests under way, where other apiservers take the new ones. A webhook gets as long by default.</summary>
    private static readonly TimeSpan DrainGrace = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Whether it keeps serving for a while, so that a balancer that asks /readyz can send its clients elsewhere.</summary>
    public static bool IsDelayed(IReadOnlyDictionary<string, string>? flags) => IsSet(flags, "shutdown-delay-duration");

    /// <summary>Kills the old process if a restart still waits for it after the grace period. The start stays systemd's job.</summary>
    /// <param name="mainProcess">Reads the id of the service's process; 0 or null when it has none.</param>
    public static Task Hurry(Func<Task> restart, Func<Task<int?>> mainProcess, TimeProvider time, CancellationToken ct) =>
        KillAfter(waiting => Task.Delay(Grace, time, waiting), restart, mainProcess, ct);

    /// <summary>
    /// The same, but the grace period begins only when the port has closed, however long that takes. An apiserver that ends its watches
    /// itself is left alone.
    /// </summary>
    /// <param name="stop">Stops or restarts the service.</param>
    public static Task Drain(
        Func<Task> stop,
        Func<Task<int?>> mainProcess,
        IReadOnlyDictionary<string, string>? flags,
        MachineFiles files,
        TimeProvider time,
        CancellationToken ct)
    {
        var port = int.Parse(flags?.GetValueOrDefault("secure-port") ?? "6443", CultureInfo.InvariantCulture);
        // A relay may take the port over, with another socket.
        var sockets = ListeningSocket.All(files).Where(socket => socket.Port == port).ToArray();
        if (sockets.Any(socket => !socket.IsLoopback))
        {
            // The node's own proxy for all apiservers may have the same port on loopback, and keeps it.
            sockets = [.. sockets.Where(socket => !socket.IsLoopback)];
        }

        if (sockets.Length == 0 || IsSet(flags, "shutdown-watch-termination-grace-period"))
        {
            return stop();
        }

        return KillAfter(Drained, stop, mainProcess, ct);

        async Task Drained(CancellationToken waiting)
        {
            await new Poll(time, PollInterval).Until(() => !ListeningSocket.All(files).Intersect(sockets).Any(), waiting);
            await Task.Delay(DrainGrace, time, waiting);
        }
    }

    private static bool IsSet(IReadOnlyDictionary<string, string>? flags, string duration) =>
        flags?.GetValueOrDefault(duration) is not (null or "0" or "0s");

    private static async Task KillAfter(
        Func<CancellationToken, Task> wait, Func<Task> stop, Func<Task<int?>> mainProcess, CancellationToken ct)
    {
        var old = await mainProcess();
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var stopping = stop();
        var grace = wait(waiting.Token);
        await Task.WhenAny(stopping, grace);
        if (grace.IsCompletedSuccessfully && !stopping.IsCompleted && old > 0 && await mainProcess() == old)
        {
            Kernel.Current.Kill(old.Value);
        }

        await waiting.CancelAsync();
        await stopping;
    }
}
