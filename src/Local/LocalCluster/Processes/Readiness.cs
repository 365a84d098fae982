using Daytwo.Waiting;

namespace Daytwo.LocalCluster.Processes;

/// <summary>Waits for a started program to answer.</summary>
internal static class Readiness
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Each question takes time from a server that is starting.</summary>
    private static readonly TimeSpan LongestInterval = TimeSpan.FromMilliseconds(400);

    /// <summary>Asks <paramref name="probe"/> until it says yes, the child ends, or time is up.</summary>
    /// <exception cref="LocalClusterException">The child ended or did not answer in time.</exception>
    public static async Task Await(
        ChildProcess child, Func<CancellationToken, Task<bool>> probe, TimeSpan limit, TimeProvider time, CancellationToken ct)
    {
        var poll = new Poll(time, PollInterval, limit) { LongestInterval = LongestInterval };
        if (!await poll.Until(() => Answers(probe, ct), answers => answers || child.HasExited, ct))
        {
            var what = child.HasExited
                ? $"exited before it was ready, with the code {child.ExitCode}"
                : $"was not ready after {limit.TotalSeconds:0} s";
            throw new LocalClusterException($"{child.Name} {what}. The end of its log:\n{child.LogTail()}");
        }
    }

    private static async Task<bool> Answers(Func<CancellationToken, Task<bool>> probe, CancellationToken ct)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(TimeSpan.FromSeconds(2));
        try
        {
            return await probe(limit.Token);
        }
        catch (Exception e)
            when (e is HttpRequestException or IOException || (e is OperationCanceledException && !ct.IsCancellationRequested))
        {
            return false;
        }
    }
}
