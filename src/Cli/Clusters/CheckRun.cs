using Daytwo.AgentApi;
using Daytwo.AgentApi.Checking;
using Daytwo.Blockers;
using Daytwo.Bootstrap;
using Daytwo.Bootstrap.Building;
using Daytwo.Bootstrap.Checking;
using Daytwo.Bootstrap.Spec;
using Daytwo.Cli.CommandLine;
using Daytwo.Cli.Pools;
using Daytwo.Cli.Upgrades;

namespace Daytwo.Cli.Clusters;

/// <summary>Checks the jobs of a cluster over ssh, for <c>cluster check</c> and the commands that end with its table.</summary>
internal sealed class CheckRun(Surroundings around, ClusterSpec spec)
{
    /// <summary>Lets a command ask more while the machines are connected.</summary>
    public Func<ClusterSurvey, Task> Surveyed { get; init; } = _ => Task.CompletedTask;

    /// <exception cref="BootstrapException">A machine that is not just a worker cannot be reached.</exception>
    public async Task<IReadOnlyList<JobVerdict>> Run(IReadOnlyList<string> jobs, CancellationToken ct)
    {
        await using var connections = await ClusterMachines.ConnectCluster(spec, around.Machines(spec.Ssh).Open, around.Time, ct);
        var survey = await ClusterSurvey.Read(spec, connections, ct);
        await Surveyed(survey);
        return await new ClusterCheck(survey, OfOperator, around.Time).Run(jobs, ct);

        IReadOnlyList<Blocker> OfOperator(string job) => job switch
        {
            Jobs.Upgrade => UpgradePreflight.Obstacles(spec, survey.Machines),
            Jobs.Pools => PoolPreflight.Obstacles(spec, survey.Machines),
            _ => [],
        };
    }

    /// <summary>The table, or why there is none. The command's own work is done by then, so this fails nothing.</summary>
    public async Task<string> Summary(CancellationToken ct)
    {
        try
        {
            using var text = new StringWriter();
            CheckText.Write(text, await Run(Jobs.All, ct));
            return text.ToString();
        }
        catch (Exception e) when (e is BootstrapException or HostException)
        {
            return $"It is unknown which jobs work: {e.Message}\nRun 'daytwo cluster check -f cluster.yaml' to find out.\n";
        }
    }
}
