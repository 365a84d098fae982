using Daytwo.Agent.Machines;
using Daytwo.Agent.Procedures.Protocol;
using Daytwo.AgentApi;
using Daytwo.AgentApi.Checking;
using Daytwo.AgentApi.Protocol;
using Daytwo.Crds.Hosts;

namespace Daytwo.Agent.Reporting;

/// <summary>Runs the checks of the jobs that wait for months. The others say in their own status at once when they cannot run.</summary>
/// <param name="check">The obstacles of a job.</param>
/// <param name="isCalm">False during a change or a fault, when checks fail for reasons that pass or are known.</param>
/// <param name="report">Called when the lasting obstacles have changed.</param>
internal sealed class JobWatch(Func<string, CancellationToken, Task<string[]>> check, Func<bool> isCalm, Action<HostObstacle[]> report)
{
    /// <summary>The checks start programs, which costs a second.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan RecheckInterval = TimeSpan.FromMinutes(1);
    private static readonly string[] Watched = [Jobs.Restore, Jobs.Drill, Jobs.Renewal];

    private string[] _suspected = [];
    private HostObstacle[] _reported = [];

    /// <summary>Runs a job's checks on the machine of this process.</summary>
    public static async Task<string[]> Check(Machine machine, string job, CancellationToken ct)
    {
        try
        {
            await using var session = await HostSession.Here("its check failed", machine, ct);
            return await session.Ask(CheckVerbs.CheckJob, job, ct);
        }
        catch (HostException e)
        {
            return [e.Message];
        }
    }

    public async Task Run(TimeProvider time, CancellationToken ct)
    {
        var pause = RecheckInterval;
        while (true)
        {
            await Task.Delay(pause, time, ct);
            pause = await Look(ct) ? Interval : RecheckInterval;
        }
    }

    /// <summary>An obstacle counts when its job has failed two checks in a row.</summary>
    /// <returns>Whether all jobs were seen to work.</returns>
    internal async Task<bool> Look(CancellationToken ct)
    {
        var found = new List<HostObstacle>();
        var wasCalm = isCalm();
        foreach (var job in wasCalm ? Watched : [])
        {
            if (await check(job, ct) is [var first, ..])
            {
                found.Add(new HostObstacle { Job = job, Message = first });
            }
        }

        if (!wasCalm || !isCalm())
        {
            _suspected = [.. _reported.Select(obstacle => obstacle.Job)];
            return false;
        }

        var lasting = found.Where(obstacle => _suspected.Contains(obstacle.Job)).ToArray();
        _suspected = [.. found.Select(obstacle => obstacle.Job)];
        if (!lasting.SequenceEqual(_reported))
        {
            _reported = lasting;
            report(lasting);
        }

        return found.Count == 0;
    }
}
