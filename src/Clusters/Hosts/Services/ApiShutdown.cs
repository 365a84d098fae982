using System.Diagnostics;

namespace Daytwo.Hosts.Services;

/// <summary>
/// An apiserver that is asked to stop refuses new connections at once, but by default waits a minute for its watches. Where no other one
/// takes its clients, that is a minute without the API.
/// </summary>
internal static class ApiShutdown
{
    /// <summary>For the requests under way.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    /// <summary>Whether it keeps serving for a while, so that a balancer that asks /readyz can send its clients elsewhere.</summary>
    public static bool IsDelayed(IReadOnlyDictionary<string, string>? flags) =>
        flags?.GetValueOrDefault("shutdown-delay-duration") is not (null or "0" or "0s");

    /// <summary>Kills the old process if a restart still waits for it after the grace period. The start stays systemd's job.</summary>
    /// <param name="mainProcess">Reads the id of the service's process; 0 or null when it has none.</param>
    public static async Task Hurry(Func<Task> restart, Func<Task<int?>> mainProcess, TimeProvider time, CancellationToken ct)
    {
        var old = await mainProcess();
        var grace = Task.Delay(Grace, time, ct);
        var restarting = restart();
        await Task.WhenAny(restarting, grace);
        if (grace.IsCompletedSuccessfully && !restarting.IsCompleted && old > 0 && await mainProcess() == old)
        {
            Kill(old.Value);
        }

        await restarting;
    }

    private static void Kill(int id)
    {
        try
        {
            using var process = Process.GetProcessById(id);
            process.Kill();
        }
        catch (ArgumentException)
        {
            // It has just exited.
        }
    }
}
