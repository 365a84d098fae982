using Daytwo.AgentApi.Checking;
using Daytwo.Blockers;

namespace Daytwo.Bootstrap.Checking;

/// <param name="Needed">False when the cluster has nothing for this job to do, such as no CA of that kind.</param>
public sealed record JobVerdict(string Job, bool Works, bool Needed, IReadOnlyList<Blocker> Obstacles);

/// <summary>Says from the obstacles which jobs work.</summary>
internal static class JobVerdicts
{
    /// <summary>The jobs in which every worker has a part.</summary>
    private static readonly string[] OnWorkers =
        [Jobs.Agents, Jobs.Renewal, Jobs.Rescue, Jobs.Restart, Jobs.Upgrade, Jobs.Trial, Jobs.ServiceAccountKey, Jobs.ClusterCa];

    /// <summary>The jobs without which a job cannot run.</summary>
    public static string[] Prerequisites(string job) => job switch
    {
        Jobs.Agents or Jobs.Backup or Jobs.Restore or Jobs.Rescue or Jobs.Defragmentation or Jobs.Webhooks => [],
        Jobs.Drill => [Jobs.Agents, Jobs.Backup],
        Jobs.Upgrade => [Jobs.Agents, Jobs.Restart],
        Jobs.Trial => [Jobs.Agents, Jobs.Restart, Jobs.Upgrade],
        _ => [Jobs.Agents],
    };

    /// <param name="found">By job, for this one and its prerequisites.</param>
    /// <param name="silentWorkers">They could not be checked, and unknown is not well.</param>
    public static JobVerdict Of(string job, IReadOnlyDictionary<string, Blocker[]> found, IReadOnlyList<Blocker> silentWorkers)
    {
        Blocker[] obstacles =
        [
            .. found[job].Distinct(),
            .. OnWorkers.Contains(job) ? silentWorkers : [],
            .. Prerequisites(job).SelectMany(other => found[other]).Except(found[job]),
        ];
        return new JobVerdict(job, Works: obstacles.Length == 0, Needed: true, obstacles);
    }
}
