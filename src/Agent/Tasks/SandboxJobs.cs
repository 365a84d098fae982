using Daytwo.Agent.Procedures.Restoring;
using Daytwo.Agent.Procedures.Sandboxing;
using Daytwo.Agent.Rehearsing;
using Daytwo.Agent.Snapshots;
using Daytwo.AgentApi;

namespace Daytwo.Agent.Tasks;

/// <summary>All work of the agent that reads what others wrote.</summary>
public static class SandboxJobs
{
    /// <summary>Does a job in this process, which <see cref="Confinement"/> has started.</summary>
    /// <exception cref="HostException">There is no such job, or this process is root's.</exception>
    public static async Task Do(string name, Stream order, Stream answer, TextWriter log, TimeProvider time)
    {
        if (Environment.IsPrivilegedProcess)
        {
            throw new HostException("the jobs of a sandbox do not run as root; the agent starts them");
        }

        using var inside = new Inside(log, time);
        await (name switch
        {
            Sandbox.DownloadJob => inside.Do(DownloadJob.Job, new DownloadJob(inside).Run, order, answer),
            Sandbox.DrillJob => inside.Do(DrillJob.Job, new DrillJob(inside).Run, order, answer),
            Sandbox.RehearsalJob => inside.Do(RehearsalJob.Job, new RehearsalJob(inside).Run, order, answer),
            _ => throw new HostException($"there is no job '{name}'"),
        });
    }
}
